package io.suanpan.journal.queue;

import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.journal.file.PageCache;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Background thread behind the appender. It starts writing new pages to the disk at once, so that dirty pages never
 * accumulate until the kernel blocks the writer. It also releases pages that are on disk, so that the kernel can reuse
 * their memory for the next ones.
 *
 * <p>A journal is written once and rarely read: without this thread, it would displace everything else from the page
 * cache. A write that fails here stops the journal.
 */
final class CacheTrimmer implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(CacheTrimmer.class);

    /** Small, so that a step keeps neither a core nor the disk for long. */
    private static final long STEP_BYTES = 256 << 10;
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long IDLE_PARK_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int NOT_OPEN = -1;

    private final long cachedBytes;
    private final UnsyncedFiles files;
    private final Thread thread;
    private volatile ReservedRoom target;
    private volatile boolean closed;
    private ReservedRoom room;
    private int descriptor = NOT_OPEN;
    private long written;
    private long dropped;

    /**
     * Prepares the thread.
     *
     * @param cachedBytes bytes that may stay in memory behind the appender
     */
    CacheTrimmer(final long cachedBytes, final UnsyncedFiles files) {
        this.files = files;
        this.cachedBytes = cachedBytes;
        thread = new Thread(this, "suanpan-journal-trimmer");
        thread.setDaemon(true);
    }

    /** Appender's thread: the file that is written from here on. The one before is complete. */
    void target(final ReservedRoom next) {
        target = next;
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
    }

    @Override
    public void run() {
        try {
            while (!closed) {
                LockSupport.parkNanos(work() ? PARK_NS : IDLE_PARK_NS);
            }
        } catch (final IOException | RuntimeException e) {
            LOG.warn("From now on the operating system manages the journal's pages in memory; journal.cached-bytes has no effect", e);
        } finally {
            leave();
        }
    }

    private boolean work() throws IOException {
        if (room != target) {
            if (descriptor != NOT_OPEN) {
                drop(0, 0); // the whole previous file, including pages that were mapped before
            }
            leave();
            room = target;
            descriptor = PageCache.open(room.file());
            written = room.appended() & -STEP_BYTES;
            dropped = written;
        }
        final long unmapped = room.unmapped();
        boolean worked = false;
        while (!closed && unmapped - written >= STEP_BYTES) {
            PageCache.startWriting(descriptor, written, STEP_BYTES);
            written += STEP_BYTES;
            worked = true;
        }
        while (!closed && unmapped - dropped >= cachedBytes + STEP_BYTES) {
            drop(dropped, STEP_BYTES);
            dropped += STEP_BYTES;
            worked = true;
        }
        return worked;
    }

    private void drop(final long offset, final long bytes) {
        try {
            PageCache.drop(descriptor, offset, bytes);
        } catch (final IOException e) {
            files.fail(room.file(), e);
            closed = true;
        }
    }

    private void leave() {
        if (descriptor != NOT_OPEN) {
            PageCache.close(descriptor);
            descriptor = NOT_OPEN;
        }
    }

    /** Ends the thread. */
    void close() {
        closed = true;
        LockSupport.unpark(thread);
        ThreadEnd.await(thread);
    }
}
