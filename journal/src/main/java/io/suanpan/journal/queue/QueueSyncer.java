package io.suanpan.journal.queue;

import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.journal.file.Disk;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Background thread that fsyncs Chronicle's files behind the commit ring.
 *
 * <p>It calls {@code FileChannel.force} on the file: this writes all dirty pages of the file, including those written
 * through Chronicle's mapping, and waits for the disk. After a roll, it fsyncs the old file and the directory before
 * anything in the new file counts as synced.
 *
 * <p>It fsyncs when enough data has accumulated, when the ring is a quarter full, or after a pause without data. It
 * does not fsync on every commit, because two fsyncs compete for one disk.
 */
public final class QueueSyncer implements Runnable, AutoCloseable {
    private static final long BYTES_AT_ONCE = 16L << 20;
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(2);
    /** Pause while nothing is appended. A stage that needs room in the ring ends it. */
    private static final long IDLE_PARK_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long WAIT_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final int ROUNDS_UNTIL_IDLE = 100;
    private static final int RING_PARTS = 4;

    private final UnsyncedFiles files;
    private final Disk disk;
    private final long ringBytes;
    private final Thread thread;

    private volatile long appendedSequence;
    private volatile long appendedBytes;
    private volatile long appendedPosition;
    private volatile long syncedSequence;
    private volatile long syncedPosition;
    private volatile Throwable failure;
    private volatile boolean closed;
    private long allAppendedBytes;
    private long syncedBytes;

    /** Prepares the thread, for a commit ring of some bytes. */
    public QueueSyncer(final UnsyncedFiles files, final Disk disk, final long ringBytes) {
        this.files = files;
        this.disk = disk;
        this.ringBytes = ringBytes;
        thread = new Thread(this, "suanpan-journal-fsync");
        thread.setDaemon(true);
    }

    /**
     * Starts the thread.
     *
     * @param base last sequence, all of it synced
     */
    public void start(final long base) {
        appendedSequence = base;
        syncedSequence = base;
        thread.start();
    }

    /**
     * Reports the entries in Chronicle. Journal stage's thread only.
     *
     * @param sequence last sequence in Chronicle
     * @param bytes    bytes that were written to Chronicle since the last call
     * @param position position in the ring after the record with that sequence
     */
    public void appended(final long sequence, final long bytes, final long position) {
        appendedSequence = sequence;
        allAppendedBytes += bytes;
        appendedBytes = allAppendedBytes;
        appendedPosition = position;
    }

    /** Bytes of the ring whose entries are not on disk in Chronicle's files yet. Any thread. */
    public long unsyncedBytes() {
        return Math.max(0, appendedPosition - syncedPosition);
    }

    /** Last sequence that is on disk in Chronicle's files. Never decreases. */
    public long syncedSequence() {
        return syncedSequence;
    }

    /**
     * Journal stage's thread: waits until the ring's records up to a position are on disk in Chronicle's files.
     *
     * @param position position in the ring
     */
    public void awaitSynced(final long position) {
        requireHealthy();
        while (syncedPosition < position) {
            if (!thread.isAlive()) {
                throw new IllegalStateException("the thread that syncs the journal has ended");
            }
            LockSupport.unpark(thread);
            LockSupport.parkNanos(WAIT_NS);
            requireHealthy();
        }
    }

    private void requireHealthy() {
        final Throwable cause = failure;
        if (cause != null) {
            throw new IllegalStateException("the journal cannot be synced to disk: " + cause.getMessage(), cause);
        }
    }

    @Override
    public void run() {
        long seen = 0;
        int idleRounds = 0;
        try {
            while (!closed) {
                idleRounds = appendedPosition == seen ? Math.min(idleRounds + 1, ROUNDS_UNTIL_IDLE) : 0;
                seen = appendedPosition;
                if (due(idleRounds)) {
                    fsync();
                }
                LockSupport.parkNanos(idleRounds < ROUNDS_UNTIL_IDLE ? PARK_NS : IDLE_PARK_NS);
            }
        } catch (final RuntimeException | Error e) {
            failure = e;
        }
    }

    private boolean due(final int idleRounds) {
        final long owed = appendedPosition - syncedPosition;
        return owed > 0 && (owed >= ringBytes / RING_PARTS || appendedBytes - syncedBytes >= BYTES_AT_ONCE
            || idleRounds >= ROUNDS_UNTIL_IDLE);
    }

    /**
     * Fsyncs the files. It reads the position first: everything that it covers was written to Chronicle before it was
     * published.
     */
    private void fsync() {
        final long position = appendedPosition;
        final long bytes = appendedBytes;
        final long sequence = appendedSequence;
        files.fsync(disk);
        syncedBytes = bytes;
        syncedSequence = sequence;
        syncedPosition = position;
    }

    /** Ends the thread without a last fsync. */
    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        ThreadEnd.await(thread);
    }
}
