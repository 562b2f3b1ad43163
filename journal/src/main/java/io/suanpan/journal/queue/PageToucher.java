package io.suanpan.journal.queue;

import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.journal.file.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import net.openhft.chronicle.bytes.MappedBytes;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Background thread ahead of the appender, so that the appender meets no page fault, no growing file and no full disk.
 * It reserves disk blocks, maps the next block, touches its pages, and prepares the next file.
 *
 * <p>It touches a page with a compare-and-set from 0 to 0 through the appender's own mapping. This changes nothing,
 * whatever the appender does meanwhile. It asks the kernel for no read-ahead, so that a touch loads one small page.
 * Zeroing a large page keeps a core busy for up to 5 ms, and a whole read-ahead for 17 ms.
 *
 * <p>It also unmaps the pages that the appender has filled; their content stays in the page cache. Before the kernel writes a mapped
 * page to disk, it interrupts all cores of the process, once for every 4 KiB.
 */
final class PageToucher implements Runnable {
    static final String SPARE = "next.spare";

    private static final Logger LOG = LoggerFactory.getLogger(PageToucher.class);
    private static final int PAGE_BYTES = 4096;
    private static final int PAGES_AT_ONCE = 256;
    private static final int STEP_BYTES = 32 * PAGE_BYTES;
    private static final OperatingSystem SYSTEM = OperatingSystem.current();
    private static final int UNMAP_BYTES = 256 << 10;
    private static final long BUSY_PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long IDLE_PARK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** After a round with this many pages, the thread pauses only briefly. That keeps the next round short. */
    private static final int BUSY_PAGES = 4;

    private final SingleChronicleQueue queue;
    private final QueueSettings settings;
    private final Thread thread;
    private volatile Target target;
    private volatile Path spare;
    private volatile boolean closed;
    private Target touching;
    private SingleChronicleQueueStore store;
    private MappedBytes bytes;
    /** Second view of the same mapping. It keeps the block mapped whose pages are being unmapped. */
    private MappedBytes filled;
    private long touched;
    private long advised;

    /** File that the appender writes. */
    private record Target(int cycle, ReservedRoom room) {}

    PageToucher(final SingleChronicleQueue queue, final QueueSettings settings) {
        this.queue = queue;
        this.settings = settings;
        thread = new Thread(this, "suanpan-journal-toucher");
        thread.setDaemon(true);
    }

    Thread thread() {
        return thread;
    }

    /** Appender's thread: the file exists and is mapped; work ahead in it. */
    void target(final int cycle, final ReservedRoom room) {
        target = new Target(cycle, room);
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
    }

    /** Appender's thread: the prepared file, if there is one; it stays as it is until {@link #spareTaken()}. */
    Path spare() {
        return spare;
    }

    /** Appender's thread: the prepared file has got its place; another may be prepared. */
    void spareTaken() {
        spare = null;
    }

    @Override
    public void run() {
        while (!closed) {
            int pages = 0;
            try {
                pages = work();
            } catch (final IOException | RuntimeException | InternalError e) { // the error: a page cannot be read
                LOG.warn("Cannot prepare memory ahead of the journal. The journal continues without it", e);
            }
            LockSupport.parkNanos(pages >= BUSY_PAGES ? BUSY_PARK_NS : IDLE_PARK_NS);
        }
        release();
    }

    /** Returns the number of touched pages. */
    private int work() throws IOException {
        final Target current = target;
        current.room().extend();
        if (!current.equals(touching)) {
            final Target left = touching;
            release();
            acquire(current);
            if (left != null && left.room().appended() < settings.rollBytes()) {
                left.room().release();
            }
        }
        final int pages = touch(current.room());
        current.room().touched(touched);
        unmapFilled(current.room());
        prepareSpare(current.room());
        return pages;
    }

    private void acquire(final Target current) {
        store = queue.storeForCycle(current.cycle(), queue.epoch(), false, null);
        bytes = store.bytes();
        filled = store.bytes();
        touched = pageUp(current.room().appended());
        advised = 0;
        int spacing = 1;
        while (!store.indexable(spacing)) {
            spacing *= 2;
        }
        current.room().indexSpacing(spacing);
        touching = current;
    }

    private int touch(final ReservedRoom room) {
        touched = Math.max(touched, pageUp(room.appended()));
        final long goal = Math.min(room.appended() + settings.touchBytes(), room.reserved() - PAGE_BYTES);
        int pages = 0;
        while (pages < PAGES_AT_ONCE && touched < goal) {
            advise();
            final long end = Math.min(Math.min(pageUp(goal), advised), touched + STEP_BYTES);
            load(end - touched);
            for (; touched < end; touched += PAGE_BYTES) {
                bytes.compareAndSwapInt(touched, 0, 0);
                pages++;
            }
        }
        return pages;
    }

    /** Loads the next pages together, which is quicker than a fault for each. If the kernel cannot, the touches load them. */
    private void load(final long length) {
        SYSTEM.advise(bytes.addressForRead(touched), length, OperatingSystem.Advice.LOAD);
    }

    /** Asks the kernel to load a block one page at a time. The first touch has mapped the block. */
    private void advise() {
        if (touched >= advised) {
            final long start = touched - touched % settings.blockBytes();
            final long address = bytes.addressForRead(touched) - (touched - start);
            SYSTEM.advise(address, settings.blockBytes(), OperatingSystem.Advice.PAGE_BY_PAGE);
            advised = start + settings.blockBytes();
        }
    }

    private void unmapFilled(final ReservedRoom room) {
        final long end = room.appended() & -UNMAP_BYTES;
        for (long start = room.unmapped() & -UNMAP_BYTES; start < end; start += UNMAP_BYTES) {
            SYSTEM.advise(address(start), UNMAP_BYTES, OperatingSystem.Advice.UNMAP);
            room.unmapped(start + UNMAP_BYTES);
        }
    }

    /** Address of a step, found by its last byte, so that all of it is in the mapped block. */
    private long address(final long start) {
        return filled.addressForRead(start + UNMAP_BYTES - 1) - (UNMAP_BYTES - 1);
    }

    private static long pageUp(final long position) {
        return position + PAGE_BYTES - 1 & -PAGE_BYTES;
    }

    private void prepareSpare(final ReservedRoom room) throws IOException {
        if (spare == null && room.appended() > settings.rollBytes() / 2 && !room.failed()) {
            final Path file = settings.directory().resolve(SPARE);
            Files.deleteIfExists(file);
            final ReservedRoom first = new ReservedRoom(file, settings.blockBytes(), settings.blockBytes());
            first.begin(0);
            spare = file;
        }
    }

    private void release() {
        if (bytes != null) {
            bytes.releaseLast();
            filled.releaseLast();
            queue.closeStore(store);
            bytes = null;
        }
    }

    /** Ends the thread; returns when it holds nothing more. */
    void close() {
        closed = true;
        LockSupport.unpark(thread);
        ThreadEnd.await(thread);
    }
}
