package io.suanpan.replication.backup;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.member.SnapshotRange;
import io.suanpan.replication.recording.SnapshotEnds;
import io.suanpan.replication.seed.LogEnd;
import io.suanpan.snapshot.file.CatalogEntry;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Newest whole snapshot of a member, with all that another node needs to continue the log after it.
 *
 * @param log       the log up to the snapshot
 * @param sequence  last command in the snapshot
 * @param timestamp time of the snapshot
 * @param ledger    id of the recording with the ledger's part
 * @param consensus id of the recording with Aeron's part
 */
public record OfferedSnapshot(LogEnd log, long sequence, long timestamp, long ledger, long consensus) {
    /** Reads the files of a member, which may be running; null = it has no whole snapshot. */
    public static OfferedSnapshot of(final Path directory) {
        final File cluster = directory.resolve(MemberParts.CLUSTER).toFile();
        final List<RecordingLog.Entry> entries;
        final long logId;
        try (RecordingLog terms = new RecordingLog(cluster, false)) {
            entries = List.copyOf(terms.entries());
            logId = terms.findLastTermRecordingId();
        }
        final Map<Path, Long> sequences = SnapshotRange.catalog(directory).list().stream().filter(entry -> entry.fault() == null)
            .collect(Collectors.toMap(CatalogEntry::file, CatalogEntry::sequence));
        for (int i = entries.size() - 1; i > 0; i--) { // Aeron lists its own part after the ledger's
            final RecordingLog.Entry own = entries.get(i);
            final RecordingLog.Entry ledger = entries.get(i - 1);
            final Long sequence = sequences.get(new ClusterFiles(directory).firstFile(ledger.recordingId));
            if (sequence != null && SnapshotEnds.isOfService(ledger) && own.isValid && own.type == RecordingLog.ENTRY_TYPE_SNAPSHOT
                && own.serviceId == ConsensusModule.Configuration.SERVICE_ID && own.logPosition == ledger.logPosition) {
                return new OfferedSnapshot(LogEnd.of(directory, logId, termsUpTo(own, entries), own.logPosition), sequence, own.timestamp,
                    ledger.recordingId, own.recordingId);
            }
        }
        return null;
    }

    /** A leader needs the earlier terms too, to tell a follower where its log has diverged. */
    private static List<LogEnd.Term> termsUpTo(final RecordingLog.Entry snapshot, final List<RecordingLog.Entry> entries) {
        return Stream.concat(entries.stream().filter(entry -> entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_TERM
            && entry.leadershipTermId < snapshot.leadershipTermId), Stream.of(snapshot)).map(LogEnd.Term::of).toList();
    }

    /** Position of the snapshot in the log. */
    public long position() {
        return log.position();
    }
}
