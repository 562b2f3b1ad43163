package io.suanpan.standalone.config;

import com.typesafe.config.Config;
import io.suanpan.settings.SettingsReader;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.LoggerFactory;

/** Idle strategy and cores of the threads that commands pass, in any role. A setting wins; the rest follows from the cores. */
public final class ThreadPlan {
    /** Cores that spinning threads must leave to ports, history, compiler and collector. */
    static final int SPARE_CORES = 2;
    private static final String IDLE_STRATEGY = "node.idle-strategy";
    /** Rounds without work, some milliseconds in all, after which a spinning thread only looks between naps. */
    private static final int SPINS = 200_000;
    private static final long NAP_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final Cores cores;
    private final int threads;
    private final boolean isLowest;
    private final IdleStrategyName idle;
    private final boolean restsWhenIdle;
    /** Cores that the settings name. */
    private final List<Integer> named;

    /** Values of {@code node.latency}. */
    enum Latency {
        BALANCED, LOWEST
    }

    ThreadPlan(final Config settings, final boolean isLowest, final Cores cores, final int threads) {
        final SettingsReader reader = new SettingsReader(settings);
        this.cores = cores;
        this.threads = threads;
        this.isLowest = isLowest;
        this.idle = reader.choiceOrAuto(IDLE_STRATEGY, automaticIdle());
        this.restsWhenIdle = idle == IdleStrategyName.BUSY_SPIN && reader.isAuto(IDLE_STRATEGY);
        this.named = IntStream.of(reader.integers("node.cores")).limit(threads).boxed().toList();
    }

    /** Whether the lowest latency is wanted, and the cores suffice for these threads and some more to spin. */
    public boolean spinsBeside(final int others) {
        return isLowest && threads + others + SPARE_CORES <= cores.count();
    }

    /** Creates one strategy for each thread; null = the threads sleep, and wake each other. */
    public Supplier<IdleStrategy> idleStrategy() {
        if (restsWhenIdle) {
            return () -> new BackoffIdleStrategy(SPINS, 0, NAP_NS, NAP_NS);
        }
        return idle.strategy();
    }

    /** Cores of the first threads; the others are not pinned. Claims them unless the settings name them, so ask once for each start. */
    public int[] pins() {
        final List<Integer> pins = claims() ? CoreClaims.ofProcess().claim(threads) : named;
        if (claims() && pins.isEmpty()) {
            LoggerFactory.getLogger(ThreadPlan.class).warn("No thread is pinned, because no socket has {} whole cores free. Give the node"
                + " more cores, or name them in node.cores", threads);
        }
        return pins.stream().mapToInt(Integer::intValue).toArray();
    }

    private boolean claims() {
        return named.isEmpty() && spinsBeside(0) && !cores.numbers().isEmpty();
    }

    /** The plan for operators. */
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%d for commands on %d %s, %s, %s", threads, cores.count(), cores.count() == 1 ? "core" : "cores",
            idle, claims() ? "pinned to free cores" : named.isEmpty() ? "not pinned" : "pinned to " + named)
            + (isLowest && !spinsBeside(0) ? "; the lowest latency needs " + (threads + SPARE_CORES) + " cores" : "");
    }

    /** A thread that spins without a core of its own delays the thread that it waits for. */
    private IdleStrategyName automaticIdle() {
        if (spinsBeside(0)) {
            return IdleStrategyName.BUSY_SPIN;
        }
        return isLowest && threads < cores.count() ? IdleStrategyName.YIELD : IdleStrategyName.DOORBELL;
    }
}
