package io.suanpan.engine.ring;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Waits for conditions. Only a hang reaches the deadline; the failure then shows the state of all threads. */
public final class Await {
    /** Seconds after which a test calls something hung, on any machine. */
    public static final long DEADLINE_S = Long.getLong("suanpan.deadline", 300);

    private static final long SHORTEST_PAUSE_NS = 20_000;
    private static final long LONGEST_PAUSE_NS = 20_000_000;
    private static final int WAITED_PER_PAUSE = 16;

    private Await() {}

    /**
     * Waits until something holds. The pauses grow with the wait, so that looking does not take the processor from the awaited work.
     *
     * @param what      for the failure's message
     * @param condition looked at again and again
     */
    public static void until(final String what, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            final long waitedNs = System.nanoTime() - startNs;
            if (waitedNs > TimeUnit.SECONDS.toNanos(DEADLINE_S)) {
                throw new AssertionError("not within " + DEADLINE_S + " s: " + what + "\n" + stacks());
            }
            LockSupport.parkNanos(Math.min(SHORTEST_PAUSE_NS + waitedNs / WAITED_PER_PAUSE, LONGEST_PAUSE_NS));
        }
    }

    /**
     * Waits until threads have ended.
     *
     * @param threads all of them
     */
    public static void ended(final Collection<Thread> threads) {
        for (final Thread thread : threads) {
            until(thread.getName() + " ends", () -> !thread.isAlive());
        }
    }

    /**
     * The living threads that carry a ring.
     *
     * @return stage threads
     */
    public static Set<Thread> stageThreads() {
        return Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().startsWith("suanpan-")).collect(Collectors.toSet());
    }

    private static String stacks() {
        return Thread.getAllStackTraces().entrySet().stream()
            .filter(entry -> entry.getKey().getName().matches("suanpan-.*|test-.*"))
            .map(Await::stack).collect(Collectors.joining("\n"));
    }

    private static String stack(final Map.Entry<Thread, StackTraceElement[]> entry) {
        return entry.getKey() + " " + entry.getKey().getState() + "\n"
            + Arrays.stream(entry.getValue()).map(frame -> "    at " + frame).collect(Collectors.joining("\n"));
    }
}
