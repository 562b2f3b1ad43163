package io.suanpan.engine.background;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Offers the core of a background thread to others, so that a call does not wait for a whole time slice. A call gives the core back soon,
 * but each busy thread keeps it for a slice, and the scheduler does not make up for that. So after an offer, the work continues for a
 * share of the time that it has lost. One thread at a time.
 */
public final class Courtesy {
    /** Time that an offer has cost, for each unit of time without a further one. */
    private static final int LOST_PER_KEPT = 8;
    /** About a time slice, after which the scheduler takes the core anyway. */
    private static final long LONGEST_KEPT_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final LongSupplier clockNs;
    private final Runnable offer;
    private long dueNs;

    public Courtesy() {
        this(System::nanoTime, Thread::yield);
    }

    Courtesy(final LongSupplier clockNs, final Runnable offer) {
        this.clockNs = clockNs;
        this.offer = offer;
        dueNs = clockNs.getAsLong();
    }

    /** Offers the core, if that is due. Call it between small steps of the work. */
    public void giveWay() {
        final long beforeNs = clockNs.getAsLong();
        if (beforeNs - dueNs >= 0) {
            offer.run();
            final long afterNs = clockNs.getAsLong();
            dueNs = afterNs + Math.min((afterNs - beforeNs) / LOST_PER_KEPT, LONGEST_KEPT_NS);
        }
    }
}
