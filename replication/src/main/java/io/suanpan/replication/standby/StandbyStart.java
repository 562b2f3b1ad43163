package io.suanpan.replication.standby;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.TailScan;
import io.suanpan.journal.queue.QueueRewrite;
import io.suanpan.replication.feed.JournalFeed;
import io.suanpan.replication.recording.RecordedLog;
import io.suanpan.replication.recording.RestartPoint;
import io.suanpan.replication.recording.ServiceSnapshot;
import io.suanpan.replication.recording.SnapshotEnds;
import io.suanpan.replication.service.CommandApplier;
import io.suanpan.replication.service.HistoryExpiry;
import io.suanpan.replication.service.HistoryOpening;
import io.suanpan.replication.service.LogPreview;
import io.suanpan.replication.state.SnapshotHead;
import io.suanpan.replication.state.StateStream;
import io.suanpan.replication.tail.LogReader;
import io.suanpan.replication.wire.LoggedSettings;
import io.suanpan.snapshot.format.Compression;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.IdleStrategy;

/**
 * Starts a standby from the newest snapshot that its journal and its {@link RestartPoint} reach. If the journal is empty, the standby
 * starts at the beginning of the log, so that its journal has everything. If that part of the log is purged, it waits: its owner must
 * fetch the books.
 */
final class StandbyStart {
    private final StandbyContext context;
    private final LedgerHost host;
    private final AeronArchive archive;
    private final File clusterDirectory;
    private final IdleStrategy idle;

    StandbyStart(
        final StandbyContext context, final LedgerHost host, final AeronArchive archive, final File clusterDirectory,
        final IdleStrategy idle) {
        this.host = host;
        this.context = context;
        this.archive = archive;
        this.clusterDirectory = clusterDirectory;
        this.idle = idle;
    }

    /** Reader of the log after the start, and the position at which it continues in the log. Without an expiry, the history keeps all. */
    record Begun(LogReader reader, LogPreview preview, JournalFeed feed, RecordHistory history, HistoryExpiry expiry, long position) {}

    /** Starts the ledger; returns null if the required data was not copied yet. */
    Begun begin(final RecordedLog log) {
        final Path directory = context.backup().directory();
        final List<JournalFile> files = journalFiles(directory);
        if (files.isEmpty()) {
            return log.startPosition() == 0 ? fromGenesis() : null;
        }
        final long journaled = lastSequence(directory, files);
        final List<RecordingLog.Entry> snapshots = snapshots(restartPosition(log)).toList();
        for (final RecordingLog.Entry snapshot : snapshots) {
            final SnapshotHead head;
            try (ServiceSnapshot replay = ServiceSnapshot.open(archive, snapshot.recordingId, idle)) {
                head = SnapshotHead.read(replay.image(), idle);
            }
            if (head.sequence() <= journaled) {
                return from(snapshot);
            }
        }
        if (log.startPosition() == 0) {
            return fromGenesis();
        }
        if (snapshots.isEmpty()) {
            return null;
        }
        throw new IllegalStateException(
            "the journal ends at sequence " + journaled + ", before all snapshots in this directory, and the log"
                + " begins at position " + log.startPosition() + ". Start again with an empty directory");
    }

    /** Deletes a first file that a crash has left without entries and without its beginning. */
    private static List<JournalFile> journalFiles(final Path directory) {
        final List<JournalFile> files = JournalFile.list(directory.resolve(JournalContext.QUEUE_DIRECTORY));
        if (files.size() == 1 && files.get(0).firstSequence() == JournalFile.UNKNOWN
            && TailScan.of(files.get(0).path(), 0).highestSequence() == 0) {
            QueueRewrite.drop(files.get(0).path(), false);
            return List.of();
        }
        return files;
    }

    /** A backup or an older build can have continued the directory, and purged the snapshot of the point. */
    private long restartPosition(final RecordedLog log) {
        final long position = new RestartPoint(clusterDirectory).read();
        return log.startPosition() == 0 || snapshotUpTo(position) > 0 ? position : Long.MAX_VALUE;
    }

    private static long lastSequence(final Path directory, final List<JournalFile> files) {
        long last = Math.max(0, files.get(JournalFile.indexOf(files, Long.MAX_VALUE)).firstSequence() - 1);
        try (JournalReader reader = JournalReader.open(directory, last + 1, Long.MAX_VALUE)) {
            while (reader.next()) {
                last = reader.entry().lastSequence();
            }
        }
        return last;
    }

    /** Position of the newest snapshot at or before a position of the log; 0 = there is none. */
    long snapshotUpTo(final long position) {
        return snapshots(position).mapToLong(snapshot -> snapshot.logPosition).findFirst().orElse(0);
    }

    /** Whole snapshots of the ledger up to a position of the log, newest first. Reads the end of each only when it is needed. */
    private Stream<RecordingLog.Entry> snapshots(final long position) {
        try (RecordingLog recordingLog = new RecordingLog(clusterDirectory, false)) {
            final List<RecordingLog.Entry> snapshots = new ArrayList<>(recordingLog.entries());
            snapshots.removeIf(entry -> !SnapshotEnds.isOfService(entry) || entry.logPosition > position);
            snapshots.sort(Comparator.comparingLong((RecordingLog.Entry entry) -> entry.logPosition).reversed());
            final SnapshotEnds ends = new SnapshotEnds(clusterDirectory);
            return snapshots.stream().filter(entry -> ends.isWhole(entry.recordingId));
        }
    }

    private Begun fromGenesis() {
        return begun(new Ledger(context.ledger()), new Long2LongHashMap(0), 0);
    }

    private Begun from(final RecordingLog.Entry snapshot) {
        try (ServiceSnapshot replay = ServiceSnapshot.open(archive, snapshot.recordingId, idle)) {
            final Ledger ledger = new StateStream(Compression.LZ4).read(context.ledger(), replay.image(), idle);
            return begun(ledger, replay.principals(), snapshot.logPosition);
        }
    }

    private Begun begun(final Ledger ledger, final Long2LongHashMap principals, final long position) {
        new RestartPoint(clusterDirectory).write(position); // first, because the history goes back to this state
        final JournalFeed feed = new JournalFeed(context.journal());
        final RecordHistory history = HistoryOpening.open(context.history(), ledger);
        host.start(ledger, history, position);
        final HistoryExpiry expiry = history == null || context.ledger().keepForS() == 0 ? null
            : new HistoryExpiry(history, ledger, position);
        feed.start(ledger.sequence(), ledger.digest());
        final CommandApplier applier = new CommandApplier(ledger, feed, host.progress(), host.results(),
            new LoggedSettings(context.ledger()));
        final LogPreview preview = new LogPreview(applier, host.reader(), session -> false, () -> false);
        return new Begun(new LogReader(applier, preview::onNext, principals), preview, feed, history, expiry, position);
    }
}
