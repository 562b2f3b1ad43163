package io.suanpan.benchmarks.report;

import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.Mix;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Arithmetic, text and plot of the cost of each kind of call. For one use, by one thread. */
public final class CallCosts {
    /** Member with the figures of each kind, by its name. */
    static final String COSTS = "call_costs";

    private static final String RATE = "calls_per_s";
    private static final String STAGES = "stage_ns_per_call";
    private static final String ROW = "  %-14s%8s%14s%12s%12s%12s%n";

    private final Map<CallKind, List<Turn>> turns = new EnumMap<>(CallKind.class);

    private record Turn(int calls, long elapsedNs, Map<String, Long> stageNs) {}

    /** Adds a turn in which only calls of one kind were sent, with the CPU time of each stage. */
    public void add(final CallKind kind, final int calls, final long elapsedNs, final Map<String, Long> stageNs) {
        turns.computeIfAbsent(kind, key -> new ArrayList<>()).add(new Turn(calls, elapsedNs, stageNs));
    }

    /** Adds the medians of each kind to a report. */
    public void addTo(final Report report) {
        final Map<String, Object> costs = new LinkedHashMap<>();
        turns.forEach((kind, own) -> {
            final Map<String, Double> stages = new TreeMap<>();
            own.getLast().stageNs.keySet()
                .forEach(
                    stage -> stages.put(stage, Math.rint(median(own, turn -> (double) turn.stageNs.getOrDefault(stage, 0L) / turn.calls))));
            costs.put(kind.text(),
                new TreeMap<>(Map.of("turns", own.size(), RATE, median(own, turn -> 1e9 * turn.calls / turn.elapsedNs), STAGES, stages)));
        });
        report.put(COSTS, costs);
    }

    /** Nanoseconds of each stage for one call of a kind; empty = the run has not measured them. */
    public static Map<String, Double> stages(final Report run, final CallKind kind) {
        return run.part(COSTS).part(kind.text()).numbers(STAGES);
    }

    /** Table of all kinds; empty for a report without costs. */
    static String text(final Report run) {
        final StringBuilder rows = new StringBuilder();
        totals(run).forEach((kind, ns) -> {
            final Report cost = run.part(COSTS).part(kind);
            final double share = Mix.parse(run.text(Report.MIX)).share(each -> each.text().equals(kind));
            rows.append(
                String.format(Locale.ROOT, ROW, kind, Unit.NONE.text(Unit.round(100 * share)) + " %", Unit.RATE.text(cost.number(RATE)),
                    time(ns), time(cost.part(STAGES).number("ledger")), time(cost.part(STAGES).number("history"))));
        });
        return rows.isEmpty() ? ""
            : String.format(Locale.ROOT, ROW, "call", "share", "rate alone", "CPU time", "ledger", "history") + rows + '\n';
    }

    /** Plot of the CPU times; empty for a report without costs. */
    static String plot(final Report run) {
        final Map<String, Double> totals = totals(run);
        return new Chart("CPU time of the node for a call").bars(totals, totals.values().stream().reduce(0.0, Math::max), CallCosts::time);
    }

    private static Map<String, Double> totals(final Report run) {
        final Map<String, Double> totals = new LinkedHashMap<>();
        run.part(COSTS).members().keySet()
            .forEach(kind -> totals.put(kind, run.part(COSTS).part(kind).numbers(STAGES).values().stream().reduce(0.0, Double::sum)));
        return totals;
    }

    private static double median(final List<Turn> turns, final Function<Turn, Double> figure) {
        return Repetitions.median(turns.stream().map(figure).sorted().toList());
    }

    private static String time(final double ns) {
        return Unit.MICROSECONDS.text(ns / 1e3);
    }
}
