package io.suanpan.replication.standby;

import io.aeron.archive.client.AeronArchive;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.metrics.ResultCounts;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.ring.ThreadEnd;
import io.suanpan.replication.backup.BackupStatus;
import io.suanpan.replication.backup.LogBackup;
import io.suanpan.replication.read.LocalReads;
import io.suanpan.replication.recording.RecordedLog;
import io.suanpan.replication.service.HistoryExpiry;
import io.suanpan.replication.service.LedgerReplica;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;

/**
 * Running standby: a backup of the log, a ledger that applies it, and a journal with the same content as the members'
 * journals. Only the agreed part of the log arrives here. The standby compares its digest with the members' at every
 * checkpoint in the log, and ends the process if they differ.
 *
 * <p>One thread must open it, read the backup's status and close it; any thread may call the other methods.
 */
public final class Standby implements AutoCloseable {
    private static final LedgerProgress.Reading NOTHING = LedgerProgress.Reading.of(0, 0, 0);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long EXPIRY_LOOK_NS = TimeUnit.SECONDS.toNanos(1);

    private final StandbyContext context;
    private final LogBackup backup;
    private final LocalReads reads;
    private final Thread thread = new Thread(this::run, "suanpan-standby");
    private volatile StandbyStart.Begun begun;
    private volatile long appliedPosition;
    private volatile boolean closing;
    private volatile boolean ended;

    private Standby(final StandbyContext context) {
        this.context = context.conclude();
        this.reads = new LocalReads(this.context.localReads(), this.context.ledger().pageRows(), this::history);
        this.backup = LogBackup.launch(context.backup());
    }

    /**
     * Starts a standby, or continues with an existing directory.
     *
     * @throws io.suanpan.journal.file.DirectoryInUseException if another process uses the directory
     */
    public static Standby launch(final StandbyContext context) {
        final Standby standby = new Standby(context);
        standby.reads.start(standby.context.backup().network().idleStrategy().get());
        standby.thread.start();
        return standby;
    }

    private void run() {
        final IdleStrategy idle = context.backup().network().idleStrategy().get();
        try (AeronArchive archive = backup.openArchive()) {
            final StandbyStart start = new StandbyStart(context, archive, backup.clusterDirectory(), idle);
            RecordedLog log = null;
            StandbyStart.Begun first = null;
            while (first == null && !closing) {
                log = log == null ? RecordedLog.find(archive) : log;
                first = log == null ? null : start.begin(log);
                if (first == null) {
                    LockSupport.parkNanos(LOOK_NS);
                }
            }
            if (first != null) {
                begun = first;
                follow(archive, log, start, idle);
            }
        } catch (final AgentTerminationException e) {
            ended = true; // was interrupted before the journal was ready
        } catch (final RuntimeException | Error e) {
            ended = true;
            context.faultHandler().onFault("standby after log position " + appliedPosition, e);
        }
    }

    private void follow(final AeronArchive archive, final RecordedLog log, final StandbyStart start, final IdleStrategy idle) {
        final LedgerReplica replica = begun.replica();
        appliedPosition = begun.position();
        final HistoryExpiry expiry = begun.history() == null || context.ledger().keepForS() == 0 ? null
            : new HistoryExpiry(begun.history(), replica.ledger(), appliedPosition);
        long lookedNs = System.nanoTime();
        try (LogTail tail = new LogTail(archive, log, begun.position(), new LogReader(replica))) {
            while (!closing) {
                final int fragments = tail.poll();
                appliedPosition = tail.position();
                if (expiry != null && System.nanoTime() - lookedNs > EXPIRY_LOOK_NS) {
                    lookedNs = System.nanoTime();
                    expire(expiry, start.snapshotUpTo(appliedPosition), idle);
                }
                idle.idle(fragments + reads.poll(replica.ledger()));
            }
        } finally {
            begun.feed().close();
        }
    }

    private void expire(final HistoryExpiry expiry, final long snapshotPosition, final IdleStrategy idle) {
        if (expiry.gainsBy(snapshotPosition)) {
            begun.feed().force(idle); // a start uses only snapshots that the journal reaches
            expiry.onSnapshot(appliedPosition);
        }
    }

    /** History of this standby; null = it has none, or has not started. Any thread may search it; open as long as this is. */
    public RecordHistory history() {
        final StandbyStart.Begun now = begun;
        return now == null ? null : now.history();
    }

    /** Reads that the standby answers from its own state. Any thread; open as long as this is. */
    public LocalReads reads() {
        return reads;
    }

    /** Updates the status of the backup, as {@link LogBackup#look()} does. */
    public BackupStatus look() {
        return backup.look();
    }

    /** Progress of the ledger; all 0 before the start. Any thread. */
    public LedgerProgress.Reading progress() {
        final StandbyStart.Begun now = begun;
        return now == null ? NOTHING : now.replica().progress();
    }

    /**
     * Position in the cluster's log up to which the standby has applied it. Messages without commands count. Any
     * thread.
     */
    public long appliedPosition() {
        return appliedPosition;
    }

    /** Results of the commands that the standby has applied. Any thread. */
    public ResultCounts results() {
        final StandbyStart.Begun now = begun;
        return now == null ? new ResultCounts() : now.replica().results();
    }

    /** The last sequence that the journal has; 0 before the first. Any thread. */
    public long journaled() {
        final StandbyStart.Begun now = begun;
        return now == null ? 0 : now.feed().appended();
    }

    /** Whether the standby has ended; true after copying or applying has failed. */
    public boolean isEnded() {
        return ended || backup.isEnded();
    }

    @Override
    public void close() {
        closing = true;
        ThreadEnd.await(thread, () -> CloseHelper.closeAll(reads, history(), backup));
    }
}
