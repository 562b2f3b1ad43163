package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.measure.StageUse;
import io.suanpan.benchmarks.measure.ThreadTimes;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Counters of the stages of a node in another process, at one moment. The node times its fsyncs; Linux times its threads.
 *
 * @param atNs    time of the reading
 * @param cpuNs   CPU time of the threads of each stage. The ledger's thread also writes the journal
 * @param fsyncs  samples of the histogram of fsyncs, by the end of their names
 */
record NodeCounters(long atNs, Map<String, Long> cpuNs, Map<String, Double> fsyncs) {
    /** Names of the stages in the shares of a report. */
    private static final Map<String, String> STAGES = Map.of("ledger", "ledger", "port", "network", "collector", "collector");
    private static final Pattern FSYNC = Pattern.compile("(?m)^suanpan_journal_force_duration_seconds_(\\S+) (\\S+)");
    private static final Pattern BUCKET = Pattern.compile("bucket.le=\"([0-9][^\"]*)\".");

    /** Reads the counters; null = the node has ended, which the checks of the run report. */
    static NodeCounters read(final NodeProcess node) {
        final Map<String, Long> cpuNs = new TreeMap<>();
        final Map<String, Long> stages = new ThreadTimes(node.handle()).total();
        STAGES.forEach((stage, name) -> cpuNs.put(name, stages.getOrDefault(stage, 0L)));
        try {
            return new NodeCounters(System.nanoTime(), cpuNs, fsyncs(node.get("/metrics")));
        } catch (final IOException e) {
            return null;
        }
    }

    static Map<String, Double> fsyncs(final String metrics) {
        return FSYNC.matcher(metrics).results().collect(Collectors.toMap(line -> line.group(1), line -> Double.valueOf(line.group(2))));
    }

    /** Use of the stages since an earlier reading. The longest fsync is the highest bound of a bucket that it exceeded. */
    StageUse since(final NodeCounters before) {
        final double periodNs = (double) (atNs - before.atNs);
        final Map<String, Double> shares = new TreeMap<>(Map.of("disk", growth(before, "sum") * 1e9 / periodNs));
        cpuNs.forEach((stage, ns) -> shares.put(stage, Math.max(0, ns - before.cpuNs.getOrDefault(stage, 0L)) / periodNs));
        final double count = growth(before, "count");
        final double longest = fsyncs.keySet().stream().filter(name -> growth(before, name) < count).map(BUCKET::matcher)
            .filter(Matcher::matches).mapToDouble(bucket -> Double.parseDouble(bucket.group(1))).max().orElse(0);
        return new StageUse(shares, Map.of("disk", longest * 1e6), Math.round(count));
    }

    private double growth(final NodeCounters before, final String sample) {
        return fsyncs.getOrDefault(sample, 0.0) - before.fsyncs.getOrDefault(sample, 0.0);
    }
}
