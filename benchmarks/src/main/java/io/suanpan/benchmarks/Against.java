package io.suanpan.benchmarks;

import static io.suanpan.benchmarks.BenchOptions.require;

import io.suanpan.benchmarks.load.IdKind;
import io.suanpan.benchmarks.remote.Postgres;
import io.suanpan.benchmarks.report.Gains;
import io.suanpan.benchmarks.report.Repetitions;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.JavaCommand;
import io.suanpan.benchmarks.run.Progress;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.suite.ChildRuns;
import io.suanpan.benchmarks.suite.Suite;
import io.suanpan.benchmarks.turns.Build;
import io.suanpan.benchmarks.turns.LedgerTurns;
import io.suanpan.benchmarks.turns.NodeTurns;
import io.suanpan.history.HistoryContext;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * {@code --against}, {@code --turns} and {@code --beside}: chooses the parts of a comparison in turns, and starts their processes. Each
 * part runs in a JVM of its own, with the hidden option {@code --part}. That of nodes starts one more for each side, with {@code --side}.
 */
final class Against {
    /** Options that a comparison in turns honours. With any other, whole runs follow each other. */
    private static final Set<String> IN_TURNS = Set.of("--against", "--only", "--mix", "--part", "--side", "--accounts", "--retained",
        "--batch", "--warmup", "--seconds", "--seed", "--data", "--keep", "--report", "--repeat", "--name", "--raw", "--format");
    /** More of them, which choose nodes unless {@code --only} names other parts. */
    private static final Set<String> OF_NODES = Set.of("--members", "--via", "--ids", "--legs", "--fees", "--call", "--sessions",
        "--in-flight", "--drivers", "--driver-idle", "--durability", "--cluster-durability", "--entry-interval", "--preload", "--config",
        "--program", "--timeouts", "--calls");
    /** Options that fit all systems of {@code --beside}. */
    private static final Set<String> OF_SYSTEMS = Set.of("--beside", "--mix", "--accounts", "--retained", "--warmup", "--seconds",
        "--seed", "--data", "--keep", "--report", "--repeat", "--name", "--raw", "--format", "--config");
    /** Options that choose the duration, or can slow the load. With these or those of nodes, the part {@code node} ends after a time. */
    private static final Set<String> TIMED = Set.of("--warmup", "--seconds", "--batch");
    /**
     * Calls of the part {@code node} otherwise. The history's largest merge recurs every 2^26 records, or 22.4 million orders, and by then
     * a node that keeps an index has one. So the first half passes that point, and the measured half has one whole cycle.
     */
    private static final String NODE_CALLS = "45000000";
    private static final String LEDGER = "ledger";
    /** Chooses G1 also on one core. Other collectors put a table anywhere in a cache line, which changes its speed by chance. */
    private static final String ALIGNED_TABLES = "-XX:+AlwaysActAsServerClassMachine";
    /** JVMs that decide about a doubtful ledger. */
    private static final int DECIDING = 3;

    private final CommandSpec spec;
    private final ParseResult line;
    private final BenchOptions options;
    private final ReportOptions report;

    Against(final CommandSpec spec, final BenchOptions options, final ReportOptions report) {
        this.spec = spec;
        this.line = spec.commandLine().getParseResult();
        this.options = options;
        this.report = report;
    }

    /** Whether the load of the options can be given in turns. */
    boolean isInTurns() {
        return line.matchedOptions().stream().map(OptionSpec::longestName)
            .allMatch(name -> IN_TURNS.contains(name) || OF_NODES.contains(name));
    }

    /** Runs the chosen parts, and returns their reports. */
    List<Report> compare() throws IOException, InterruptedException {
        final Path launcher = ReportOptions.launcher("--against", report.against);
        final Map<String, List<String>> parts = parts();
        final String version = Build.version(launcher);
        final PrintWriter log = spec.commandLine().getErr();
        final List<Report> reports = new ArrayList<>();
        for (final Map.Entry<String, List<String>> part : parts.entrySet()) {
            final String name = part.getKey();
            final List<String> arguments = part.getValue();
            if (name.matches("http|ledger-single-orders")) { // the user's --batch is for the other parts
                arguments.addAll(List.of("--batch", "1"));
            }
            arguments.addAll(List.of("--part", name));
            final List<String> program = JavaCommand.shipped();
            if (name.startsWith(LEDGER)) {
                program.add(1, ALIGNED_TABLES);
            }
            final Map<String, List<String>> command = ChildRuns.commands(program, Map.of(name, arguments));
            final List<Report> runs = new ArrayList<>(ChildRuns.repeat(command, report.repeat(), log));
            while (!line.hasMatchedOption("--repeat") && name.startsWith(LEDGER) && runs.size() < DECIDING
                && Gains.isDoubtful(runs.get(0))) {
                runs.addAll(ChildRuns.repeat(command, 1, log));
            }
            reports.add(Repetitions.combine(runs).put("against", version));
        }
        if (reports.isEmpty()) {
            throw new IOException("nothing to compare: " + version + " can do none of the parts");
        }
        return reports;
    }

    /** Whether this JVM compares ledgers. */
    boolean isLedger() {
        return report.part != null && report.part.startsWith(LEDGER);
    }

    /** Compares two ledgers in this JVM. */
    Report compareLedgers(final Progress progress) throws IOException {
        final RunSettings settings = options.settings(null, 0);
        require(settings.ids() == IdKind.NUMBERS && settings.orders().byRule(),
            "--only " + report.part, "is not possible with these --ids or --fees");
        return new LedgerTurns(settings, report.part.equals("ledger-transfers")).run(Build.of(report.against), Build.own(), progress);
    }

    /** Compares the nodes of two builds, two ages of books, or two kinds of ids. Each side has its files in a folder of the directory. */
    Report compareNodes(final RunSettings settings, final Progress progress) throws IOException {
        final List<String> own = side(1, settings, List.of());
        if (options.age() > 0) {
            own.add(own.indexOf("-cp"), "-D" + HistoryContext.SCALE + '=' + NodeTurns.SCALE); // its nodes inherit it
            own.addAll(List.of("--preload", Long.toString(options.age() / NodeTurns.SCALE)));
            return new NodeTurns(settings, progress).compareAges(List.of(side(0, settings, List.of()), own), options.age());
        }
        if (options.hasTurns()) {
            final List<String> ids = side(0, settings, List.of());
            ids.addAll(List.of("--ids", IdKind.UUIDV7.text()));
            return new NodeTurns(settings, progress).compareIds(List.of(ids, own));
        }
        final Build other = Build.of(report.against);
        final List<String> base = side(0, settings, other.client());
        base.addAll(List.of("--program", report.against.toString()));
        return new NodeTurns(settings, progress).compareBuilds(List.of(base, own));
    }

    /** Compares a node over TCP with the systems of {@code --beside}. */
    Report compareSystems(final RunSettings settings, final Progress progress) throws IOException {
        final Map<String, List<String>> systems = Suite.SYSTEMS.runs(options.accounts, List.of());
        line.matchedOptions().stream().map(OptionSpec::longestName)
            .forEach(name -> require(OF_SYSTEMS.contains(name), name, "is not possible with --beside, which chooses each system's load"));
        options.beside().forEach(name -> require(systems.containsKey(name), "--beside",
            "no system is called " + name + ": " + String.join(", ", systems.keySet())));
        systems.keySet().removeIf(name -> !name.equals("tcp") && !options.beside().contains(name));
        final List<String> names = List.copyOf(systems.keySet());
        systems.forEach((name, arguments) -> arguments.addAll(0, side(names.indexOf(name), settings, List.of())));
        if (names.contains("postgresql")) {
            Postgres.admit(settings.directory());
        }
        return new NodeTurns(settings, progress).compareSystems(systems);
    }

    /** Arguments of the parts that {@code --only} names, or else that the other options imply. */
    Map<String, List<String>> parts() {
        final Map<String, List<String>> parts = Suite.AGAINST.runs(options.accounts,
            ReportOptions.argumentsWithout(spec, "--only"));
        if (line.matchedOptions().stream().map(OptionSpec::longestName)
            .noneMatch(name -> TIMED.contains(name) || OF_NODES.contains(name))) {
            parts.get("node").addAll(List.of("--calls", NODE_CALLS));
        }
        final String ofOrders = line.hasMatchedOption("--members") ? "member" : options.hasHttp() ? "http" : "node";
        final boolean choosesNodes = line.matchedOptions().stream().map(OptionSpec::longestName)
            .anyMatch(name -> OF_NODES.contains(name) || name.equals("--mix"));
        final List<String> names = !report.only.isEmpty() ? report.only : choosesNodes ? List.of(ofOrders)
            : List.of(LEDGER, "node", "http", "member");
        names.forEach(name -> require(name.equals(LEDGER) || parts.containsKey(name), "--only",
            "no part is called " + name + ": ledger, " + String.join(", ", parts.keySet())));
        parts.keySet().removeIf(part -> !names.contains(part) && !(part.startsWith(LEDGER) && names.contains(LEDGER)));
        return parts;
    }

    /** A side gets no count, so that it sends the mix for as long as it is asked to. */
    private List<String> side(final int number, final RunSettings settings, final List<Path> client) {
        final List<String> command = JavaCommand.withFirst(client, "bench");
        command.addAll(ReportOptions.argumentsWithout(spec, "--turns", "--beside", "--calls"));
        command.addAll(List.of("--mix", settings.orders().mix().toString(), "--side", Integer.toString(number), "--data",
            settings.directory().resolve("side-" + number).toString()));
        return command;
    }
}
