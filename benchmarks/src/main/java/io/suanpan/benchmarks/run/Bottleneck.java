package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.Unit;
import java.util.Collections;
import java.util.Map;

/** Names the part that gave way in a period, with the figure that shows it. Stateless. */
final class Bottleneck {
    /** Share of the time from which on a thread or a machine counts as fully used. */
    private static final double FULL = 0.8;
    /** Pauses must take about this share of the time to change the 99th percentile. */
    private static final double TAIL = 0.01;

    private Bottleneck() {}

    static String of(final Report period, final double limitUs) {
        final Map<String, Double> shares = period.numbers("stage_share");
        final boolean isOverloaded = period.number("offered") == 0 || period.number("p50_us") > limitUs;
        final double pauseUs = period.number("gc_max_pause_ms") * 1e3;
        if (!isOverloaded && pauseUs > limitUs && period.number("gc_pause_ms") / 1e3 >= TAIL * period.number("seconds")) {
            return "collector of the load generator: pauses of up to "
                + Unit.MICROSECONDS.text(pauseUs);
        }
        if (shares.isEmpty()) {
            return "network or node: the stages of a cluster or another database are not visible; this machine used "
                + Unit.CORES.text(period.number("cpu_cores") + Math.max(0, period.number("other_cores")));
        }
        final Map.Entry<String, Double> slowest = largest(period.numbers("stage_longest_us"));
        if (!isOverloaded && slowest.getValue() > limitUs / 2) {
            return slowest.getKey() + ": it took up to " + Unit.MICROSECONDS.text(slowest.getValue()) + " for one journal entry";
        }
        if (shares.values().stream().mapToDouble(Double::doubleValue).sum() >= FULL) {
            return largest(shares).getKey() + ": it took " + Math.round(100 * largest(shares).getValue()) + " % of the time";
        }
        return period.number("overloads") > 0 ? "ring: it was full " + Unit.NONE.text(period.number("overloads")) + " times"
            : "load generator or machine: no stage was slow or fully used";
    }

    private static Map.Entry<String, Double> largest(final Map<String, Double> values) {
        return Collections.max(values.entrySet(), Map.Entry.comparingByValue());
    }
}
