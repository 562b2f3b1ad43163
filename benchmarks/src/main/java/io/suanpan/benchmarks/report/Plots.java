package io.suanpan.benchmarks.report;

import java.io.ByteArrayInputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;

/** Plots of reports, as SVG by file name. A plot whose data a report does not have is left out. Stateless. */
final class Plots {
    /** Logs of a run that its plot of percentiles shows, with their titles. */
    static final Map<String, String> LOGS = logs();

    /** File with the plot of {@link #orders}. */
    static final String ORDERS = "orders.svg";

    private static final List<String> NINES = List.of("0", "90", "99", "99.9", "99.99", "99.999");
    private static final int POINTS_A_NINE = 16;
    private static final int MOST_INTERVALS = 300;

    private Plots() {}

    private static Map<String, String> logs() {
        final Map<String, String> logs = new LinkedHashMap<>();
        logs.put("latency", "answers");
        logs.put("force", "fsyncs of the bare disk");
        logs.put("hiccup", "pauses of the idle machine");
        logs.put("empty-pipeline", "empty pipeline");
        return logs;
    }

    /** Plots one run. An invalid run has no plots, because its figures do not count. */
    static Map<String, String> of(final Report run) {
        final Map<String, String> plots = new LinkedHashMap<>();
        if (run.isValid()) {
            plots.put("load", run.isSearch() ? load(run) : "");
            plots.put("rate", RateLog.plot(run));
            plots.put("costs", CallCosts.plot(run));
            plots.put("percentiles", percentiles(run));
            plots.put("time", overTime(intervals(run, "latency")));
            plots.put("memory", new Chart("Memory of the server").add("heap and native memory", run.parts(Report.MEMORY_LOG).stream()
                .map(point -> new Chart.Point(point.number("orders"), point.number("bytes") / 1e6)))
                .lines("orders", Plots::count, megabytes -> plain(megabytes / 1e3) + " GB"));
            plots.put("stages", new Chart("Use of each stage").bars(run.numbers("stage_share"), 1,
                share -> Math.round(100 * share) + " % of the time"));
        }
        plots.values().removeIf(String::isEmpty);
        return plots;
    }

    /** Plots the rates of an {@link OrderSummary}; empty for other reports. */
    static String orders(final Report summary) {
        final Map<String, Double> rates = summary.numbers(OrderSummary.RATES);
        return rates.isEmpty() ? "" : new Chart("Orders a second").bars(rates, Collections.max(rates.values()), Unit.NONE::text);
    }

    /** Compares the throughput of several runs. */
    static String throughput(final List<Report> runs) {
        final Map<String, Double> rates = new LinkedHashMap<>();
        runs.stream().filter(run -> run.isValid() && run.number("tps") > 0).forEach(run -> rates.put(run.name(), run.number("tps")));
        return rates.size() < 2 ? "" : new Chart("Commands a second").bars(rates, Collections.max(rates.values()), Unit.NONE::text);
    }

    private static String load(final Report search) {
        final List<RateStep> steps = RateStep.all(search);
        final Chart chart = new Chart("Load and latency")
            .add("p99", steps.stream().map(step -> new Chart.Point(step.rate(), step.p99Us())))
            .add("limit", Stream.of(0.0, search.number("ceiling_per_s")).map(rate -> new Chart.Point(rate, search.number("limit_us"))))
            .add("p50", steps.stream().map(step -> new Chart.Point(step.rate(), step.p50Us())));
        final double found = search.number("found_per_s");
        if (found > 0) {
            chart.mark("knee: " + Unit.RATE.text(found), new Chart.Point(found, search.number("p99_us")));
        }
        return chart.lines("commands offered a second", Plots::count, Plots::time);
    }

    private static String percentiles(final Report run) {
        final Chart chart = new Chart("Latency by percentile");
        LOGS.forEach((log, title) -> {
            final Histogram all = new Histogram(3);
            intervals(run, log).forEach(all::add);
            final double known = Math.min(NINES.size() - 1, Math.log10((double) all.getTotalCount()));
            chart.add(title, DoubleStream.iterate(1.0 / POINTS_A_NINE, nines -> nines <= known, nines -> nines + 1.0 / POINTS_A_NINE)
                .mapToObj(nines -> new Chart.Point(nines, all.getValueAtPercentile(100 - 100 / Math.pow(10, nines)) / 1e3)));
        });
        return chart.lines("percentile", nines -> NINES.get((int) nines), Plots::time);
    }

    private static String overTime(final List<Histogram> intervals) {
        final Chart chart = new Chart("Latency over time");
        for (final int percentile : List.of(99, 100, 50)) {
            chart.add(percentile == 100 ? "slowest" : "p" + percentile, intervals.stream().map(interval -> new Chart.Point(
                (interval.getEndTimeStamp() - intervals.get(0).getStartTimeStamp()) / 1e3,
                interval.getValueAtPercentile(percentile) / 1e3)));
        }
        return intervals.size() < 2 ? "" : chart.lines("seconds", Unit.NONE::text, Plots::time);
    }

    /** Reads a log. Merges neighbours in a long one, and the last interval, which has only the answers after the end. */
    private static List<Histogram> intervals(final Report run, final String log) {
        final String text = run.hlogs().getOrDefault(log, "");
        final long count = text.lines().filter(line -> line.contains(",HIST")).count();
        final List<Histogram> intervals = new ArrayList<>();
        try (HistogramLogReader reader = new HistogramLogReader(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))) {
            for (int i = 0; i < count && reader.nextIntervalHistogram() instanceof Histogram interval; i++) {
                if (i == 0 || (i % (count / MOST_INTERVALS + 1) == 0 && i < count - 1)) {
                    intervals.add(interval);
                } else {
                    intervals.get(intervals.size() - 1).add(interval);
                }
            }
        }
        return intervals;
    }

    /** Writes a number on an axis. */
    static String count(final double value) {
        return value >= 1e6 ? plain(value / 1e6) + " M" : value >= 1e3 ? plain(value / 1e3) + " k" : plain(value);
    }

    /** Writes a time on an axis. */
    static String time(final double micros) {
        return micros >= 1e6 ? plain(micros / 1e6) + " s" : micros >= 1e3 ? plain(micros / 1e3) + " ms" : plain(micros) + " µs";
    }

    private static String plain(final double value) {
        return BigDecimal.valueOf(Unit.round(value)).stripTrailingZeros().toPlainString();
    }
}
