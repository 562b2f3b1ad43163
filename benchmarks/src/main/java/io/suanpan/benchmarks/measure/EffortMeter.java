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
import java.util.concurrent.TimeUnit;

/**
 * Measures the resources that a period uses. No thread that is measured may start or end in that period. Used by one
 * thread.
 */
public final class EffortMeter {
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
    private record Totals(long atNs, long driversNs, long processNs, long busyNs,
        long stolenNs) {}

    /** Begins the measured period. */
    public void start() {
        start = read();
    }

    /**
     * Ends the measured period.
     *
     * @return figures by their names in a report. The cores of other programs and guests show how reliable the rest is
     */
    public Map<String, Object> stop() {
        final Totals end = read();
        final double wallNs = (double) (end.atNs - start.atNs);
        final long processNs = end.processNs - start.processNs;
        final long othersNs = Math.max(0, end.busyNs - start.busyNs - processNs) + end.stolenNs - start.stolenNs;

        final Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("cpu_cores", processNs / wallNs);
        figures.put("driver_cores", (end.driversNs - start.driversNs) / wallNs);
        figures.put("other_cores", end.busyNs < 0 || start.busyNs < 0 ? -1 : othersNs / wallNs);
        return figures;
    }

    private Totals read() {
        long driversNs = 0;
        for (final ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
            if (thread != null && thread.getThreadName().startsWith(Load.THREAD_PREFIX)) {
                driversNs += threads.getThreadCpuTime(thread.getThreadId());
            }
        }
        final long[] machine = machine();
        return new Totals(System.nanoTime(), driversNs, system.getProcessCpuTime(), machine[0], machine[1]);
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
