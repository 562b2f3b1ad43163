package io.suanpan.benchmarks.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Latency against load, for each system that some runs have measured with {@code --rates}. It leaves out runs that failed. A run of
 * {@code --tail} counts only if it is the only run, because its lanes have the names of a suite's other runs. Immutable.
 */
final class Curves {
    /** File with the plot. */
    static final String FILE = "latency.svg";

    private static final Pattern LOAD = Pattern.compile("(([a-z]+_)??(callers|at|first_at)_(\\d+))_p50_us");
    private static final Map<String, String> TITLES = Map.of("redis", "Redis", "postgresql", "PostgreSQL", "standalone", "Suanpan over TCP",
        "embedded", "Suanpan embedded", "cluster", "Suanpan cluster");

    private final Map<String, List<Point>> systems = new LinkedHashMap<>();

    /** One load of a run. Its size is a rate, or a number of callers. */
    private record Point(Report run, String prefix, String kind, double size) {
        double figure(final String name) {
            return run.number(prefix + "_" + name);
        }

        boolean isPlotted() {
            return kind.equals("at");
        }

        Map<String, String> line() {
            final String name = kind.equals("callers") ? Unit.NONE.text(size) + (size == 1 ? " caller" : " callers")
                : Unit.RATE.text(size) + (isPlotted() ? "" : ", restarted");
            return new TreeMap<>(Map.of("name", name, "basis", "measured",
                "value", Stream.of("p50_us", "p99_us", "p999_us").map(each -> Plots.time(figure(each))).collect(Collectors.joining(" / ")),
                "formula", Unit.NONE.text(figure("orders_per_s")) + " new orders a second, files on " + run.text("files")));
        }
    }

    Curves(final List<Report> runs) {
        for (final Report run : runs.stream().filter(run -> run.isGood() && (runs.size() == 1 || !run.text("scenario").equals("tail")))
            .toList()) {
            run.members().keySet().stream().map(LOAD::matcher).filter(Matcher::matches).forEach(load -> {
                final String system = title(run, load.group(2) == null ? run.name() : load.group(2).replace("_", ""));
                systems.computeIfAbsent(system, name -> new ArrayList<>())
                    .add(new Point(run, load.group(1), load.group(3), Double.parseDouble(load.group(4))));
            });
        }
    }

    /** Names a run, or a lane of it. */
    private static String title(final Report run, final String system) {
        final boolean isCluster = run.number("members") > 0;
        return switch (system) {
            case "echo" -> isCluster ? "Aeron Cluster echo" : "bare TCP echo";
            case "socket" -> TITLES.get(isCluster ? "cluster" : "standalone");
            default -> TITLES.getOrDefault(system, system);
        };
    }

    /** A section of a summary for each system. */
    Stream<Map<String, Object>> sections() {
        return systems.keySet().stream().map(system -> new TreeMap<>(
            Map.of("title", system + ": p50 / p99 / p99.9", "lines", systems.get(system).stream().map(Point::line).toList())));
    }

    /** Plots p50 beside p99; empty if no run has a curve. */
    String plot() {
        return systems.isEmpty() ? "" : Chart.beside(plot("p50"), plot("p99"));
    }

    private String plot(final String percentile) {
        final double lowPower = Math.floor(Math.log10(
            systems.values().stream().flatMap(List::stream).filter(Point::isPlotted).mapToDouble(Point::size).min().orElse(1)));
        final Chart chart = new Chart("Latency of an order, " + percentile);
        systems.forEach((system, points) -> chart.add(system, points.stream().filter(Point::isPlotted)
            .map(point -> new Chart.Point(Math.log10(point.size) - lowPower, point.figure(percentile + "_us")))));
        return chart.lines("calls offered a second", power -> Plots.count(Math.pow(10, lowPower + power)), Plots::time);
    }
}
