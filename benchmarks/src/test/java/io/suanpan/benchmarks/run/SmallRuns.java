package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.IdKind;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Mix;
import io.suanpan.benchmarks.load.NumberKind;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.engine.log.Durability;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.YieldingIdleStrategy;

/** Settings of runs that last a moment. */
public final class SmallRuns {
    /** Accounts of each run. */
    public static final int ACCOUNTS = 500;

    private SmallRuns() {}

    /** Orders of three legs. The load ends after a number of calls; 0 = after a time. */
    public static OrderSettings orders(final Mix mix, final boolean isOrderCall, final List<Integer> rates, final long calls) {
        return new OrderSettings(mix, 3, true, isOrderCall, 0, "", false, rates, null, null, false, null, List.of(), NumberKind.RISING,
            calls);
    }

    /** Clients that send as fast as they are answered. */
    public static LoadShape clients(final int threads, final int inFlight, final int batch) {
        return new LoadShape(threads, threads, inFlight, batch, 0, () -> YieldingIdleStrategy.INSTANCE, 60);
    }

    /** A run without a warm-up. Only other databases sync to disk. */
    public static RunSettings of(final String engine, final Path directory, final int retained, final double seconds, final LoadShape shape,
        final OrderSettings orders) {
        return new RunSettings(engine, new Population(ACCOUNTS), IdKind.NUMBERS, shape,
            engine.equals("suanpan") ? Durability.PROCESS : Durability.DISK,
            directory, retained, 0, seconds, 1, false, 0, null, 0, null, orders);
    }
}
