package io.suanpan.replication.seed;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.FrameDescriptor;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.metrics.ResultCounts;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.replication.feed.JournalFeed;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.recording.ServiceSnapshot;
import io.suanpan.replication.recording.SnapshotEnds;
import io.suanpan.replication.service.CommandApplier;
import io.suanpan.replication.service.HistoryOpening;
import io.suanpan.replication.state.SnapshotHead;
import io.suanpan.replication.state.StateStream;
import io.suanpan.replication.tail.LogCatchUp;
import io.suanpan.replication.wire.LoggedSettings;
import io.suanpan.snapshot.format.Compression;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/** Books of a seeded member that has not run, at the end of its log. They can take further commands without a cluster. One thread. */
public final class SeededBooks implements AutoCloseable {
    private final Path directory;
    private final LedgerContext context;
    private final IdleStrategy idle = new BackoffIdleStrategy();
    private JournalFeed feed;
    private RecordHistory history;
    private CommandApplier applier;
    private LogEnd end;
    private long position;

    /** Describes the books in a directory that no other process knows. */
    public SeededBooks(final Path directory, final LedgerContext context) {
        this.directory = directory;
        this.context = context;
    }

    /**
     * Loads the newest snapshot, and applies and journals the log after it, as the member would.
     *
     * @param opener opener of the history; null = the ledger has none
     */
    public Ledger open(final JournalContext journal, final Supplier<RecordHistory> opener, final JournalProgress progress)
        throws IOException {
        new ClusterFiles(directory).checkLog();
        try (OpenedCopy copy = new OpenedCopy(directory);
            RecordingLog terms = new RecordingLog(directory.resolve(MemberParts.CLUSTER).toFile(), false)) {
            final RecordingLog.Entry snapshot = terms.getLatestSnapshot(SnapshotEnds.LEDGER_SERVICE);
            final Long2LongHashMap principals = new Long2LongHashMap(0);
            final Ledger ledger = snapshot == null ? new Ledger(context) : load(copy.archive(), snapshot, principals, journal);
            history = HistoryOpening.open(opener, ledger);
            feed = new JournalFeed(journal.directory(directory).durability(Durability.PROCESS).parameters(context.parameters()));
            feed.start(ledger.sequence(), ledger.digest());
            applier = new CommandApplier(ledger, feed, new LedgerProgress(), new ResultCounts(), new LoggedSettings(context));
            position = LogCatchUp.run(copy.archive(), snapshot == null ? 0 : snapshot.logPosition, applier, principals, progress);
            end = LogEnd.of(directory, copy.archive());
            if (end == null) {
                throw new SeedException("the log is empty, so there is nothing to restore", null);
            }
            return ledger;
        } catch (final AeronException | IllegalStateException e) {
            throw new SeedException("cannot apply the log: " + e.getMessage(), e);
        } finally {
            MemberSeed.deleteMarks(directory);
        }
    }

    /** See {@link CommandApplier#applyAgain}. Each batch takes a position, so that a member with fewer of them cannot follow. */
    public ResultBatch apply(final CommandBatch batch, final long timeNs) {
        position += FrameDescriptor.FRAME_ALIGNMENT;
        return applier.applyAgain(batch, timeNs, position);
    }

    /** Makes further commands a part of the member: no log has them, so it gets an empty log and a snapshot after them. */
    public void finish(final Path scratch) throws IOException {
        final JournalPoint journaled = feed.fsync(idle);
        if (history != null) {
            history.fsync();
            history.copy();
        }
        if (position > end.position()) {
            final ContinuedLog log = new ContinuedLog(scratch, end.at(position));
            log.write(applier.ledger(), context.parameters(), journaled);
            log.replaceLogOf(directory);
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(feed == null ? null : feed::close, history);
    }

    private Ledger load(
        final AeronArchive archive, final RecordingLog.Entry entry, final Long2LongHashMap principals, final JournalContext journal) {
        try (ServiceSnapshot snapshot = ServiceSnapshot.open(archive, entry.recordingId, idle)) {
            journal.beginning(SnapshotHead.read(snapshot.image(), idle).journal());
        }
        try (ServiceSnapshot snapshot = ServiceSnapshot.open(archive, entry.recordingId, idle)) {
            principals.putAll(snapshot.principals());
            return new StateStream(Compression.LZ4).read(context, snapshot.image(), idle);
        }
    }
}
