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
 * Arithmetic, text and plot of a run that pays a number of orders without a break. Places in the run are percentages of that number.
 * Between two readings, times are interpolated. For one use, by one thread.
 */
public final class RateLog {
    /** Member with the orders, the seconds since the start and the rate, for each hundredth of the orders. */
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

    private final long orders;
    private final List<Reading> readings = new ArrayList<>();
    private long longestNs;

    private record Reading(double percent, Map<String, Long> totals) {}

    private record Window(String name, int from, int to) {
        String rate() {
            return name + "_orders_per_s";
        }

        String stages() {
            return name + '_' + Report.STAGES;
        }

        String title(final Report run) {
            return Plots.count(run.number("orders") * from / END) + " to " + Plots.count(run.number("orders") * to / END);
        }
    }

    /** Begins the log of a run with a number of orders. */
    public RateLog(final long orders) {
        this.orders = orders;
    }

    /**
     * Adds a reading. The first is that of the start.
     *
     * @param paid   orders that were answered so far
     * @param waitNs longest wait of the answers since the last reading
     * @param totals nanoseconds so far: the clock as {@link Gains#RATE}, and the CPU time of each stage
     * @return share of the orders that are paid, 0 to 1
     */
    public double add(final long paid, final long waitNs, final Map<String, Long> totals) {
        final Reading reading = new Reading((double) END * paid / orders, totals);
        readings.add(reading);
        if (reading.percent > EARLY.from) {
            longestNs = Math.max(longestNs, waitNs);
        }
        return reading.percent / END;
    }

    /** Adds the figures to a report, and checks that all orders were answered. */
    public void addTo(final Report report) {
        final double percent = readings.get(readings.size() - 1).percent;
        report.check("all orders answered", percent == END, Math.round(percent * orders / END) + " of " + orders);
        if (percent != END) {
            return;
        }
        for (final Window window : List.of(EARLY, LATE)) {
            report.put(window.rate(), rate(window.from, window.to)).put(window.stages(), stages(window.from, window.to));
        }
        final double nodeNs = ns(Gains.ALL, EARLY.from, END) - ns("client", EARLY.from, END);
        report.put(SHARE, report.number(LATE.rate()) / report.number(EARLY.rate())).put(LONGEST, longestNs / 1e6)
            .put("warmup_seconds", ns(Gains.RATE, 0, EARLY.from) / 1e9)
            .compiled(ns("compiler", EARLY.from, END) / Math.max(nodeNs, ns(Gains.RATE, EARLY.from, END)))
            .put(LOG, IntStream.rangeClosed(1, END).mapToObj(to -> new TreeMap<>(
                Map.of("orders", orders * to / END, "seconds", ns(Gains.RATE, 0, to) / 1e9, "orders_per_s", rate(to - 1, to)))).toList());
    }

    /** Returns true if {@link #text} shows a member. */
    static boolean shows(final String member) {
        return List.of(LOG, EARLY.rate(), LATE.rate(), EARLY.stages(), LATE.stages(), SHARE, LONGEST).contains(member);
    }

    static String headline(final Report run) {
        return String.format(Locale.ROOT, "%s orders at %s; the second half has %.1f %% of the rate of orders %s; longest wait %s",
            Unit.NONE.text(run.number("orders")), Unit.RATE.text(run.number("orders_per_s")), END * run.number(SHARE), EARLY.title(run),
            Unit.MILLISECONDS.text(run.number(LONGEST)));
    }

    /** Bars of the rate, and a table of both windows; empty for a report of another kind. */
    static String text(final Report run) {
        if (run.list(LOG).isEmpty()) {
            return "";
        }
        final Map<Integer, Double> bars = new LinkedHashMap<>();
        for (int to = PERCENT_A_BAR; to <= END; to += PERCENT_A_BAR) {
            bars.put(to, run.number("orders") * PERCENT_A_BAR / END / (seconds(run, to) - seconds(run, to - PERCENT_A_BAR)));
        }
        final double most = bars.values().stream().reduce(0.0, Math::max);
        final StringBuilder text = new StringBuilder(String.format(Locale.ROOT, "  %12s%10s%12s%n", "up to order", "at", "rate"));
        bars.forEach((to, rate) -> text.append(String.format(Locale.ROOT, "  %12s%10s%12s  %s%n",
            Plots.count(run.number("orders") * to / END), Unit.SECONDS.text(seconds(run, to)), Unit.RATE.text(rate),
            "#".repeat((int) Math.round(LONGEST_BAR * rate / most)))));
        text.append('\n').append(String.format(Locale.ROOT, ROW, "orders", EARLY.title(run), LATE.title(run))).append(
            String.format(Locale.ROOT, ROW, "rate", Unit.RATE.text(run.number(EARLY.rate())), Unit.RATE.text(run.number(LATE.rate()))));
        run.numbers(LATE.stages()).forEach((stage, ns) -> text.append(String.format(Locale.ROOT, ROW, stage,
            Unit.NANOSECONDS.text(run.part(EARLY.stages()).number(stage)), Unit.NANOSECONDS.text(ns))));
        return text.append('\n').toString();
    }

    /** Plot of the rate, with the mean of each window; empty for a report of another kind. */
    static String plot(final Report run) {
        if (run.list(LOG).isEmpty()) {
            return "";
        }
        final Chart chart = new Chart("Orders a second over time").linear().add("each 1 % of the orders",
            run.parts(LOG).stream().map(point -> new Chart.Point(point.number("seconds"), point.number("orders_per_s"))));
        for (final Window window : List.of(EARLY, LATE)) {
            chart.add("orders " + window.title(run),
                Stream.of(window.from, window.to).map(percent -> new Chart.Point(seconds(run, percent), run.number(window.rate()))));
        }
        return chart.lines("seconds", Unit.NONE::text, Plots::count);
    }

    private static double seconds(final Report run, final int percent) {
        return percent == 0 ? 0 : run.parts(LOG).get(percent - 1).number("seconds");
    }

    private double rate(final int from, final int to) {
        return 1e9 * orders * (to - from) / END / ns(Gains.RATE, from, to);
    }

    /** CPU time of each stage for one order; the sum of all comes last. */
    private Map<String, Long> stages(final int from, final int to) {
        final Map<String, Long> stages = new LinkedHashMap<>();
        Stream.concat(readings.get(readings.size() - 1).totals.keySet().stream().sorted()
            .filter(name -> !name.equals(Gains.RATE) && !name.equals(Gains.ALL)), Stream.of(Gains.ALL))
            .forEach(name -> stages.put(name, Math.round(ns(name, from, to) * END / (to - from) / orders)));
        return stages;
    }

    private double ns(final String name, final int from, final int to) {
        return total(name, to) - total(name, from);
    }

    /** A total at the time when the run first reached a place. */
    private double total(final String name, final int percent) {
        int next = 0;
        while (readings.get(next).percent < percent) {
            next++;
        }
        final Reading after = readings.get(next);
        final long afterNs = after.totals.getOrDefault(name, 0L);
        if (next == 0) {
            return afterNs;
        }
        final Reading before = readings.get(next - 1);
        return afterNs - (afterNs - before.totals.getOrDefault(name, 0L)) * (after.percent - percent) / (after.percent - before.percent);
    }
}
