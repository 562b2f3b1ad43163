package io.suanpan.benchmarks.measure;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import io.suanpan.benchmarks.load.Load;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Measures the resources that a period uses. No thread that is measured may start or end in that period. Used by one
 * thread.
 */
public final class EffortMeter {
    private static final String RING_PREFIX = "suanpan-";
    private static final Path STAT = Path.of("/proc/stat");
    /** Unit of CPU times in Linux: a hundredth of a second. */
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int IDLE = 4;
    private static final int IO_WAIT = 5;
    private static final int STEAL = 8;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private Totals start = read();

    /** Totals since the start of the threads, the process and the machine. Times are CPU times; -1 = the system does not tell. */
    private record Totals(long atNs, Map<String, Long> ringNs, long ringAllocated, long driversNs, long processNs, long busyNs,
        long stolenNs) {}

    /** Begins the measured period. */
    public void start() {
        start = read();
    }

    /**
     * Ends the measured period.
     *
     * @param commands number of commands that were answered in it
     * @return figures by their names in a report. The cores of other programs and guests show how reliable the rest is
     */
    public Map<String, Object> stop(final long commands) {
        final Totals end = read();
        final double wallNs = (double) (end.atNs - start.atNs);
        final Map<String, Double> threadCores = new TreeMap<>();
        end.ringNs.forEach((name, ns) -> threadCores.put(name, (ns - start.ringNs.getOrDefault(name, 0L)) / wallNs));
        final double ringCores = threadCores.values().stream().mapToDouble(Double::doubleValue).sum();
        final long processNs = end.processNs - start.processNs;
        final long othersNs = Math.max(0, end.busyNs - start.busyNs - processNs) + end.stolenNs - start.stolenNs;

        final Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("cpu_cores", processNs / wallNs);
        figures.put("ring_cores", ringCores);
        figures.put("thread_cores", threadCores);
        figures.put("driver_cores", (end.driversNs - start.driversNs) / wallNs);
        figures.put("other_cores", end.busyNs < 0 || start.busyNs < 0 ? -1 : othersNs / wallNs);
        figures.put("ring_cpu_ns_per_command", commands == 0 ? 0 : ringCores * wallNs / commands);
        figures.put("ring_bytes_allocated_per_command", commands == 0 ? 0 : (double) (end.ringAllocated - start.ringAllocated) / commands);
        return figures;
    }

    private Totals read() {
        final Map<String, Long> ringNs = new TreeMap<>();
        long ringAllocated = 0;
        long driversNs = 0;
        for (final ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
            if (thread != null && thread.getThreadName().startsWith(RING_PREFIX)) {
                ringNs.merge(thread.getThreadName().substring(RING_PREFIX.length()), threads.getThreadCpuTime(thread.getThreadId()),
                    Long::sum);
                ringAllocated += threads.getThreadAllocatedBytes(thread.getThreadId());
            } else if (thread != null && thread.getThreadName().startsWith(Load.THREAD_PREFIX)) {
                driversNs += threads.getThreadCpuTime(thread.getThreadId());
            }
        }
        final long[] machine = machine();
        return new Totals(System.nanoTime(), ringNs, ringAllocated, driversNs, system.getProcessCpuTime(), machine[0], machine[1]);
    }

    /** Busy and stolen nanoseconds of all cores, or -1. */
    private static long[] machine() {
        try (var lines = Files.lines(STAT)) {
            final String[] words = lines.findFirst().orElseThrow().split(" +", -1);
            long busy = 0;
            for (int i = 1; i < STEAL; i++) {
                busy += i == IDLE || i == IO_WAIT ? 0 : Long.parseLong(words[i]);
            }
            return new long[] {busy * TICK_NS, Long.parseLong(words[STEAL]) * TICK_NS};
        } catch (final IOException e) {
            return new long[] {-1, -1};
        }
    }
}
