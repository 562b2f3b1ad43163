package io.suanpan.benchmarks.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Summary of the suite of orders: the rate of each system, and ratios between runs. It leaves out runs that failed. For one use. */
public final class OrderSummary {
    /** Scenario in the summary's report. */
    static final String SCENARIO = "order-summary";
    /** Member with the rate of each system. */
    public static final String RATES = "rates";
    /** Scenario of a run in which the systems take turns. It has their rates too. */
    public static final String BESIDE = "beside";

    private static final String ORDERS = "orders_per_s";
    /** Factors by which two runs of the same program can differ. */
    private static final double RATE_NOISE = 1.3;
    private static final double P99_NOISE = 2;

    private final Map<String, Report> runs;
    private final Map<String, Double> rates = new LinkedHashMap<>();
    private final Map<String, Double> ratios = new LinkedHashMap<>();
    private final List<Map<String, String>> lines = new ArrayList<>();

    private OrderSummary(final List<Report> all) {
        runs = all.stream().filter(Report::isGood).collect(Collectors.toMap(Report::name, run -> run));
    }

    /** Summarises runs by their names in the suite. */
    public static Report of(final List<Report> runs) {
        return new OrderSummary(runs).report(new Curves(runs));
    }

    /** Headline with the rates of some systems. */
    public static String answer(final Map<String, Double> rates) {
        return rates.entrySet().stream().map(rate -> rate.getKey() + " " + Unit.NONE.text(rate.getValue()))
            .collect(Collectors.joining(", ", "Orders a second: ", ""));
    }

    private Report report(final Curves curves) {
        rate("standalone", "standalone");
        rate("embedded", "embedded");
        rate("cluster", "cluster");
        rate("Redis", "redis");
        rate("PostgreSQL", "postgresql");
        compare("batches", "standalone", faster("redis", "postgresql"));
        compare("64 threads", "standalone-64-threads", faster("redis-64-threads", "postgresql-64-threads"));
        compare("10x accounts", "standalone-10x-accounts", "standalone");
        compare("cluster", "cluster", "standalone");
        compare("cluster on disk", "cluster", "cluster-unforced");
        ratio("p99 at half rate", figure("cluster", "half_p99_us"), figure("cluster", "echo_p99_us"), Unit.MICROSECONDS,
            "p99 of cluster at half of its highest rate / p99 of an Aeron Cluster that only echoes");
        final Report summary = Report.of("summary", new Report(SCENARIO).members());
        final String answer = rates.isEmpty() ? runs.size() + " runs passed their checks" : answer(rates);
        return summary.put("answer", answer).put(RATES, rates).put("ratios", ratios)
            .put("sections",
                Stream.concat(Stream.of(new TreeMap<>(Map.of("title", "Ratios", "lines", lines))), curves.sections()).toList());
    }

    private void rate(final String title, final String run) {
        if (figure(run, ORDERS) > 0) {
            rates.put(title, figure(run, ORDERS));
        }
    }

    /** Names the faster of two runs; none if one is missing, because it may be the faster one. */
    private String faster(final String one, final String other) {
        return !runs.containsKey(one) || !runs.containsKey(other) ? "" : figure(one, ORDERS) > figure(other, ORDERS) ? one : other;
    }

    private void compare(final String name, final String run, final String base) {
        ratio(name, figure(run, ORDERS), figure(base, ORDERS), Unit.RATE, "Orders of " + run + " / of " + base);
    }

    private void ratio(final String name, final double value, final double base, final Unit unit, final String formula) {
        if (value > 0 && base > 0) {
            ratios.put(name.replace(' ', '_'), value / base);
            final boolean isNoise = Math.max(value / base, base / value) <= (unit == Unit.RATE ? RATE_NOISE : P99_NOISE);
            line(name, isNoise ? "within noise" : Unit.NONE.text(value / base) + " ×",
                formula + ": " + unit.text(value) + " against " + unit.text(base));
        }
    }

    private void line(final String name, final String value, final String formula) {
        lines.add(new TreeMap<>(Map.of("name", name, "value", value, "basis", "measured", "formula", formula)));
    }

    private double figure(final String run, final String figure) {
        return runs.containsKey(run) ? runs.get(run).number(figure) : 0;
    }
}
