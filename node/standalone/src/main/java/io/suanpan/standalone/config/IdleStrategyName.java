package io.suanpan.standalone.config;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** Idle strategy of a thread that waits for work, by its name in settings and options. */
public enum IdleStrategyName {
    /** Sleeps until the thread that brings work wakes it. The default of nodes, and only for their threads. */
    DOORBELL,
    /** Spins, and never releases the core. */
    BUSY_SPIN,
    /** Releases the core to other threads after each check, but never sleeps. */
    YIELD,
    /** Spins, yields, then sleeps for 1 to 100 microseconds, increasing. */
    BACKOFF;

    private static final long SHORTEST_SLEEP_NS = TimeUnit.MICROSECONDS.toNanos(1);
    private static final long LONGEST_SLEEP_NS = TimeUnit.MICROSECONDS.toNanos(100);

    /** Creates one strategy for each thread; null = the engine's default. */
    public Supplier<IdleStrategy> strategy() {
        return switch (this) {
            case DOORBELL -> null;
            case BUSY_SPIN -> () -> BusySpinIdleStrategy.INSTANCE;
            case YIELD -> () -> YieldingIdleStrategy.INSTANCE;
            case BACKOFF -> () -> new BackoffIdleStrategy(100, 10, SHORTEST_SLEEP_NS, LONGEST_SLEEP_NS);
        };
    }

    /** The name in settings, options and reports. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
