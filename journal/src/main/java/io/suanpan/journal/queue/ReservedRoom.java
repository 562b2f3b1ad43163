package io.suanpan.journal.queue;

import io.suanpan.journal.file.DiskBlocks;
import io.suanpan.journal.file.OperatingSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Part of a file that the appender may write because disk blocks are reserved for it.
 *
 * <p>The background thread extends it; the appender only compares, and waits when it has caught up. Positions are byte offsets
 * in the file.
 */
final class ReservedRoom {
    private static final long WAIT_NS = TimeUnit.MICROSECONDS.toNanos(20);
    private static final int SMALLEST_STEP = 256 * 1024;

    private final Path file;
    private final int blockBytes;
    private final long limit;
    private volatile long reserved;
    private volatile IOException failure;
    private volatile long appended;
    private volatile long unmapped;
    private volatile long touched;
    private volatile int indexSpacing = 1;

    /**
     * Room in a file.
     *
     * @param file       the file; need not exist yet
     * @param blockBytes step of a reservation
     * @param limit      position that the appender will never pass
     */
    ReservedRoom(final Path file, final int blockBytes, final long limit) {
        this.file = file;
        this.blockBytes = blockBytes;
        this.limit = limit;
    }

    /** Reserves the first blocks. Called by the opening or rolling thread, before the file is mapped. */
    void begin(final long from) throws IOException {
        appended = from;
        unmapped = from;
        reserved = from;
        extend();
        if (failure != null) {
            throw failure;
        }
    }

    /** Background thread: gives back the blocks that a complete file has not used. */
    void release() throws IOException {
        OperatingSystem.current().release(file, appended + QueueSettings.SLACK_BYTES);
    }

    Path file() {
        return file;
    }

    /** Appender's thread: tells how far it has written. */
    void appended(final long position) {
        appended = position;
    }

    long appended() {
        return appended;
    }

    /** Background thread: tells how far it has unmapped the filled pages. */
    void unmapped(final long position) {
        unmapped = position;
    }

    long unmapped() {
        return unmapped;
    }

    /** Background thread: tells up to where the pages are mapped and writable. */
    void touched(final long position) {
        touched = position;
    }

    long touched() {
        return touched;
    }

    /** Background thread: tells how many entries lie between two in Chronicle's index of this file, a power of two. */
    void indexSpacing(final int entries) {
        indexSpacing = entries;
    }

    int indexSpacing() {
        return indexSpacing;
    }

    long reserved() {
        return reserved;
    }

    /** Appender's thread: returns when bytes up to the position may be written. */
    void await(final long position, final Thread reserver) {
        if (position > reserved) {
            awaitReserved(position, reserver);
        }
    }

    private void awaitReserved(final long position, final Thread reserver) {
        while (position > reserved) {
            final IOException cause = failure;
            if (cause != null) {
                throw new JournalFullException("journal cannot grow: " + cause.getMessage(), cause);
            }
            if (!reserver.isAlive()) {
                throw new IllegalStateException("journal cannot grow: its background thread has ended");
            }
            LockSupport.unpark(reserver);
            LockSupport.parkNanos(WAIT_NS);
        }
    }

    /** Background thread: reserves one more block when less than one is left. */
    void extend() {
        final long from = reserved;
        if (from >= limit || from - appended >= blockBytes) {
            return;
        }
        for (long bytes = Math.min(blockBytes, limit - from);; bytes /= 2) {
            try {
                DiskBlocks.reserve(file, from, bytes, from - appended);
                failure = null;
                reserved = from + bytes;
                return;
            } catch (final IOException e) {
                if (bytes / 2 < SMALLEST_STEP) {
                    failure = e;
                    return;
                }
            }
        }
    }

    boolean failed() {
        return failure != null;
    }
}
