package io.suanpan.access;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limit on commands a second. A client may be one second ahead of its rate. A batch is accepted or refused as a whole, so
 * a large one can go further ahead; the client must then wait for longer. Thread-safe; allocates nothing.
 */
final class RateLimit {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final int rate;
    /** Time that the accepted commands would have reached at exactly the rate. */
    private final AtomicLong usedUntilNs;

    RateLimit(final int rate, final long nowNs) {
        this.rate = rate;
        this.usedUntilNs = new AtomicLong(nowNs);
    }

    /** Counts commands that are done already. */
    void spend(final int commands, final long nowNs) {
        usedUntilNs.updateAndGet(used -> nowNs + Math.max(0, used - nowNs) + commands * SECOND_NS / rate);
    }

    /** Counts commands, or returns false if the client is too far ahead. */
    boolean take(final int commands, final long nowNs) {
        while (true) {
            final long used = usedUntilNs.get();
            final long aheadNs = Math.max(0, used - nowNs);
            if (aheadNs >= SECOND_NS) {
                return false;
            }
            if (usedUntilNs.compareAndSet(used, nowNs + aheadNs + commands * SECOND_NS / rate)) {
                return true;
            }
        }
    }
}
