package io.suanpan.benchmarks.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Arithmetic, text and plot of a run's rate over time. Places in the run are percentages of its calls. Between two readings, times are
 * interpolated. For one use, by one thread.
 */
public final class RateLog {
    /** Member with the calls, the seconds since the start and the rate, for each hundredth of the calls. */
    static final String LOG = "rate_log";
    /** Member with the rate of the second half, as a share of the early rate. */
    static final String SHARE = "late_share";
    /** Member with the longest wait for an answer after the warm-up. */
    static final String LONGEST = "longest_wait_ms";

    private static final int END = 100;
    /** The warm-up is all before it. */
    private static final Window EARLY = new Window("early", 5, 20);
    private static final Window LATE = new Window("late", 50, END);
    private static final int PERCENT_A_BAR = 5;
    private static final int LONGEST_BAR = 60;
    private static final String ROW = "  %-22s%20s%20s%n";

    private final List<Reading> readings = new ArrayList<>();
    private long calls;

    private record Reading(long calls, long waitNs, Map<String, Long> totals) {}

    private record Window(String name, int from, int to) {
        String rate(final Report run) {
            return name + '_' + unit(run) + "s_per_s";
        }

        String stages(final Report run) {
            return name + "_stage_ns_per_" + unit(run);
        }

        String title(final Report run) {
            return Plots.count(count(run) * from / END) + " to " + Plots.count(count(run) * to / END);
        }
    }

    /**
     * Adds a reading. The first is that of the start.
     *
     * @param answered calls that were answered so far
     * @param waitNs   longest wait of the answers since the last reading
     * @param totals   nanoseconds so far: the clock as {@link Gains#RATE}, and the CPU time of each stage
     */
    public void add(final long answered, final long waitNs, final Map<String, Long> totals) {
        readings.add(new Reading(answered, waitNs, totals));
        calls = answered;
    }

    /** Adds the rate over time to a report. */
    public void addRates(final Report report) {
        if (calls > 0) {
            report.put(LOG, IntStream.rangeClosed(1, END).mapToObj(to -> new TreeMap<>(
                Map.of("calls", calls * to / END, "seconds", ns(Gains.RATE, 0, to) / 1e9, "calls_per_s", rate(to - 1, to)))).toList());
        }
    }

    /** Checks that a number of calls were answered. Adds the rate over time to a report, and compares an early window with a late one. */
    public void addWindows(final Report report, final long expected) {
        report.check("all calls answered", calls == expected, calls + " of " + expected);
        if (calls != expected) {
            return;
        }
        for (final Window window : List.of(EARLY, LATE)) {
            report.put(window.rate(report), rate(window.from, window.to)).put(window.stages(report), stages(window.from, window.to));
        }
        final double nodeNs = ns(Gains.ALL, EARLY.from, END) - ns("client", EARLY.from, END);
        final long longestNs = readings.stream().filter(reading -> percent(reading) > EARLY.from).mapToLong(Reading::waitNs).max()
            .orElse(0);
        addRates(report.put(SHARE, rate(LATE.from, LATE.to) / rate(EARLY.from, EARLY.to)).put(LONGEST, longestNs / 1e6)
            .put("warmup_seconds", ns(Gains.RATE, 0, EARLY.from) / 1e9)
            .compiled(ns("compiler", EARLY.from, END) / Math.max(nodeNs, ns(Gains.RATE, EARLY.from, END))));
    }

    /** Returns true if {@link #text} shows a member. */
    static boolean shows(final String member) {
        return List.of(LOG, SHARE, LONGEST).contains(member) || member.matches("(early|late)_.*");
    }

    static String headline(final Report run) {
        return String.format(Locale.ROOT, "%s %ss at %s; the second half has %.1f %% of the rate of %2$ss %s; longest wait %s",
            Unit.NONE.text(count(run)), unit(run), Unit.RATE.text(run.number("commands_per_s")), END * run.number(SHARE), EARLY.title(run),
            Unit.MILLISECONDS.text(run.number(LONGEST)));
    }

    /** Bars of the rate, and a table of both windows if the run has them; empty for a report without a log. */
    static String text(final Report run) {
        if (run.list(LOG).isEmpty()) {
            return "";
        }
        final Map<Integer, Double> bars = new LinkedHashMap<>();
        for (int to = PERCENT_A_BAR; to <= END; to += PERCENT_A_BAR) {
            bars.put(to, count(run) * PERCENT_A_BAR / END / (seconds(run, to) - seconds(run, to - PERCENT_A_BAR)));
        }
        final double most = bars.values().stream().reduce(0.0, Math::max);
        final StringBuilder text = new StringBuilder(String.format(Locale.ROOT, "  %12s%10s%12s%n", "up to " + unit(run), "at", "rate"));
        bars.forEach((to, rate) -> text.append(String.format(Locale.ROOT, "  %12s%10s%12s  %s%n",
            Plots.count(count(run) * to / END), Unit.SECONDS.text(seconds(run, to)), Unit.RATE.text(rate),
            "#".repeat((int) Math.round(LONGEST_BAR * rate / most)))));
        if (!run.members().containsKey(SHARE)) {
            return text.append('\n').toString();
        }
        text.append('\n').append(String.format(Locale.ROOT, ROW, unit(run) + 's', EARLY.title(run), LATE.title(run))).append(
            String.format(Locale.ROOT, ROW, "rate", Unit.RATE.text(run.number(EARLY.rate(run))),
                Unit.RATE.text(run.number(LATE.rate(run)))));
        run.numbers(LATE.stages(run)).forEach((stage, ns) -> text.append(String.format(Locale.ROOT, ROW, stage,
            Unit.NANOSECONDS.text(run.part(EARLY.stages(run)).number(stage)), Unit.NANOSECONDS.text(ns))));
        return text.append('\n').toString();
    }

    /** Plot of the rate, with the mean of each window; empty for a report of another kind. */
    static String plot(final Report run) {
        if (run.list(LOG).isEmpty()) {
            return "";
        }
        final Chart chart = new Chart("Rate over time").linear().add("each 1 % of the " + unit(run) + 's',
            run.parts(LOG).stream().map(point -> new Chart.Point(point.number("seconds"), point.number(unit(run) + "s_per_s"))));
        for (final Window window : List.of(EARLY, LATE)) {
            chart.add(unit(run) + "s " + window.title(run),
                Stream.of(window.from, window.to).map(percent -> new Chart.Point(seconds(run, percent), run.number(window.rate(run)))));
        }
        return chart.lines("seconds", Unit.NONE::text, Plots::count);
    }

    /** Published reports without a mix count orders. */
    private static String unit(final Report run) {
        return run.members().containsKey(Report.MIX) ? "call" : "order";
    }

    private static double count(final Report run) {
        return run.parts(LOG).getLast().number(unit(run) + 's');
    }

    private double percent(final Reading reading) {
        return (double) END * reading.calls / calls;
    }

    private static double seconds(final Report run, final int percent) {
        return percent == 0 ? 0 : run.parts(LOG).get(percent - 1).number("seconds");
    }

    private double rate(final int from, final int to) {
        return 1e9 * calls * (to - from) / END / ns(Gains.RATE, from, to);
    }

    /** CPU time of each stage for one call; the sum of all comes last. */
    private Map<String, Long> stages(final int from, final int to) {
        final Map<String, Long> stages = new LinkedHashMap<>();
        Stream.concat(readings.get(readings.size() - 1).totals.keySet().stream().sorted()
            .filter(name -> !name.equals(Gains.RATE) && !name.equals(Gains.ALL)), Stream.of(Gains.ALL))
            .forEach(name -> stages.put(name, Math.round(ns(name, from, to) * END / (to - from) / calls)));
        return stages;
    }

    private double ns(final String name, final int from, final int to) {
        return total(name, to) - total(name, from);
    }

    /** A total at the time when the run first reached a place. */
    private double total(final String name, final int percent) {
        int next = 0;
        while (percent(readings.get(next)) < percent) {
            next++;
        }
        final Reading after = readings.get(next);
        final long afterNs = after.totals.getOrDefault(name, 0L);
        if (next == 0) {
            return afterNs;
        }
        final Reading before = readings.get(next - 1);
        return afterNs - (afterNs - before.totals.getOrDefault(name, 0L)) * (percent(after) - percent) / (percent(after) - percent(before));
    }
}
