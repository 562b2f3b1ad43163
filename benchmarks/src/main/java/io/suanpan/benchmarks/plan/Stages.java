package io.suanpan.benchmarks.plan;

import io.suanpan.benchmarks.report.Report;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * CPU time of each stage of one node, in nanoseconds for a transfer. Unlike its rate, it leaves out the time in which others had the cores.
 *
 * @param ns by stage; empty = the run has not measured them
 */
record Stages(Map<String, Double> ns) {
    /** Takes the times of a run; null = there is none. The compiler's work ends, so it does not count. */
    static Stages of(final Report run) {
        final Map<String, Double> ns = new TreeMap<>(run == null ? Map.of() : run.numbers(Report.STAGES));
        ns.remove("compiler");
        ns.values().removeIf(time -> time <= 0);
        ns.replaceAll((stage, time) -> time * run.number("orders_per_s") / Math.max(1, Calibration.calls(run)) / Calibration.legs(run));
        return new Stages(ns);
    }

    /** The times for the new orders of a wish, each with its share of all other calls. */
    Stages with(final Wish wish, final Prices prices) {
        final Map<String, Double> priced = new TreeMap<>(ns);
        priced.replaceAll((stage, time) -> time * prices.factor(wish, stage));
        return new Stages(priced);
    }

    /** The times of a leader that has this many times the followers. Fewer followers give no gain, because none was measured. */
    Stages withFollowers(final double times) {
        final Map<String, Double> more = new TreeMap<>(ns);
        more.computeIfPresent("replication", (stage, time) -> time * Math.max(1, times));
        return new Stages(more);
    }

    boolean areKnown() {
        return totalNs() > 0;
    }

    double totalNs() {
        return ns.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    String slowest() {
        return Collections.max(ns.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    /** Transfers a second if each stage has one core, and the slowest also waits some time for each. */
    double rate(final double waitNs) {
        return 1e9 / (ns.get(slowest()) + waitNs);
    }

    /** Lists the times for a payment with a number of legs. */
    String text(final int legs) {
        return ns.keySet().stream().map(stage -> stage + " " + Section.time(ns.get(stage) * legs / 1e3)).collect(Collectors.joining(", "));
    }
}
