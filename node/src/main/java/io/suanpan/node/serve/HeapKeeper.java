package io.suanpan.node.serve;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps the memory of a server flat. The history's filters and blocks live for seconds or minutes, so they become garbage in the old
 * generation. G1 alone would collect them only when they fill much of the heap, and would take more memory until then. One thread.
 */
final class HeapKeeper {
    /** Growth of the old generation that starts a collection. */
    static final long STEP_BYTES = 128 << 20;

    private static final String CONCURRENT = "ExplicitGCInvokesConcurrent";

    private final LongSupplier oldBytes;
    private final Runnable collection;

    /** Least use since the last collection began. Its garbage leaves in several steps. */
    private long leastBytes = Long.MAX_VALUE;

    HeapKeeper(final LongSupplier oldBytes, final Runnable collection) {
        this.oldBytes = oldBytes;
        this.collection = collection;
    }

    /** Starts a keeper for the rest of the process, unless a collection would stop all threads. The launcher sets the flag. */
    @SuppressWarnings("FutureReturnValueIgnored") // the task ends with the process
    static void start() {
        final MemoryPoolMXBean old = ManagementFactory.getMemoryPoolMXBeans().stream().filter(pool -> "G1 Old Gen".equals(pool.getName()))
            .findFirst().orElse(null);
        if (old != null && isConcurrent(ManagementFactory.getRuntimeMXBean().getInputArguments())) {
            Executors.newSingleThreadScheduledExecutor(task -> {
                final Thread thread = new Thread(task, "suanpan-heap");
                thread.setDaemon(true);
                return thread;
            }).scheduleWithFixedDelay(new HeapKeeper(() -> old.getUsage().getUsed(), System::gc)::look, 1, 1, TimeUnit.SECONDS);
        }
    }

    /** Of several flags with the same name, the last one counts. */
    static boolean isConcurrent(final List<String> flags) {
        return flags.stream().filter(flag -> flag.endsWith(CONCURRENT)).reduce("", (first, last) -> last).equals("-XX:+" + CONCURRENT);
    }

    /** Collects if the old generation has grown by a step. */
    void look() {
        final long bytes = oldBytes.getAsLong();
        leastBytes = Math.min(leastBytes, bytes);
        if (bytes - leastBytes >= STEP_BYTES) {
            leastBytes = bytes;
            collection.run();
        }
    }
}
