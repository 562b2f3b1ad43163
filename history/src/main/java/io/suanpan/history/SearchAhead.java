package io.suanpan.history;

import io.suanpan.engine.log.RecordHistory;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Threads that search the ids of a batch at once, so that their waits for the disk overlap. They only fill the caches: the batch's own
 * thread searches again, and alone decides. Thread-safe.
 */
final class SearchAhead implements AutoCloseable {
    private static final int THREADS = 32;
    private static final int THREADS_A_BATCH = 8;
    /** A call on an order has about so many ids. */
    private static final int IDS_A_TURN = 2;
    private static final long OVERLAP_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** It has no queue, because a late search would help nobody. */
    private final ExecutorService threads = new ThreadPoolExecutor(0, THREADS, 1, TimeUnit.MINUTES, new SynchronousQueue<>(),
        Thread.ofPlatform().name("history-ahead").daemon().factory(), new ThreadPoolExecutor.DiscardPolicy());
    private final AtomicInteger finding = new AtomicInteger();
    /** Time at which two batches have last searched at once. */
    private volatile long overlapNs = System.nanoTime() - OVERLAP_NS;

    /** Notes that a batch's own thread begins a search. */
    void onFind(final LongSupplier clockNs) {
        if (finding.incrementAndGet() > 1) {
            overlapNs = clockNs.getAsLong();
        }
    }

    /** Notes the end of that search. */
    void onFound() {
        finding.decrementAndGet();
    }

    /** Returns false if several batches search at once. Their waits overlap anyway, and further work would only fill the cores. */
    boolean isAlone(final long nowNs) {
        return nowNs - overlapNs >= OVERLAP_NS;
    }

    /** Begins to search some ids, in about their order. Does not wait. */
    void begin(final List<RecordHistory.Wanted> ids, final Consumer<RecordHistory.Wanted> search) {
        final AtomicInteger taken = new AtomicInteger(IDS_A_TURN); // the caller is at the first ones
        for (int i = 1; i <= Math.min(THREADS_A_BATCH, (ids.size() - 1) / IDS_A_TURN); i++) {
            threads.execute(() -> {
                try {
                    for (int at = taken.getAndAdd(IDS_A_TURN); at < ids.size(); at = taken.getAndAdd(IDS_A_TURN)) {
                        ids.subList(at, Math.min(ids.size(), at + IDS_A_TURN)).forEach(search);
                    }
                } catch (RuntimeException _) {
                    // The batch's own search meets a fault that lasts, and reports it.
                }
            });
        }
    }

    /** Waits for the searches that run. */
    @Override
    public void close() {
        threads.close();
    }
}
