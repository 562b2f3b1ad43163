package io.suanpan.access;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Requests that wait until the node has applied a sequence. They block no thread: while there are any, one check per
 * millisecond serves them all. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a check has no result
public final class SequenceWait {
    private static final long LOOK_MS = 1;

    private final LongSupplier applied;
    private final long timeoutNs;
    private final ScheduledExecutorService scheduler;
    private final List<Waiter> waiting = new ArrayList<>();

    private record Waiter(long sequence, long sinceNs, LongConsumer whenOver) {}

    /** Creates a wait for the sequences that a supplier tells. */
    public SequenceWait(final LongSupplier applied, final long timeoutMs, final ScheduledExecutorService scheduler) {
        this.applied = applied;
        this.timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        this.scheduler = scheduler;
    }

    /** Whether the node has applied a sequence. */
    public boolean hasReached(final long sequence) {
        return sequence == 0 || applied.getAsLong() >= sequence;
    }

    /**
     * Continues when the node has applied a sequence, or after the timeout.
     *
     * @param whenOver receives the applied sequence, on the scheduler's thread; it must not wait
     */
    public void await(final long sequence, final LongConsumer whenOver) {
        synchronized (this) {
            waiting.add(new Waiter(sequence, System.nanoTime(), whenOver));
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
        over.forEach(waiter -> waiter.whenOver.accept(reached));
    }
}
