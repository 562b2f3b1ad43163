package io.suanpan.benchmarks.report;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One period at a fixed rate: a point of the curve of load and latency.
 *
 * @param rate     commands a second that were offered
 * @param isMissed whether fewer were answered
 * @param p50Us    median latency
 * @param p99Us    latency of 99 % of the commands
 * @param seconds  duration
 * @param isFull   false = a short trial of a search
 */
public record RateStep(double rate, boolean isMissed, double p50Us, double p99Us, double seconds, boolean isFull) {
    /** Member of a search's report that lists its steps. */
    public static final String STEPS = "steps";

    /** Takes the figures of a period. In a short trial, the commands in flight at its end would look like a missed rate. */
    public static RateStep of(final Report period, final boolean isFull) {
        final boolean isMissed = isFull ? period.isRateMissed() : period.number("backlog") > 0;
        return new RateStep(period.number("offered"), isMissed, period.number("p50_us"), period.number("p99_us"),
            period.number("seconds"), isFull);
    }

    /** Reads the steps of a search. A run at a fixed rate has one step, and any other run has none. */
    public static List<RateStep> all(final Report run) {
        if (!run.isSearch()) {
            return run.number("offered") > 0 ? List.of(of(run, true)) : List.of();
        }
        return run.parts(STEPS).stream().map(step -> new RateStep(step.number("offered"), step.isTrue("missed"), step.number("p50_us"),
            step.number("p99_us"), step.number("seconds"), step.isTrue("full"))).toList();
    }

    /** Returns true if the rate was reached within a limit of latency. */
    public boolean holds(final double limitUs) {
        return !isMissed && p99Us <= limitUs;
    }

    /** The members of its JSON object. */
    public Map<String, Object> members() {
        return new TreeMap<>(Map.of("offered", rate, "missed", isMissed, "p50_us", p50Us, "p99_us", p99Us, "seconds", seconds,
            "full", isFull));
    }

    /** Rate, duration, p50, p99 and result, as texts. */
    List<String> cells(final double limitUs) {
        return List.of(Unit.RATE.text(rate), Unit.SECONDS.text(seconds), Unit.MICROSECONDS.text(p50Us), Unit.MICROSECONDS.text(p99Us),
            isMissed ? "rate missed" : holds(limitUs) ? "held" : "too slow");
    }
}
