package io.suanpan.benchmarks.suite;

import io.suanpan.backoffice.reconcile.WorkDirectory;
import io.suanpan.benchmarks.report.Repetitions;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.JavaCommand;
import io.suanpan.node.cli.Tools;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Makes each run in a JVM of its own, whose standard error passes through. That JVM ends when this one ends. */
public final class ChildRuns {
    private ChildRuns() {}

    /**
     * Makes command lines from the arguments of {@code bench}, by the name of the run.
     *
     * @param program a launcher, or a {@link JavaCommand} without arguments
     */
    public static Map<String, List<String>> commands(final List<String> program, final Map<String, List<String>> runs) {
        final Map<String, List<String>> commands = new LinkedHashMap<>();
        runs.forEach((name, options) -> commands.put(name, Stream.of(program, List.of("bench"), options).flatMap(List::stream).toList()));
        return commands;
    }

    /**
     * Makes all runs several times. They take turns, so that a slow hour of the machine affects all of them.
     *
     * @param runs command lines from {@link #commands}, by the name of the run
     * @param log  receives a line when a run starts, and when it ends
     * @return one report for each name
     */
    public static List<Report> repeat(final Map<String, List<String>> runs, final int times, final PrintWriter log)
        throws IOException, InterruptedException {
        Tools.requireSettlement();
        final Map<String, List<Report>> reports = new LinkedHashMap<>();
        for (int i = 0; i < times; i++) {
            for (final Map.Entry<String, List<String>> run : runs.entrySet()) {
                log.println("bench: " + run.getKey());
                try (WorkDirectory raw = new WorkDirectory(null)) {
                    final Report report = run(run.getKey(), run.getValue(), raw.path());
                    reports.computeIfAbsent(run.getKey(), name -> new ArrayList<>()).add(report);
                    log.println("bench: " + run.getKey() + ": " + report.headline());
                }
            }
        }
        return reports.values().stream().map(Repetitions::combine).toList();
    }

    private static Report run(final String name, final List<String> words, final Path raw) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(words);
        command.addAll(List.of("--format", "json", "--raw", raw.toString()));
        final Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        final Thread onExit = new Thread(process::destroy);
        Runtime.getRuntime().addShutdownHook(onExit);
        final String last = process.inputReader(StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("{"))
            .reduce("", (earlier, later) -> later);
        final int exitCode = process.waitFor();
        Runtime.getRuntime().removeShutdownHook(onExit);

        final Report report = Report.read(name, last.isEmpty() ? "{\"valid\":true}" : last);
        if (last.isEmpty()) {
            report.check("the run printed a result", false, "it ended with exit code " + exitCode);
        }
        try (Stream<Path> files = Files.list(raw)) {
            for (final Path file : files.toList()) {
                report.hlogs().put(file.getFileName().toString().replace(".hlog", ""), Files.readString(file));
            }
        }
        return report;
    }
}
