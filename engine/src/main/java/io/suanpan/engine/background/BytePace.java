package io.suanpan.engine.background;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Limit of the bytes that a copy moves in a second. One thread. */
public final class BytePace {
    /** A rate that lets nothing wait. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** Unused time counts only so far back, so a pause allows no burst. */
    private static final long SAVED_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final long bytesPerSecond;
    private long dueNs = System.nanoTime();

    /** Creates a limit with a rate above 0. */
    public BytePace(final long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Counts some bytes, and waits until the rate allows them. */
    public void take(final int bytes) {
        LockSupport.parkNanos(waitNs(bytes, System.nanoTime()));
    }

    long waitNs(final int bytes, final long nowNs) {
        dueNs = nowNs + Math.max(dueNs - nowNs, -SAVED_NS) + TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond;
        return Math.max(0, dueNs - nowNs);
    }
}
