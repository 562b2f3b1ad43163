package io.suanpan.replication.seed;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.logbuffer.Header;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.recording.RecordedLog;
import io.suanpan.replication.tail.LogCatchUp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.agrona.DirectBuffer;

/**
 * Makes the list of terms and snapshots in a copy agree with its log. Aeron's backup lists the newest term and snapshot as soon as it
 * connects, before it has the log up to them. It never learns the terms between two of its queries.
 */
final class CopiedTerms {
    private final SortedMap<Long, LogEnd.Term> terms = new TreeMap<>();
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final NewLeadershipTermEventDecoder event = new NewLeadershipTermEventDecoder();

    private CopiedTerms() {}

    /** Drops what lies beyond the end of the log, and adds the terms that begin in its last part. Returns false if no term is left. */
    static boolean fit(final Path directory, final AeronArchive archive, final RecordedLog log) throws IOException {
        final Path cluster = directory.resolve(MemberParts.CLUSTER);
        final long end = log.end(archive);
        final List<RecordingLog.Entry> listed;
        try (RecordingLog list = new RecordingLog(cluster.toFile(), false)) {
            listed = list.entries().stream().filter(entry -> entry.isValid).toList();
        }
        final List<RecordingLog.Entry> reached = listed.stream().filter(entry -> position(entry) <= end).toList();
        final CopiedTerms found = new CopiedTerms();
        reached.forEach(entry -> found.terms.putIfAbsent(entry.leadershipTermId, LogEnd.Term.of(entry)));
        LogCatchUp.read(archive, reached.stream().mapToLong(CopiedTerms::position).reduce(log.startPosition(), Math::max),
            found::onMessage, (done, all) -> {});

        final List<RecordingLog.Entry> snapshots = reached.stream().filter(CopiedTerms::isSnapshot).toList();
        if (reached.size() < listed.size() || found.terms.size() + snapshots.size() > reached.size()) {
            Files.delete(cluster.resolve(ClusterFiles.TERMS));
            try (RecordingLog list = new RecordingLog(cluster.toFile(), true)) {
                found.terms.values().forEach(term -> list.appendTerm(log.id(), term.id(), term.basePosition(), term.timestamp()));
                snapshots.forEach(entry -> list.appendSnapshot(entry.recordingId, entry.leadershipTermId, entry.termBaseLogPosition,
                    entry.logPosition, entry.timestamp, entry.serviceId));
            }
        }
        return !found.terms.isEmpty();
    }

    private static boolean isSnapshot(final RecordingLog.Entry entry) {
        return entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT;
    }

    private static long position(final RecordingLog.Entry entry) {
        return isSnapshot(entry) ? entry.logPosition : entry.termBaseLogPosition;
    }

    private void onMessage(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        if (messageHeader.wrap(buffer, offset).templateId() == NewLeadershipTermEventDecoder.TEMPLATE_ID) {
            event.wrapAndApplyHeader(buffer, offset, messageHeader);
            terms.putIfAbsent(event.leadershipTermId(),
                new LogEnd.Term(event.leadershipTermId(), event.termBaseLogPosition(), event.timestamp()));
        }
    }
}
