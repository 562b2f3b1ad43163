package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.measure.ThreadTimes;
import io.suanpan.benchmarks.report.Gains;
import io.suanpan.benchmarks.report.RateLog;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the clock and the CPU times beside a load, for a {@link RateLog}. In a cluster, the stages are the leader's. One thread. */
final class Timeline {
    private final OrderTarget target;
    private final RateLog log;
    private final List<ThreadTimes.Sum> leader;

    Timeline(final OrderTarget target, final RateLog log) {
        this.target = target;
        this.log = log;
        this.leader = target.servers().stream().limit(1).map(ThreadTimes.Sum::new).toList();
    }

    /** Adds a reading, with the calls answered so far and the longest wait since the last reading. */
    void read(final long calls, final long longestNs) {
        final long nowNs = System.nanoTime();
        final Map<String, Long> totals = new TreeMap<>();
        leader.forEach(stages -> totals.putAll(stages.read()));
        final long clientNs = ThreadTimes.cpuNs(ProcessHandle.current());
        totals.putAll(Map.of(Gains.RATE, nowNs, "client", clientNs, Gains.ALL, clientNs + target.serverCpuNs()));
        log.add(calls, longestNs, totals);
    }
}
