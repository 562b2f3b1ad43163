package io.suanpan.replication.standby;

import io.aeron.archive.client.AeronArchive;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.host.CommandSource;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.replication.backup.BackupStatus;
import io.suanpan.replication.backup.LogBackup;
import io.suanpan.replication.driver.MemberThreads.Part;
import io.suanpan.replication.recording.RecordedLog;
import io.suanpan.replication.recording.RestartPoint;
import io.suanpan.replication.tail.LogTail;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemEpochNanoClock;

/**
 * Running standby: a backup of the log, a ledger that applies it, and a journal with the same content as the members'
 * journals. Only the agreed part of the log arrives here. The standby compares its digest with the members' at every
 * checkpoint in the log, and ends the process if they differ.
 *
 * <p>One thread must open it, read the backup's status and close it; any thread may call the other methods.
 */
public final class Standby implements CommandSource, AutoCloseable {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long SNAPSHOT_LOOK_NS = TimeUnit.SECONDS.toNanos(1);

    private final StandbyContext context;
    private final LogBackup backup;
    private final LedgerHost host;
    private final EpochNanoClock clock = new SystemEpochNanoClock();
    private final Thread thread = new Thread(this::run, "suanpan-standby");
    private long restartPosition;
    private volatile StandbyStart.Begun begun;
    private volatile long appliedPosition;
    private volatile long readPosition;
    private volatile boolean closing;
    private volatile boolean ended;

    private Standby(final StandbyContext context) {
        this.context = context.conclude();
        this.host = this.context.newHost(this.context.backup().network().idleStrategy().get(), () -> {});
        this.backup = LogBackup.launch(context.backup());
        backup.keepFrom(0);
    }

    /**
     * Starts a standby, or continues with an existing directory.
     *
     * @throws io.suanpan.journal.file.DirectoryInUseException if another process uses the directory
     */
    public static Standby launch(final StandbyContext context) {
        final Standby standby = new Standby(context);
        standby.host.source(standby);
        standby.thread.start();
        return standby;
    }

    private void run() {
        final IdleStrategy idle = context.backup().network().idleStrategy().get();
        try (AeronArchive archive = backup.openArchive()) {
            final StandbyStart start = new StandbyStart(context, host, archive, backup.clusterDirectory(), idle);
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
                backup.threads().pin(Part.LEDGER);
                follow(archive, log, start, idle);
            }
        } catch (final AgentTerminationException e) {
            ended = true; // was interrupted before the journal was ready
        } catch (final RuntimeException | Error e) {
            ended = true;
            host.fail(e);
            context.faultHandler().onFault("standby after log position " + appliedPosition, e);
        }
    }

    private void follow(final AeronArchive archive, final RecordedLog log, final StandbyStart start, final IdleStrategy idle) {
        appliedPosition = begun.position();
        restartPosition = begun.position();
        backup.keepFrom(restartPosition);
        long lookedNs = System.nanoTime();
        try (LogTail tail = new LogTail(archive, log, begun.position(), begun.reader())) {
            while (!closing) {
                final int fragments = tail.poll();
                begun.preview().poll();
                appliedPosition = tail.position();
                readPosition = tail.readPosition();
                if (System.nanoTime() - lookedNs > SNAPSHOT_LOOK_NS) {
                    lookedNs = System.nanoTime();
                    secure(start.snapshotUpTo(appliedPosition), idle);
                }
                begun.feed().requireHealthy();
                idle.idle(fragments + host.poll());
            }
            secure(start.snapshotUpTo(appliedPosition), idle);
        } finally {
            begun.preview().close();
            begun.feed().close();
        }
    }

    /** Lets the next start begin at a snapshot that was applied. Only then may older parts of log and history be deleted. */
    private void secure(final long snapshotPosition, final IdleStrategy idle) {
        if (snapshotPosition <= restartPosition) {
            return;
        }
        begun.feed().fsync(idle);
        if (begun.history() != null) {
            begun.history().references().fsync();
        }
        new RestartPoint(backup.clusterDirectory()).write(snapshotPosition);
        restartPosition = snapshotPosition;
        backup.keepFrom(snapshotPosition);
        if (begun.expiry() != null && begun.expiry().gainsBy(snapshotPosition)) {
            begun.expiry().onSnapshot(appliedPosition);
        }
    }

    /** Host of the standby's ledger, open as long as this is. */
    public LedgerHost host() {
        return host;
    }

    /** Refuses every batch: a standby must not change anything outside of the cluster. */
    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        return Submission.STOPPED;
    }

    @Override
    public long timeNs() {
        return clock.nanoTime();
    }

    /** Updates the status of the backup, as {@link LogBackup#look()} does. */
    public BackupStatus look() {
        return backup.look();
    }

    /**
     * Position in the cluster's log up to which the standby has applied it. Messages without commands count. Any
     * thread.
     */
    public long appliedPosition() {
        return appliedPosition;
    }

    /** As {@link #appliedPosition()}, with the first part of a message whose rest has not arrived. Any thread. */
    public long readPosition() {
        return readPosition;
    }

    /** The last sequence that the journal has; 0 before the first. Any thread. */
    public long journaled() {
        final StandbyStart.Begun now = begun;
        return now == null ? 0 : now.feed().appended();
    }

    /** Returns true if the ledger runs. A standby first loads a snapshot. Any thread. */
    public boolean hasBegun() {
        return begun != null;
    }

    /** False after copying or applying has failed. */
    @Override
    public boolean isOpen() {
        return !ended && !backup.isEnded();
    }

    @Override
    public void close() {
        closing = true;
        ThreadEnd.await(thread, () -> CloseHelper.closeAll(host, backup));
    }
}
