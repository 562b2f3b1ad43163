package io.suanpan.http;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Requests that wait until the node has applied a sequence. They block no thread: while there are any, one check per
 * millisecond serves them all. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a check has no result
final class SequenceWait {
    private static final long LOOK_MS = 1;

    private final LongSupplier applied;
    private final long timeoutNs;
    private final ScheduledExecutorService scheduler;
    private final List<Waiter> waiting = new ArrayList<>();

    private record Waiter(long sequence, long sinceNs, Exchange exchange, Runnable whenReached) {}

    SequenceWait(final LongSupplier applied, final long timeoutMs, final ScheduledExecutorService scheduler) {
        this.applied = applied;
        this.timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        this.scheduler = scheduler;
    }

    /** Continues when the sequence was applied. Refuses the request if that takes too long. */
    void await(final long sequence, final Exchange exchange, final Runnable whenReached) {
        if (applied.getAsLong() >= sequence) {
            whenReached.run();
            return;
        }
        synchronized (this) {
            waiting.add(new Waiter(sequence, System.nanoTime(), exchange, whenReached));
            if (waiting.size() == 1) {
                scheduler.schedule(this::look, LOOK_MS, TimeUnit.MILLISECONDS);
            }
        }
    }

    private void look() {
        final List<Waiter> over = new ArrayList<>();
        final long reached = applied.getAsLong();
        final long now = System.nanoTime();
        synchronized (this) {
            waiting.removeIf(waiter -> (waiter.sequence <= reached || now - waiter.sinceNs >= timeoutNs) && over.add(waiter));
            if (!waiting.isEmpty()) {
                scheduler.schedule(this::look, LOOK_MS, TimeUnit.MILLISECONDS);
            }
        }
        over.forEach(waiter -> goOn(waiter, reached));
    }

    private static void goOn(final Waiter waiter, final long reached) {
        if (waiter.sequence <= reached) {
            waiter.exchange.onWorker(waiter.whenReached::run);
        } else {
            waiter.exchange.problem(Problem.notReached(waiter.sequence, reached));
        }
    }
}
