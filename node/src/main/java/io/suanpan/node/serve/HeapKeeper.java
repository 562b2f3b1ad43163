package io.suanpan.node.serve;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps the memory of a process flat. Filters and blocks live for seconds or minutes, so they become garbage in the old generation. The JVM
 * alone would collect them only when they fill much of the heap, and would take more memory until then. One thread.
 */
public final class HeapKeeper {
    /** Growth of the old generation that starts a collection: in a server, and in a tool, which stops for it. */
    static final long STEP_BYTES = 128 << 20;
    private static final long TOOL_STEP_BYTES = 512 << 20;

    private static final String CONCURRENT = "ExplicitGCInvokesConcurrent";

    private final LongSupplier oldBytes;
    private final long stepBytes;
    private final Runnable collection;

    /** Least use since the last collection began. Its garbage leaves in several steps. */
    private long leastBytes = Long.MAX_VALUE;

    HeapKeeper(final LongSupplier oldBytes, final long stepBytes, final Runnable collection) {
        this.oldBytes = oldBytes;
        this.stepBytes = stepBytes;
        this.collection = collection;
    }

    /** Starts a keeper for the rest of the process, unless a collection would stop all threads. The launcher sets the flag. */
    static void start() {
        if (isConcurrent(ManagementFactory.getRuntimeMXBean().getInputArguments())) {
            start("G1 Old Gen", STEP_BYTES);
        }
    }

    /** Starts a keeper for a tool with the serial collector. Since Java 25, that collects the old generation only when the heap is full. */
    public static void startInTool() {
        start("Tenured Gen", TOOL_STEP_BYTES);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task ends with the process
    private static void start(final String generation, final long stepBytes) {
        final MemoryPoolMXBean old = ManagementFactory.getMemoryPoolMXBeans().stream().filter(pool -> generation.equals(pool.getName()))
            .findFirst().orElse(null);
        if (old != null) {
            Executors.newSingleThreadScheduledExecutor(task -> {
                final Thread thread = new Thread(task, "suanpan-heap");
                thread.setDaemon(true);
                return thread;
            }).scheduleWithFixedDelay(new HeapKeeper(() -> old.getUsage().getUsed(), stepBytes, System::gc)::look, 1, 1, TimeUnit.SECONDS);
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
        if (bytes - leastBytes >= stepBytes) {
            leastBytes = bytes;
            collection.run();
        }
    }
}
