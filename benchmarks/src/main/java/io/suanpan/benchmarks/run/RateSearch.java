package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.report.RateStep;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Search for the highest rate that holds a limit of latency. Short trials climb from a low rate to the highest
 * throughput; a pure bisection would follow a single pause of the machine to a wrong result. The best trial must then
 * hold the limit in full periods, or the search lowers the rate. For one use, by one thread.
 */
final class RateSearch {
    private static final double[] SHARES = {0.05, 0.1, 0.2, 0.35, 0.5, 0.65, 0.8, 0.95};
    private static final int BISECTIONS = 2;
    /** Shares of the best trial's rate that get full periods, until one holds the limit. */
    private static final double[] RETREATS = {1, 0.9, 0.75, 0.5, 0.25, 0.1};
    private static final double TRIALS_A_PERIOD = 12;
    private static final double LEAST_TRIAL_SECONDS = 2;

    private final SearchGoal goal;
    private final double seconds;
    private final Meter meter;
    private final List<RateStep> steps = new ArrayList<>();
    private final TreeMap<Double, Report> failures = new TreeMap<>();
    private Report last;

    /** Measures one period. */
    @FunctionalInterface
    interface Meter {
        /** Returns the figures at a rate of commands a second; 0 = as fast as possible. */
        Report measure(double rate, double seconds) throws InterruptedException;
    }

    RateSearch(final SearchGoal goal, final double seconds, final Meter meter) {
        this.goal = goal;
        this.seconds = seconds;
        this.meter = meter;
    }

    /**
     * Searches, and adds the result and the figures of the last period to a report.
     *
     * @param wanted a rate that gets a full period too, if the system can reach it; 0 = none
     */
    void run(final double wanted, final Report report) throws InterruptedException {
        final Report flatOut = meter.measure(0, trialSeconds());
        final double ceiling = flatOut.number("commands_per_s");
        final double best = climb(ceiling);
        final boolean isWantedHeld = wanted > 0 && wanted < ceiling && attempt(wanted, true);
        final double found = confirm(isWantedHeld ? Math.max(best, wanted) : best);
        final Map.Entry<Double, Report> above = failures.higherEntry(found);
        report.putAll(last);
        report.put("limit_us", goal.p99Us()).put("times", goal.times()).put("found_per_s", found).put("ceiling_per_s", ceiling)
            .put("gave_way", Bottleneck.of(above == null ? flatOut : above.getValue(), goal.p99Us()))
            .put(RateStep.STEPS, steps.stream().map(RateStep::members).toList());
    }

    private double trialSeconds() {
        return Math.max(seconds / TRIALS_A_PERIOD, Math.min(seconds, LEAST_TRIAL_SECONDS));
    }

    private double climb(final double ceiling) throws InterruptedException {
        double best = 0;
        for (final double share : SHARES) {
            final double rate = round(share * ceiling);
            best = attempt(rate, false) ? rate : best;
        }
        for (int i = 0; i < BISECTIONS && failures.higherKey(best) != null; i++) {
            final double rate = round((best + failures.higherKey(best)) / 2);
            best = attempt(rate, false) ? rate : best;
        }
        return best > 0 ? best : failures.firstKey();
    }

    private double confirm(final double best) throws InterruptedException {
        for (final double share : RETREATS) {
            final double rate = round(share * best);
            int held = 0;
            while (held < goal.times() && attempt(rate, true)) {
                held++;
            }
            if (held == goal.times()) {
                return rate;
            }
        }
        return 0;
    }

    private boolean attempt(final double rate, final boolean isFull) throws InterruptedException {
        last = meter.measure(rate, isFull ? seconds : trialSeconds());
        final RateStep step = RateStep.of(last, isFull);
        steps.add(step);
        if (!step.holds(goal.p99Us())) {
            failures.put(rate, last);
        }
        return step.holds(goal.p99Us());
    }

    private static double round(final double rate) {
        return Math.max(1, Unit.round(rate));
    }
}
