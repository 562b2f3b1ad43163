package io.suanpan.benchmarks.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes a folder of perf-reports: {@code report.html} and {@code report.md} for people, {@code results.json} for
 * programs, and the raw histograms as {@code .hlog}. Runs with failed checks are included and marked INVALID.
 *
 * @param root        directory of all reports
 * @param date        date of the run
 * @param name        name of the report, without the date
 * @param command     command that repeats the run
 * @param environment description of the machine
 */
public record ReportFolder(Path root, LocalDate date, String name, String command, Map<String, String> environment) {
    /** File for programs. */
    static final String RESULTS = "results.json";
    /** File for people with a browser. */
    public static final String PAGE = "report.html";
    /** File for people who read the repository. */
    static final String REPORT = "report.md";

    /**
     * Writes the folder, and the index page of all reports again.
     *
     * @param reports  reports of all runs, in order
     * @return the new folder
     * @throws IOException from the disk
     */
    public Path write(final List<Report> reports) throws IOException {
        final Path folder = fresh();
        for (final Report report : reports) {
            for (final Map.Entry<String, String> hlog : report.hlogs().entrySet()) {
                Files.writeString(folder.resolve(report.name() + "-" + hlog.getKey() + ".hlog"), hlog.getValue());
            }
            if (!Plots.orders(report).isEmpty()) {
                Files.writeString(folder.resolve(Plots.ORDERS), Plots.orders(report));
            }
        }
        final String curves = new Curves(reports).plot();
        if (!curves.isEmpty()) {
            Files.writeString(folder.resolve(Curves.FILE), curves);
        }
        Files.writeString(folder.resolve(REPORT),
            ReportPage.of(folder.getFileName().toString(), command, environment, reports));
        final Map<String, Object> results = new LinkedHashMap<>();
        results.put("name", name);
        results.put("date", date.toString());
        results.put("command", command);
        results.put("environment", environment);
        results.putAll(results(reports));
        Files.writeString(folder.resolve(RESULTS), Json.pretty(results));
        Files.writeString(folder.resolve(PAGE), HtmlReport.of(Results.read(folder)));
        ReportIndex.write(root);
        return folder;
    }

    /**
     * Writes the pages of existing reports again from their data, and their index.
     *
     * @param path     a report folder, or the directory of all reports
     * @param hasPlots whether each plot also becomes an SVG file
     * @return the page to open
     * @throws IOException if there is no report, or from the disk
     */
    public static Path render(final Path path, final boolean hasPlots) throws IOException {
        if (Files.isDirectory(path) && !ReportIndex.folders(path).isEmpty()) {
            for (final Path folder : ReportIndex.folders(path)) {
                render(folder, hasPlots);
            }
            ReportIndex.write(path);
            return path.resolve(ReportIndex.PAGE);
        }
        final Results results = Results.read(path);
        if (hasPlots) {
            final Map<String, String> plots = new LinkedHashMap<>(Map.of("throughput", Plots.throughput(results.runs())));
            results.runs().forEach(run -> Plots.of(run).forEach((plot, svg) -> plots.put(run.name() + "-" + plot, svg)));
            plots.values().removeIf(String::isEmpty);
            for (final Map.Entry<String, String> plot : plots.entrySet()) {
                Files.writeString(path.resolve(plot.getKey() + ".svg"), plot.getValue());
            }
        }
        return Files.writeString(path.resolve(PAGE), HtmlReport.of(results));
    }

    private Path fresh() throws IOException {
        Path folder = root.resolve(date + "-" + name);
        for (int i = 2; Files.exists(folder); i++) {
            folder = root.resolve(date + "-" + name + "-" + i);
        }
        return Files.createDirectories(folder);
    }

    /** Collects the reports of several runs in one JSON object. */
    public static Map<String, Object> results(final List<Report> reports) {
        final Map<String, Object> runs = new LinkedHashMap<>();
        reports.forEach(report -> runs.put(report.name(), report.members()));
        return new TreeMap<>(Map.of("runs", runs));
    }
}
