package io.suanpan.benchmarks;

import io.suanpan.benchmarks.cluster.ClusterTarget;
import io.suanpan.benchmarks.local.ClusterRun;
import io.suanpan.benchmarks.local.DrillRun;
import io.suanpan.benchmarks.local.MemberSettings;
import io.suanpan.benchmarks.local.SnapshotStallRun;
import io.suanpan.benchmarks.reconcile.ReconcileRun;
import io.suanpan.benchmarks.remote.NodeRun;
import io.suanpan.benchmarks.report.Json;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.ReportFolder;
import io.suanpan.benchmarks.report.ReportText;
import io.suanpan.benchmarks.report.TargetResult;
import io.suanpan.benchmarks.run.BenchRun;
import io.suanpan.benchmarks.run.LogSource;
import io.suanpan.benchmarks.run.PastRun;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.SearchGoal;
import io.suanpan.benchmarks.run.SnapshotBench;
import io.suanpan.benchmarks.statement.StatementRun;
import io.suanpan.benchmarks.suite.Suite;
import io.suanpan.benchmarks.suite.Targets;
import io.suanpan.node.cli.BuildInfo;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Terminal;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.compose.ClusterConnection;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.client.ClusterClientContext;
import io.suanpan.replication.member.MemberAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * {@code suanpan bench}: measures the throughput and latency of this machine, and checks that all results were right.
 */
@Command(name = "bench", sortOptions = false, usageHelpAutoWidth = true,
    subcommands = {SearchVerb.class, CompareVerb.class, RenderVerb.class, HelpVerb.class},
    customSynopsis = {"suanpan bench [@SCENARIO-FILE] [OPTIONS]", "       suanpan bench COMMAND"},
    descriptionHeading = "%n", description = {"Measures how many transfers this machine can process, and checks every result.", ""},
    commandListHeading = "%nCommands:%n",
    footer = {"", "More options: suanpan bench help run|cluster|snapshots|parts|reports",
        "Exit codes: 0 measured, 1 a check failed or the rate was missed, 2 usage."})
public final class BenchVerb extends Verb {

    @Mixin
    private BenchOptions options;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private SnapshotOptions snapshots;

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
    int search(final SearchGoal goal) throws IOException, InterruptedException {
        report.once("a search repeats its periods itself; use --times");
        options.search(goal);
        return call();
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        BenchOptions.require(isPlainRun() || !options.needsPlainRun(), "search, --payments, --legs, --arrival and --force-delay",
            "not possible with suites, drills, snapshots or parts");
        if (parts.micro() != null) {
            return MicroBenchmarks.run(parts.micro(), err());
        }
        options.settings(null);
        report.check();
        cluster.check();
        if (cluster.isElsewhere() || options.isKept()) {
            report.once("each run needs an empty ledger; remove --keep and --cluster HOST");
        }
        return isSuite() ? runSuite() : runOnce();
    }

    private boolean isSuite() {
        return report.isSuite() || cluster.isSuite() || isNetworkSuite();
    }

    private boolean isPlainRun() {
        return !(isSuite() || cluster.isDrill() || cluster.isSnapshot() || snapshots.isSnapshots() || parts.isStatements()
            || parts.isPast() || parts.isReconcile() || parts.micro() != null);
    }

    private boolean isNetworkSuite() {
        return options.isNetworkSuite() || report.hasRivals();
    }

    private int runOnce() throws IOException, InterruptedException {
        final ProgressLine progress = new ProgressLine(err(), Terminal.of(spec).errInteractive());
        final Report result = report.repeat() == 1 ? run(progress).put("version", BuildInfo.load().version())
            : Suite.of(Map.of("run", ReportOptions.arguments(spec))).repeat(report.repeat(), err()).get(0);
        progress.clear();
        final String durability = result.text("durability");
        final String kind = result.isSearch() ? "search" : result.text("scenario");
        report.keep(List.of(result), List.of(), kind + (durability.isEmpty() ? "" : "-" + durability), spec);
        final PrintWriter out = out();
        out.print(choice.format() == OutputFormat.JSON ? Json.write(result.members()) + '\n' : ReportText.of(result));
        out.flush();
        return result.isGood() ? ExitCode.OK : ExitCode.FAILED;
    }

    private Report run(final ProgressLine progress) throws IOException, InterruptedException {
        if (parts.isStatements()) {
            return new StatementRun(parts.postings(), options.seconds(), options.seed(),
                done -> progress.onProgress("posting", done, "")).run().put("seed", options.seed());
        }
        if (cluster.isElsewhere()) {
            return runElsewhere(cluster.elsewhere(), progress);
        }
        if (options.isInMemory() && !snapshots.isSnapshots() && !parts.isReconcile() && !parts.isPast() && !cluster.isLocal()) {
            final RunSettings settings = options.settings(null);
            return new BenchRun(settings, options.targets(settings), LogSource::journal, progress).run();
        }
        try (DataDirectory directory = options.openData()) {
            return runOn(directory.path(), progress);
        }
    }

    private Report runOn(final Path directory, final ProgressLine progress) throws IOException, InterruptedException {
        if (parts.isReconcile()) {
            return new ReconcileRun(parts.rows(), directory, task -> progress.onProgress(task, 0, "")).run();
        }
        if (cluster.isLocal()) {
            return runCluster(directory, progress);
        }
        final RunSettings settings = options.settings(directory);
        if (parts.isPast()) {
            if (!settings.history()) {
                throw VerbException.badInput("--past: needs --history");
            }
            return new PastRun(settings, parts.past(settings.retained()), LogSource::journal, progress).run();
        }
        if (settings.via() != null) {
            return new NodeRun(settings, progress).run();
        }
        return snapshots.isSnapshots() ? new SnapshotBench(settings, snapshots.context(), LogSource::journal, progress).run()
            : new BenchRun(settings, options.targets(settings), LogSource::journal, progress).run();
    }

    private Report runCluster(final Path directory, final ProgressLine progress) throws InterruptedException {
        final RunSettings settings = cluster.isDrill() ? options.drill(directory, ClusterOptions.DRILL_RATE)
            : options.settings(directory, Math.max(1, cluster.members()));
        final MemberSettings members = cluster.settings(settings, directory);
        if (cluster.isSnapshot()) {
            return new SnapshotStallRun(settings.population(), settings.shape(), members, snapshots.compression()).run();
        }
        return cluster.isDrill() ? new DrillRun(settings.population(), settings.shape(), settings.seed(), members).run()
            : new ClusterRun(settings, members, cluster.together(), cluster.ipc(), new ClusterClientContext(), progress).run();
    }

    private Report runElsewhere(final List<MemberAddress> members, final ProgressLine progress) throws InterruptedException {
        return new BenchRun(options.settings(null, members.size()), ignored -> {
            final ClusterConnection connection = new ClusterConnection(NodeSettings.defaults(), members);
            return new ClusterTarget(connection.client(), connection);
        }, LogSource::journal, progress).run();
    }

    private int runSuite() throws IOException, InterruptedException {
        final List<Report> reports = suite().repeat(report.repeat(), err());
        final List<TargetResult> verdicts = Targets.judge(reports);
        report.keep(reports, verdicts, suiteName(), spec);
        final PrintWriter out = out();
        switch (choice.format()) {
            case TEXT -> verdicts.forEach(verdict -> out.printf("%-8s %-52s %s%n%-61s target: %s%n", verdict.met() ? "met" : "NOT MET",
                verdict.what(), verdict.measured(), "", verdict.target()));
            case JSON -> {
                final Map<String, Object> results = ReportFolder.results(reports, verdicts);
                results.put("valid", reports.stream().allMatch(Report::isValid));
                results.put("version", BuildInfo.load().version());
                out.println(Json.write(results));
            }
        }
        out.flush();
        return reports.stream().allMatch(Report::isGood) ? ExitCode.OK : ExitCode.FAILED;
    }

    private String suiteName() {
        if (cluster.isSuite()) {
            return "cluster";
        }
        return report.hasRivals() ? "rivals" : options.isNetworkSuite() ? "network" : options.hasHistory() ? "history" : "suite";
    }

    private Suite suite() {
        try {
            return cluster.isSuite() ? Suite.cluster(options.accounts(), report.only(), options.shared())
                : isNetworkSuite() ? Suite.network(options.accounts(), report.hasRivals(), report.only(), options.shared())
                : options.hasHistory() ? Suite.history(options.accounts(), report.only(), options.shared())
                : Suite.engine(options.accounts(), report.only(), options.shared());
        } catch (final IllegalArgumentException e) {
            throw VerbException.badInput("--only: " + e.getMessage());
        }
    }
}
