package io.suanpan.benchmarks.tail;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** Names the cause of each call among the slowest 1 % of some turns. One thread. */
public final class Causes {
    /** The load has sent the call late, and no stage of the node has taken its core. */
    static final String LOAD = "load";
    /** No stage has worked more than usual: the call has waited for the disk, the scheduler or the host. */
    static final String WAITING = "waiting";
    private static final double PERCENTILE = 99;
    /** A stage is the cause if its extra time is at least this part of the call's. */
    private static final int PART = 3;

    private final Map<Turn, StageLog> turns = new LinkedHashMap<>();
    private final Histogram latencies = new Histogram(3);

    /** Runs a turn beside a log of a node's stages. */
    public void run(final Turn turn, final Lane lane, final ProcessHandle node) throws IOException, InterruptedException {
        try (StageLog log = new StageLog(node)) {
            turn.run(lane).addTo(latencies);
            turns.put(turn, log);
        }
    }

    /** Percent of the slow calls by their cause. */
    public Map<String, Long> shares() {
        final long slowNs = latencies.lowestEquivalentValue(latencies.getValueAtPercentile(PERCENTILE));
        final Map<String, Long> calls = new TreeMap<>();
        turns.forEach((turn, log) -> IntStream.range(0, turn.dueNs.length).filter(i -> turn.answeredNs[i] - turn.dueNs[i] >= slowNs)
            .forEach(i -> calls.merge(of(turn.answeredNs[i] - turn.dueNs[i], turn.sentNs[i] - turn.dueNs[i],
                log.excess(turn.dueNs[i], turn.answeredNs[i])), 1L, Long::sum)));
        final long all = calls.values().stream().mapToLong(Long::longValue).sum();
        calls.replaceAll((cause, count) -> Math.round(100.0 * count / all));
        return calls;
    }

    /** Cause of one call, from its time, the part of that before it was sent, and the extra CPU time of each stage meanwhile. */
    static String of(final long tookNs, final long lateNs, final Map<String, Long> excessNs) {
        return excessNs.entrySet().stream().max(Map.Entry.comparingByValue()).filter(most -> most.getValue() * PART >= tookNs)
            .map(Map.Entry::getKey).orElse(2 * lateNs > tookNs ? LOAD : WAITING);
    }
}
