package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.measure.ThreadTimes;
import io.suanpan.benchmarks.report.Gains;
import io.suanpan.benchmarks.report.RateLog;
import java.util.Map;

/** Reads the clock and the CPU times beside a load, for a {@link RateLog}. In a cluster, the stages are the leader's. One thread. */
final class Timeline {
    private final OrderTarget target;
    private final RateLog log;
    private final ThreadTimes.Sum stages;

    Timeline(final OrderTarget target, final RateLog log) {
        this.target = target;
        this.log = log;
        this.stages = new ThreadTimes.Sum(target.servers().get(0));
    }

    /** Adds a reading, with the orders answered so far and the longest wait since the last reading. Returns the share that is done. */
    double read(final long orders, final long longestNs) {
        final long nowNs = System.nanoTime();
        final Map<String, Long> totals = stages.read();
        final long clientNs = ThreadTimes.cpuNs(ProcessHandle.current());
        totals.putAll(Map.of(Gains.RATE, nowNs, "client", clientNs, Gains.ALL, clientNs + target.serverCpuNs()));
        return log.add(orders, longestNs, totals);
    }
}
