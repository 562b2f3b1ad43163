package io.suanpan.history;

import io.suanpan.engine.background.Courtesy;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.history.index.FilterCache;
import io.suanpan.history.index.IndexShape;
import io.suanpan.history.index.IndexWriter;
import io.suanpan.history.runs.Catalog;
import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Thread that keeps the index of old ids up to date. It starts when a history is large enough to need one. Nothing waits for it, and its
 * faults stop nothing: searches read the runs that the index lacks.
 */
final class Indexer {
    private static final long LOOK_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(1);
    /** A table of marks takes at most one part in so many of the heap for filters. The filters of old runs have left it. */
    private static final int MARK_SHARE = 4;
    /** The thread starts after one part in so many of an era, while these rows are still in memory. */
    private static final int FIRST_SHARE = 8;

    private final RowStore rows;
    private final DiskReferences references;
    private final IndexShape shape;
    private final Consumer<String> warnings;
    private final FilterCache cache;
    private final long markBytes;
    private final Courtesy courtesy = new Courtesy();

    private Thread thread;
    private volatile boolean isStopping;
    /** Number of calls of {@link #wake}, and that number before the last round without work. */
    private final AtomicLong wakes = new AtomicLong();
    private volatile long served;

    Indexer(final HistoryContext context, final RowStore rows, final DiskReferences references) {
        this.rows = rows;
        this.references = references;
        shape = context.indexShape();
        markBytes = context.filterBytes() * context.scale() / MARK_SHARE; // a model has as many series as real books
        warnings = context.indexListener();
        cache = new FilterCache(rows.index(), context.indexRoomBytes());
    }

    /** Tells the thread that there are new rows. Rows and references must not be cut until {@link #stop}. */
    synchronized void wake() {
        if (thread == null && isNeeded()) {
            isStopping = false;
            thread = new Thread(this::run, "history-indexer");
            thread.setDaemon(true);
            thread.start();
        }
        wakes.incrementAndGet();
        LockSupport.unpark(thread);
    }

    /** Ends the thread, which leaves its file unfinished. */
    synchronized void stop() {
        if (thread != null) {
            isStopping = true;
            LockSupport.unpark(thread);
            ThreadEnd.await(thread);
            thread = null;
        }
    }

    /** Returns true if all work is done that was due at the last {@link #wake}. */
    boolean isIdle() {
        return !isNeeded() || served == wakes.get();
    }

    IndexStatus status() {
        final Catalog now = rows.catalog();
        final long behind = shape.wholeUpTo(now.last()) - Math.max(now.after(), rows.index().wholeUpTo());
        return new IndexStatus(isNeeded() ? Math.max(0, behind) : 0, cache.neededBytes(), cache.missingBytes(), cache.roomBytes(),
            rows.counts().filtersAsked(), rows.counts().blocksRead());
    }

    private boolean isNeeded() {
        final Catalog now = rows.catalog();
        return now.last() - now.after() >= shape.eraRows() / FIRST_SHARE || !rows.index().isEmpty();
    }

    private void run() {
        final RowScan scan = new RowScan(references, shape, this::giveWay);
        while (!isStopping) {
            try (IndexWriter writer = new IndexWriter(rows.index(), scan, this::giveWay, markBytes)) {
                work(writer);
            } catch (final CancellationException e) {
                return;
            } catch (final IOException | RuntimeException e) {
                warnings.accept("the history's index of old ids cannot be written: " + e
                    + ". No record is lost, and the node tries again each minute. Check the disk");
                pause();
            }
        }
    }

    private void work(final IndexWriter writer) throws IOException {
        long lookedNs = System.nanoTime() - LOOK_NS;
        while (!isStopping) {
            final long seen = wakes.get();
            final Catalog now = rows.catalog();
            final boolean hasWorked = writer.work(now.after());
            if (hasWorked) {
                rows.placeFilters();
            }
            if (System.nanoTime() - lookedNs >= LOOK_NS) {
                lookedNs = System.nanoTime();
                cache.sample();
            }
            cache.look(now.last(), writer.reads(), this::giveWay);
            if (!hasWorked && seen == wakes.get() && !isStopping) {
                served = seen;
                LockSupport.parkNanos(LOOK_NS);
            }
        }
    }

    /** Offers its core to other threads, unless it falls behind. */
    private void giveWay() {
        if (isStopping) {
            throw new CancellationException();
        }
        if (rows.last() - rows.index().last() <= 2L * shape.scanRows()) {
            courtesy.giveWay();
        }
    }

    private void pause() {
        final long startNs = System.nanoTime();
        while (!isStopping && System.nanoTime() - startNs < RETRY_NS) {
            LockSupport.parkNanos(LOOK_NS);
        }
    }
}
