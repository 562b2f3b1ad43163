package io.suanpan.benchmarks;

import io.suanpan.benchmarks.cluster.ClusterTarget;
import io.suanpan.benchmarks.cluster.EchoCluster;
import io.suanpan.benchmarks.cluster.MemberSettings;
import io.suanpan.benchmarks.cluster.OrderDrill;
import io.suanpan.benchmarks.cluster.SnapshotStallRun;
import io.suanpan.benchmarks.remote.CrossingRun;
import io.suanpan.benchmarks.remote.DayRun;
import io.suanpan.benchmarks.remote.EmbeddedOrders;
import io.suanpan.benchmarks.remote.ImportRun;
import io.suanpan.benchmarks.remote.OrderNodes;
import io.suanpan.benchmarks.remote.Postgres;
import io.suanpan.benchmarks.remote.Redis;
import io.suanpan.benchmarks.remote.SqlRun;
import io.suanpan.benchmarks.remote.TailLanes;
import io.suanpan.benchmarks.remote.TcpEcho;
import io.suanpan.benchmarks.report.Comparison;
import io.suanpan.benchmarks.report.Gains;
import io.suanpan.benchmarks.report.Json;
import io.suanpan.benchmarks.report.OrderSummary;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.ReportFolder;
import io.suanpan.benchmarks.report.ReportText;
import io.suanpan.benchmarks.run.JavaCommand;
import io.suanpan.benchmarks.run.OrderRun;
import io.suanpan.benchmarks.run.OrderSide;
import io.suanpan.benchmarks.run.OrderTarget;
import io.suanpan.benchmarks.run.Progress;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.SearchGoal;
import io.suanpan.benchmarks.run.TailRun;
import io.suanpan.benchmarks.suite.ChildRuns;
import io.suanpan.benchmarks.suite.Suite;
import io.suanpan.client.UnansweredException;
import io.suanpan.node.cli.BuildInfo;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Terminal;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.compose.ClusterConnection;
import io.suanpan.node.config.TimeoutsName;
import io.suanpan.replication.member.MemberAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/**
 * {@code suanpan bench}: measures the throughput and latency of this machine, and checks that all results were right.
 */
@Command(name = "bench", sortOptions = false, usageHelpAutoWidth = true, preprocessor = RemovedOptions.class,
    subcommands = {SearchVerb.class, RenderVerb.class, HelpVerb.class, EchoMemberVerb.class},
    customSynopsis = {"suanpan bench [@SCENARIO-FILE] [OPTIONS]", "       suanpan bench COMMAND"},
    descriptionHeading = "%n",
    description = {"Measures how fast a node on this machine answers a day's mix of calls, and checks every answer.", ""},
    commandListHeading = "%nCommands:%n",
    footer = {"", "More options: suanpan bench help run|cluster|orders|parts|reports",
        "Exit codes: 0 measured, 1 a check failed or the rate was missed, 2 usage."})
public final class BenchVerb extends Verb {
    private static final String FOR_ALL = "--(accounts|retained|seed|data|keep|report|name|repeat|raw|format|against)|";
    private static final String FOR_DRILL = FOR_ALL + "--(failover-drill|silent-leader|planned-stop|timeouts|rate)";
    private static final String FOR_SNAPSHOT = FOR_ALL + "--(cluster-snapshot|snapshot-compression|members|timeouts)";
    private static final String FOR_PARTS = FOR_ALL + "--(night|import|crossing|seata|sql|micro|rate|warmup|seconds|program)";
    private static final String FOR_RUNNING = FOR_ALL
        + "--(cluster|secret|mix|calls|legs|preload|batch|sessions|in-flight|drivers|driver-idle|rate|arrival|warmup|seconds|yardsticks)";

    @Mixin
    private BenchOptions options;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private PartOptions parts;

    @Mixin
    private ReportOptions report;

    @Mixin
    private OutputFormat.Choice choice;

    @Spec
    void spec(final CommandSpec value) {
        value.parser().overwrittenOptionsAllowed(true); // options after a scenario file replace those in it
    }

    /** Searches the highest rate, with the options that were parsed. */
    int search(final SearchGoal goal) throws InterruptedException {
        report.once("a search repeats its periods itself; use --times");
        options.search = goal;
        return call();
    }

    @Override
    public Integer call() throws InterruptedException {
        final Suite suite = suite();
        checkMode();
        BenchOptions.require(options.search == null || (suite == null && !cluster.drill && !cluster.snapshot && !parts.isAny()), "search",
            "not possible with suites, failover tests, snapshots or parts");
        BenchOptions.require(suite == null || !options.hasTurns(), "--turns", "is a single run; remove --suite and --rivals");
        BenchOptions.require(options.beside().isEmpty() || (suite == null && report.against == null && options.search == null), "--beside",
            "is a single run; remove suites, --against and search");
        BenchOptions.require(options.age() == 0 || (suite == null && report.against == null), "--age",
            "is a single run; remove suites and --against");
        if (parts.micro != null) {
            OptionalLibrary.JMH.require("--micro");
            return MicroBenchmarks.run(parts.micro, err());
        }
        parts.check();
        options.settings(null, cluster.members);
        BenchOptions.require(report.against == null || (suite == null && options.search == null), "--against",
            "compares single runs, not suites or searches");
        report.check();
        cluster.check();
        checkPostgresDriver();
        if (cluster.isElsewhere() || options.keep) {
            report.once("each run needs an empty ledger; remove --keep and --cluster HOST");
        }
        try {
            if (report.side != null) {
                return serveSide();
            }
            if (report.against != null && report.part == null) {
                return against().isInTurns() ? compareInTurns() : compareRuns();
            }
            return suite == null ? runOnce() : runSuite(suite);
        } catch (final IOException e) {
            throw VerbException.failed(e instanceof FileSystemException ? e.toString() : e.getMessage(), e);
        } catch (final UnansweredException e) {
            throw VerbException.failed("a node does not answer, so the run is not valid: " + e.getMessage(), e);
        }
    }

    /** The suite that the options ask for; null = none. */
    private Suite suite() {
        return report.latency ? Suite.ORDERS_AT_RATES : report.rivals ? Suite.ORDERS_AND_RIVALS : report.suite ? Suite.ORDERS : null;
    }

    /** Refuses the options that the chosen measurement would ignore. */
    private void checkMode() {
        final ParseResult line = spec.commandLine().getParseResult();
        options.check(line);
        if (cluster.drill) {
            allowOnly(line, FOR_DRILL, "--failover-drill");
            options.fitDrill(line);
        } else if (cluster.snapshot) {
            allowOnly(line, FOR_SNAPSHOT, "--cluster-snapshot");
        } else if (parts.isAny()) {
            allowOnly(line, FOR_PARTS, "--night, --import, --crossing, --sql or --micro");
        } else if (cluster.isElsewhere()) {
            allowOnly(line, FOR_RUNNING, "--cluster, which measures a running cluster");
        }
    }

    /** Refuses a comparison with PostgreSQL before anything is measured, if the program lacks the driver. */
    private void checkPostgresDriver() {
        if (parts.queried != null) {
            OptionalLibrary.POSTGRESQL.require("--sql");
        }
        if (options.hasPostgres()) {
            OptionalLibrary.POSTGRESQL.require("postgresql");
        }
    }

    private static void allowOnly(final ParseResult line, final String allowed, final String mode) {
        line.matchedOptions().stream().map(OptionSpec::longestName)
            .forEach(name -> BenchOptions.require(name.matches(allowed), name, "is not possible with " + mode + "; remove it"));
    }

    private Against against() {
        return new Against(spec, options, report);
    }

    private int compareInTurns() throws IOException, InterruptedException {
        report.onceByDefault();
        final List<Report> reports = against().compare();
        report.keep(reports, Gains.SCENARIO, spec);
        if (choice.format() != OutputFormat.JSON) {
            reports.forEach(part -> out().println(part.name() + ": " + ReportText.of(part)));
        }
        print(reports);
        return reports.stream().allMatch(part -> part.isValid() && !Gains.isLoss(part)) ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Members must not elect a leader after the other side's turn. */
    private int serveSide() throws IOException, InterruptedException {
        final RunSettings settings = options.settings(Files.createDirectories(options.data), cluster.members);
        new OrderSide(settings, openOrders(settings, TimeoutsName.PATIENT))
            .serve(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)), out());
        return ExitCode.OK;
    }

    /** Compares whole runs, for a load that cannot take turns. A load of orders needs only the nodes of the other build. */
    private int compareRuns() throws IOException, InterruptedException {
        final String other = ReportOptions.launcher("--against", report.against).toString();
        final List<String> turn = ReportOptions.argumentsWithout(spec, "--against");
        final Map<String, List<String>> builds = !cluster.drill && !cluster.snapshot && !parts.isAny()
            ? ChildRuns.commands(JavaCommand.shipped(),
                Map.of("before", Stream.concat(turn.stream(), Stream.of("--program", other)).toList()))
            : ChildRuns.commands(List.of(other), Map.of("before", turn));
        builds.putAll(ChildRuns.commands(JavaCommand.shipped(), Map.of("after", turn)));
        final List<Report> reports = ChildRuns.repeat(builds, report.repeat(), err());
        report.keep(reports, "against", spec);
        print(reports);
        final Comparison comparison = Comparison.of(reports.get(0), reports.get(1));
        final PrintWriter words = choice.format() == OutputFormat.JSON ? err() : out();
        comparison.lines().forEach(words::println);
        words.println(comparison.verdict());
        return comparison.isWorse() ? ExitCode.FAILED : ExitCode.OK;
    }

    /** Makes runs in JVMs of their own. They get no further option that their nodes would inherit. */
    private List<Report> repeat(final Map<String, List<String>> runs) throws IOException, InterruptedException {
        final Map<String, List<String>> commands = new LinkedHashMap<>();
        runs.forEach((name,
            words) -> commands.putAll(ChildRuns.commands(
                (report.latency || options.hasTail()) && !words.contains("--embedded") ? JavaCommand.ofLoad() : JavaCommand.shipped(),
                Map.of(name, words))));
        return ChildRuns.repeat(commands, report.repeat(), err());
    }

    /** The garbage of a load would pause this JVM, and count as the server's latency. */
    private boolean needsJvmOfLoad() {
        return options.hasTail() && !options.isEmbedded() && !JavaCommand.isOfLoad();
    }

    private int runOnce() throws IOException, InterruptedException {
        final ProgressLine progress = new ProgressLine(err(), Terminal.of(spec).errInteractive());
        if (options.hasTail() || options.age() > 0 || options.count() > 0 || parts.closed != null || !options.beside().isEmpty()) {
            report.onceByDefault();
        }
        final Report result = report.repeat() == 1 && !needsJvmOfLoad() ? run(progress).put("version", BuildInfo.load().version())
            : repeat(Map.of("run", ReportOptions.arguments(spec))).get(0);
        progress.clear();

        final String durability = result.text("durability");
        final String kind = result.isSearch() ? "search" : result.text("scenario");
        report.keep(List.of(result), kind + (durability.isEmpty() ? "" : "-" + durability), spec);
        out().print(choice.format() == OutputFormat.JSON ? Json.write(result.members()) + '\n' : ReportText.of(result));
        return result.isGood() ? ExitCode.OK : ExitCode.FAILED;
    }

    private Report run(final Progress progress) throws IOException, InterruptedException {
        if (against().isLedger()) {
            return against().compareLedgers(progress);
        }
        try (DataDirectory directory = new DataDirectory(options.data, options.keep)) {
            return runOn(directory.path(), progress);
        }
    }

    private Report runOn(final Path directory, final Progress progress) throws IOException, InterruptedException {
        if (parts.closed != null) {
            return new DayRun(parts.closed, options.program(), (int) options.rate, directory, progress)
                .run(options.warmup(0), options.seconds);
        }
        if (parts.queried != null) {
            return new SqlRun(parts.queried, directory, progress).run();
        }
        if (parts.wallets != null) {
            return new ImportRun(parts.wallets, directory, progress).run();
        }
        if (parts.coordinator != null) {
            return new CrossingRun(SeataJars.connect(parts.seata, parts.coordinator), directory, progress)
                .run(options.warmup(0), options.seconds);
        }
        if (!options.beside().isEmpty()) {
            return against().compareSystems(options.settings(directory, cluster.members), progress);
        }
        if (options.hasTurns() || options.age() > 0 || report.part != null) {
            return against().compareNodes(options.settings(directory, cluster.members), progress);
        }
        if (cluster.isElsewhere()) {
            final List<MemberAddress> members = cluster.elsewhere();
            final RunSettings run = options.settings(directory, members.size(), true);
            return new OrderRun(run, progress).run(new ClusterTarget(run, new ClusterConnection(cluster.client(), members)), null);
        }
        if (cluster.drill || cluster.snapshot) {
            return runCluster(directory, progress);
        }
        final RunSettings run = options.settings(directory, cluster.members);
        if (options.hasTail()) {
            return runTail(run, progress);
        }
        return new OrderRun(run, progress).run(openOrders(run, cluster.patience),
            same -> same.members() > 0 ? new EchoCluster(same) : new TcpEcho(same));
    }

    private Report runTail(final RunSettings settings, final Progress progress) throws IOException, InterruptedException {
        BenchOptions.require(!settings.isRival() && settings.shape().isClosed() && settings.search() == null, "--tail",
            "names its servers and takes --rates; remove --engine, --rate and search");
        try (TailLanes lanes = new TailLanes(settings)) {
            final TailRun run = new TailRun(settings, progress);
            lanes.open(run, options.isEmbedded(), EchoCluster::new);
            return run.run(lanes);
        }
    }

    private OrderTarget openOrders(final RunSettings run, final TimeoutsName patience) throws IOException {
        return run.isRival() ? openRival(run.directory())
            : options.isEmbedded() ? new EmbeddedOrders(run) : OrderNodes.start(run, patience);
    }

    private OrderTarget openRival(final Path directory) throws IOException {
        return options.engine == BenchOptions.Engine.REDIS ? new Redis(directory, options.accounts) : new Postgres(directory);
    }

    private Report runCluster(final Path directory, final Progress progress) throws IOException, InterruptedException {
        final RunSettings settings = options.settings(directory, Math.max(1, cluster.members));
        final MemberSettings members = cluster.settings(settings, directory);
        return cluster.drill ? new OrderDrill(settings, progress).run(members, cluster.failure())
            : SnapshotStallRun.run(settings.population(), settings.shape(), members, cluster.compression);
    }

    private int runSuite(final Suite suite) throws IOException, InterruptedException {
        final Map<String, List<String>> runs = suite.runs(options.accounts,
            ReportOptions.argumentsWithout(spec, "--suite", "--rivals", "--latency"));
        report.only.forEach(name -> BenchOptions.require(runs.containsKey(name), "--only",
            "no run is called " + name + ": " + String.join(", ", runs.keySet())));
        runs.keySet().removeIf(name -> !report.only.isEmpty() && !report.only.contains(name));
        if (runs.values().stream().flatMap(List::stream).anyMatch(word -> word.matches("(.*,)?postgresql(,.*)?"))) {
            OptionalLibrary.POSTGRESQL.require(report.latency ? "--latency" : "--rivals");
        }
        report.onceByDefault();
        final List<Report> reports = new ArrayList<>(repeat(runs));
        reports.add(0, OrderSummary.of(reports));
        report.keep(reports, report.latency ? "latency" : "orders", spec);
        print(reports);
        return reports.stream().allMatch(Report::isGood) ? ExitCode.OK : ExitCode.FAILED;
    }

    private void print(final List<Report> reports) throws IOException {

        if (choice.format() == OutputFormat.JSON) {
            final Map<String, Object> results = ReportFolder.results(reports);
            results.put("valid", reports.stream().allMatch(Report::isValid));
            results.put("version", BuildInfo.load().version());
            out().println(Json.write(results));
        } else {
            reports.forEach(run -> out()
                .print(run.isSummary() ? ReportText.of(run) : String.format(Locale.ROOT, "%-36s%s%n", run.name(), run.headline())));
        }
    }
}
