package io.suanpan.benchmarks.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Contents of a report folder.
 *
 * @param title       name of the folder, which begins with the date
 * @param command     command that repeats the runs
 * @param environment description of the machine
 * @param runs        reports of all runs, in order, with their logs of latencies
 */
public record Results(String title, String command, Map<String, String> environment, List<Report> runs) {
    /**
     * Reads a folder, also one of an older version.
     *
     * @throws IOException if it contains no report
     */
    public static Results read(final Path folder) throws IOException {
        final Path file = folder.resolve(ReportFolder.RESULTS);
        if (!Files.isRegularFile(file)) {
            throw new IOException(folder + " contains no " + ReportFolder.RESULTS);
        }
        final Results parsed = parse(Files.readString(file));
        final List<Report> runs = parsed.runs();
        if (runs.isEmpty() || !runs.stream().allMatch(run -> run.name().matches("[\\w.-]+"))) {
            throw new IOException(file + " contains no runs, or a run whose name is no file name");
        }
        for (final Report run : runs) {
            for (final String log : Plots.LOGS.keySet()) {
                final Path hlog = folder.resolve(run.name() + "-" + log + ".hlog");
                if (Files.exists(hlog)) {
                    run.hlogs().put(log, Files.readString(hlog));
                }
            }
        }
        return new Results(folder.toRealPath().getFileName().toString(), parsed.command(), parsed.environment(), runs);
    }

    /**
     * Reads the text of a {@code results.json}. The runs have no logs of latencies.
     *
     * @throws IOException if it is no JSON object
     */
    public static Results parse(final String json) throws IOException {
        final Report all = Report.read("results", json);
        final Report byName = all.part("runs");
        final Map<String, String> environment = new LinkedHashMap<>();
        all.part("environment").members().forEach((name, value) -> environment.put(name, String.valueOf(value)));
        return new Results(all.text("date") + "-" + all.text("name"), all.text("command"), environment,
            byName.members().keySet().stream().map(byName::part).toList());
    }

    /** Names the processor and its number of cores. */
    public String machine() {
        return environment.get("cores") + " × " + environment.get("cpu");
    }

    /** Whether the first run gives the answer; false = a suite of equal runs. */
    boolean hasLead() {
        return runs.size() == 1 || runs.get(0).isSummary();
    }

    /** States the main result. A failed check or a missed rate of any run takes its place. */
    String headline() {
        final Report worst = Collections.min(runs, Comparator.comparing(Report::isValid).thenComparing(Report::isGood));
        final String headline = hasLead() ? (worst.isValid() ? runs.get(0) : worst).headline()
            : worst.isGood() ? runs.size() + " runs passed their checks" : worst.headline() + " (run " + worst.name() + ")";
        return headline.contains(Report.NOT_STEADY) || runs.stream().noneMatch(Report::isCold) ? headline : headline + Report.NOT_STEADY;
    }
}
