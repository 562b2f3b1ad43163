package io.suanpan.benchmarks.tail;

import io.suanpan.benchmarks.load.Market;
import io.suanpan.benchmarks.load.SplitMix;
import java.util.concurrent.atomic.AtomicLong;

/** New orders between random accounts of a market. All lanes of a run share it. Thread-safe; allocates nothing. */
public final class Sales {
    /** Amount of each order, in minor units. */
    public static final long AMOUNT = 10_000;
    /** Scope of each order. */
    public static final String SCOPE = "tail";

    private final AtomicLong numbers = new AtomicLong();
    private final Market market;

    public Sales(final int accounts, final long seed) {
        market = new Market(accounts, new SplitMix(seed));
    }

    public long number() {
        return numbers.incrementAndGet();
    }

    public synchronized int customer() {
        return market.customer();
    }

    public synchronized int merchant() {
        return market.merchant();
    }
}
