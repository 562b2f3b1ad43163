package io.suanpan.replication.seed;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.FormatOneJournal;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.recording.ServiceSnapshot;
import io.suanpan.replication.recording.SnapshotEnds;
import io.suanpan.replication.state.SnapshotHead;
import java.util.List;
import org.agrona.concurrent.IdleStrategy;

/**
 * Journal of a new member. It must not end before the snapshot from which the member starts, so newer snapshots are
 * skipped. If there is no journal, a new one begins after the newest snapshot.
 */
final class SeededJournal {
    private final AeronArchive archive;
    private final RecordingLog recordingLog;
    private final JournalContext journal;
    private final IdleStrategy idle;
    private final boolean exists;
    private int passedOver;

    SeededJournal(
        final AeronArchive archive, final RecordingLog recordingLog, final JournalContext journal, final IdleStrategy idle) {
        this.archive = archive;
        this.recordingLog = recordingLog;
        this.journal = journal;
        this.idle = idle;
        this.exists = !files().isEmpty();
    }

    private List<JournalFile> files() {
        return JournalFile.list(journal.directory().resolve(JournalContext.QUEUE_DIRECTORY));
    }

    /**
     * Chooses the snapshot. An existing journal and its history count only up to the synced position.
     *
     * @param isCopy the source is a backup or standby. Until it has a history, a whole log makes one
     */
    SeedReport fit(final long logStart, final long logEnd, final long syncedPosition, final long bytes, final boolean isCopy) {
        DamagedJournalException why = null;
        for (RecordingLog.Entry entry = newest(); entry != null; entry = newest()) {
            if (exists && entry.logPosition > syncedPosition) {
                recordingLog.invalidateLatestSnapshot();
                passedOver++;
                continue;
            }
            final SnapshotHead head = head(entry.recordingId);
            if (FormatOneParameters.are(head.parameters())) {
                throw new SeedException("the cluster's snapshot has format 1. " + FormatOneJournal.advice("OLD"), null);
            }
            if (lacksHistory(head)) {
                if (!isCopy || logStart > 0) {
                    throw new SeedException("the source has a snapshot, but its history is missing or still being copied. Let the backup"
                        + " finish, or copy the directory history-copy of a member to the directory history of the source", null);
                }
                recordingLog.invalidateLatestSnapshot();
                passedOver++;
                continue;
            }
            try {
                final long last = openBehind(head);
                final long first = files().isEmpty() ? last + 1 : files().get(0).firstSequence();
                return new SeedReport(bytes, logStart, logEnd, entry.logPosition, head.sequence(), passedOver, first, last);
            } catch (final DamagedJournalException e) {
                why = e;
                recordingLog.invalidateLatestSnapshot();
                passedOver++;
            }
        }
        if (logStart > 0) {
            throw new SeedException("the log begins at position " + logStart + ", and there is no usable snapshot"
                + (why == null ? "" : ": " + why.getMessage()), why);
        }
        return new SeedReport(bytes, logStart, logEnd, -1, 0, passedOver, 1, 0);
    }

    /** A member that starts from a snapshot cannot make the older records and order numbers again. */
    private boolean lacksHistory(final SnapshotHead head) {
        return FormatOneParameters.isWithHistory(head.parameters())
            && !FileLookup.isDirectory(journal.directory().resolve(MemberParts.HISTORY));
    }

    /** Newest snapshot that is whole. It discards those after it. */
    private RecordingLog.Entry newest() {
        new SnapshotEnds(journal.directory().resolve(MemberParts.CLUSTER).toFile()).discardUnfinished(recordingLog);
        return recordingLog.getLatestSnapshot(SnapshotEnds.LEDGER_SERVICE);
    }

    private SnapshotHead head(final long recordingId) {
        try (ServiceSnapshot snapshot = ServiceSnapshot.open(archive, recordingId, idle)) {
            return SnapshotHead.read(snapshot.image(), idle);
        }
    }

    /** Opens the journal as the member would: this creates a missing journal, and removes an incomplete end. */
    private long openBehind(final SnapshotHead head) {
        if (head.journal() == null && !exists) {
            return head.sequence(); // the members of this cluster keep no journal
        }
        journal.durability(Durability.PROCESS).followingLog().parameters(head.parameters()).beginning(head.journal());
        try (ChronicleCommandLog log = ChronicleCommandLog.open(journal)) {
            log.replay(head.sequence(), (frames, digestSequence, digest, bookDate) -> {});
            return log.lastSequence();
        }
    }
}
