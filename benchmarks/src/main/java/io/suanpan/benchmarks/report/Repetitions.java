package io.suanpan.benchmarks.report;

import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

/**
 * Combines the repetitions of a run. Each figure is the median of its values, and its interval goes from the lowest to
 * the highest. With n repetitions this interval misses the true median with a probability of 2 / 2^n: 6 % for five.
 */
public final class Repetitions {
    /** Member with all values of each figure. */
    static final String VALUES = "repetitions";

    private static final String SHARE = "share_of_uuidv7";

    private Repetitions() {}

    /** Returns one report. If a repetition failed, it is that one: no median may hide a failure. */
    public static Report combine(final List<Report> runs) {
        final Report worst = Collections.min(runs, Comparator.comparing(Report::isValid).thenComparing(Report::isGood));
        if (runs.size() == 1 || !worst.isGood()) {
            return worst;
        }
        final Comparator<Report> byLatency = Comparator.comparingDouble(run -> run.number("p99_us"));
        final Comparator<Report> order = byLatency.thenComparingDouble(run -> run.number(SHARE)); // turns have no latency
        final Report middle = runs.stream().sorted(order).toList().get(runs.size() / 2);
        final Report all = Report.of(middle.name(), middle.members());
        all.hlogs().putAll(middle.hlogs());
        final Map<String, List<Double>> values = new LinkedHashMap<>();
        middle.members().forEach((figure, value) -> {
            final boolean isMeasured = figure.equals(SHARE) || figure.equals(RateLog.SHARE) || Unit.of(figure).direction() != 0;
            if (value instanceof Number && isMeasured && !Report.CONDITIONS.contains(figure)) {
                final List<Double> sorted = runs.stream().filter(run -> run.members().containsKey(figure))
                    .map(run -> run.number(figure)).sorted().toList();
                values.put(figure, sorted);
                all.put(figure, median(sorted));
            }
        });
        all.put(VALUES, values);
        if (all.members().containsKey(Report.COMPILER_SHARE)) {
            all.compiled(runs.stream().mapToDouble(run -> run.number(Report.COMPILER_SHARE)).max().orElseThrow());
        }
        if (all.members().containsKey(Gains.GAINS)) {
            Gains.combine(runs, all);
        }
        final String intervals = values.containsKey("tps") && values.containsKey("p99_us")
            ? " They reached " + interval(all, "tps") + ", with p99 " + interval(all, "p99_us") + "."
            : values.containsKey(SHARE) ? " Their shares were " + interval(all, SHARE) + "." : "";
        return all.put("remarks", List.of("Medians of " + runs.size() + " runs." + intervals));
    }

    static double median(final List<Double> sorted) {
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    /** All values of a figure: one, if the run was not repeated. */
    static DoubleStream values(final Report run, final String figure) {
        final List<?> values = run.part(VALUES).list(figure);
        return values.isEmpty() ? DoubleStream.of(run.number(figure))
            : values.stream().mapToDouble(value -> ((Number) value).doubleValue());
    }

    /** Interval of a figure; empty if the run was not repeated. */
    static String interval(final Report run, final String figure) {
        final DoubleSummaryStatistics all = values(run, figure).summaryStatistics();
        return all.getCount() == 1 ? "" : Unit.of(figure).text(all.getMin()) + " to " + Unit.of(figure).text(all.getMax());
    }
}
