package io.suanpan.benchmarks.suite;

import io.suanpan.benchmarks.report.Repetitions;
import io.suanpan.benchmarks.report.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Runs the suite, one run after the other. */
public final class Suite {
    private final List<SuiteRun> runs;
    private final List<String> sharedOptions;

    private Suite(final List<SuiteRun> all, final List<String> only, final List<String> sharedOptions) {
        for (final String name : only) {
            if (all.stream().noneMatch(run -> run.name().equals(name))) {
                throw new IllegalArgumentException(
                    "no run is called " + name + ": " + String.join(", ", all.stream().map(SuiteRun::name).toList()));
            }
        }
        this.runs = all.stream().filter(run -> only.isEmpty() || only.contains(run.name())).toList();
        this.sharedOptions = List.copyOf(sharedOptions);
    }

    /**
     * Runs for an engine.
     *
     * @param accounts      number of accounts in all runs, except one with ten times as many
     * @param only          names of the runs to make; empty = all
     * @param sharedOptions options of the subcommand {@code bench} for all runs
     * @return the suite; call {@link #run} next
     * @throws IllegalArgumentException if no run has such a name
     */
    public static Suite engine(final int accounts, final List<String> only, final List<String> sharedOptions) {
        return new Suite(SuiteRun.all(accounts), only, sharedOptions);
    }

    /** Runs with and without a history. The parameters are those of {@link #engine}. */
    public static Suite history(final int accounts, final List<String> only, final List<String> sharedOptions) {
        return new Suite(SuiteRun.history(accounts), only, sharedOptions);
    }

    /**
     * Runs through the network ports, and the same load in process.
     *
     * @param accounts      number of accounts in all runs
     * @param withRivals    whether Redis and PostgreSQL get the same load
     * @param only          names of the runs to make; empty = all
     * @param sharedOptions options of the subcommand {@code bench} for all runs
     * @return the suite; call {@link #run} next
     * @throws IllegalArgumentException if no run has such a name
     */
    public static Suite network(
        final int accounts, final boolean withRivals, final List<String> only, final List<String> sharedOptions) {
        return new Suite(SuiteRun.network(accounts, withRivals), only, sharedOptions);
    }

    /**
     * Runs for a cluster.
     *
     * @param accounts      number of accounts in all runs, except those that lose a leader
     * @param only          names of the runs to make; empty = all
     * @param sharedOptions options of the subcommand {@code bench} for all runs
     * @return the suite; call {@link #run} next
     * @throws IllegalArgumentException if no run has such a name
     */
    public static Suite cluster(final int accounts, final List<String> only, final List<String> sharedOptions) {
        return new Suite(SuiteRun.cluster(accounts), only, sharedOptions);
    }

    /**
     * Runs of the caller's choice.
     *
     * @param runs arguments of the subcommand {@code bench}, by the name of the run
     */
    public static Suite of(final Map<String, List<String>> runs) {
        return new Suite(runs.entrySet().stream().map(run -> new SuiteRun(run.getKey(), run.getValue())).toList(), List.of(), List.of());
    }

    /**
     * Runs all benchmarks several times. They take turns, so that a slow hour of the machine affects all of them.
     *
     * @param log receives a line when a run starts, and when it ends
     * @return one report for each benchmark
     */
    public List<Report> repeat(final int times, final PrintWriter log) throws IOException, InterruptedException {
        final Map<String, List<Report>> reports = new LinkedHashMap<>();
        for (int i = 0; i < times; i++) {
            run(name -> log.printf("bench: %s%n", name).flush(), run -> log.printf("bench: %s: %s%n", run.name(), run.headline()).flush())
                .forEach(run -> reports.computeIfAbsent(run.name(), name -> new ArrayList<>()).add(run));
        }
        return reports.values().stream().map(Repetitions::combine).toList();
    }

    private List<Report> run(final Consumer<String> onStart, final Consumer<Report> onReport)
        throws IOException, InterruptedException {
        final List<Report> reports = new ArrayList<>();
        final Path raw = Files.createTempDirectory("bench-raw-");
        try {
            for (final SuiteRun run : runs) {
                onStart.accept(run.name());
                final Report report = new ChildJvm(run, raw).await(sharedOptions);
                reports.add(report);
                onReport.accept(report);
            }
        } finally {
            Files.delete(raw);
        }
        return reports;
    }
}
