package io.suanpan.benchmarks;

import static io.suanpan.benchmarks.BenchOptions.require;

import io.suanpan.benchmarks.report.Environment;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.ReportFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Options of suites and reports, for {@code @Mixin}. */
final class ReportOptions {
    /** Runs behind each figure of a report, unless the user chooses. */
    private static final int REPETITIONS = 5;

    @Option(names = "--suite",
        description = "Runs the usual benchmarks of a node and a cluster, each in its own JVM, and prints their results.")
    boolean suite;

    @Option(names = "--rivals", hidden = true,
        description = "Runs the suite with --mix basic, and gives Redis and PostgreSQL the same calls. Both must be installed.")
    boolean rivals;

    @Option(names = "--latency", hidden = true,
        description = "Measures latency against rate: embedded, over TCP and in a cluster, compared with bare echo "
            + "servers, Redis and PostgreSQL. Then it measures the same systems interleaved, see --tail. Takes about 55 minutes; --only "
            + "chooses runs. With --data in /dev/shm, the files are in memory.")
    boolean latency;

    @Option(names = "--against", paramLabel = "LAUNCHER", hidden = true,
        description = "Compares this build with another, such as ../old/suanpan. Both run at once, and get the same load in short "
            + "interleaved periods, for --seconds each. Without it and other options of the load, the part node has --calls 45000000. "
            + "Prints the rate and each stage's CPU time as ratios. Exit code 1 means a "
            + "regression of 10 %% or more. Loads that cannot be interleaved, such as --rate, are compared in five whole runs "
            + "of each build.")
    Path against;

    @Option(names = "--only", paramLabel = "NAME", split = ",", hidden = true,
        description = "With --suite: runs only these benchmarks. With --against: only these parts: node, http, member, "
            + "ledger, or one of ledger-orders, ledger-day, ledger-single-orders, ledger-pay and ledger-transfers.")
    List<String> only = new ArrayList<>();

    @Option(names = "--report", paramLabel = "DIR",
        description = "Writes a report into a new folder in DIR: a page with plots, and all data.")
    private Path report;

    @Option(names = "--repeat", paramLabel = "N",
        description = "Runs N times, each in a new JVM, and reports medians with intervals (default: 5 with --report, otherwise 1).")
    private Integer repeat;

    @Option(names = "--name", paramLabel = "NAME", hidden = true, description = "Name of the report's folder, after the date.")
    private String name;

    /** For the JVMs of a suite. Without a description, so that no help shows it. */
    @Option(names = "--raw", hidden = true)
    private Path raw;

    /** For the JVM of one part of {@link Against}. */
    @Option(names = "--part", hidden = true)
    String part;

    /** For the JVM of one side of such a part: 0 or 1. */
    @Option(names = "--side", hidden = true)
    Integer side;

    /** Number of runs that this JVM must start or make. A repetition has the options of its parent, and makes one. */
    int repeat() {
        return raw != null ? 1 : repeat != null ? repeat : report != null || against != null ? REPETITIONS : 1;
    }

    /** Makes one repetition the default, for a suite that takes long. */
    void onceByDefault() {
        repeat = repeat == null ? Integer.valueOf(1) : repeat;
    }

    /** Allows only one run. */
    void once(final String why) {
        require(repeat == null || repeat == 1, "--repeat", why);
        repeat = 1;
    }

    void check() {
        require(repeat() >= 1 && repeat() <= 100, "--repeat", "must be 1 to 100");
        require(name == null || name.matches("[a-z0-9][a-z0-9.-]*"), "--name", "use small letters, digits, dots and hyphens");
    }

    /** Writes the report folder and the raw histograms, if the user wants them. */
    void keep(final List<Report> reports, final String defaultName, final CommandSpec spec) throws IOException {
        if (raw != null) {
            for (final Map.Entry<String, String> hlog : reports.get(0).hlogs().entrySet()) {
                Files.writeString(raw.resolve(hlog.getKey() + ".hlog"), hlog.getValue());
            }
        } else if (report != null) {
            Files.createDirectories(report);
            final String command = command(spec);
            final Path folder = new ReportFolder(report, LocalDate.now(ZoneId.systemDefault()), name == null ? defaultName : name,
                command, Environment.of(Path.of(""))).write(reports);
            announce(spec, folder);
            reports.stream().filter(Report::isCold).forEach(run -> spec.commandLine().getErr().println(
                "bench: " + run.name() + " is not steady. Do not publish this report; repeat it with " + run.longerWarmUp() + '.'));
        }
    }

    /** Arguments after the verb, with the contents of scenario files in the place of their names. */
    static List<String> arguments(final CommandSpec verb) {
        final List<String> all = verb.root().commandLine().getParseResult().expandedArgs();
        return all.subList(all.indexOf(verb.name()) + 1, all.size());
    }

    /** Arguments after the verb, without some options and their values. */
    static List<String> argumentsWithout(final CommandSpec verb, final String... options) {
        final List<String> kept = new ArrayList<>();
        for (final Iterator<String> words = arguments(verb).iterator(); words.hasNext();) {
            final String word = words.next();
            if (!List.of(options).contains(word.split("=", 2)[0])) {
                kept.add(word);
            } else if (!word.contains("=") && verb.findOption(word).arity().min() > 0) {
                words.next();
            }
        }
        return kept;
    }

    /** Checks the launcher of another build, and returns its absolute path. */
    static Path launcher(final String option, final Path file) {
        require(Files.isRegularFile(file) && Files.isExecutable(file), option,
            file + " is no program; name the file suanpan of a clone or a package");
        return file.toAbsolutePath();
    }

    /** Command line that repeats a verb. */
    static String command(final CommandSpec verb) {
        return "./suanpan " + verb.name() + " " + String.join(" ", arguments(verb));
    }

    static void announce(final CommandSpec verb, final Path folder) {
        verb.commandLine().getErr().printf(Locale.ROOT, "The report is %s%n", folder.resolve(ReportFolder.PAGE)).flush();
    }
}
