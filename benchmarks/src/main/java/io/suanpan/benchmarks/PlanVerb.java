package io.suanpan.benchmarks;

import static io.suanpan.benchmarks.BenchOptions.require;

import io.suanpan.benchmarks.load.Mix;
import io.suanpan.benchmarks.plan.Calibration;
import io.suanpan.benchmarks.plan.CapacityPlan;
import io.suanpan.benchmarks.plan.Published;
import io.suanpan.benchmarks.plan.Wish;
import io.suanpan.benchmarks.remote.CrossingRun;
import io.suanpan.benchmarks.report.Environment;
import io.suanpan.benchmarks.report.Json;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.ReportFolder;
import io.suanpan.benchmarks.report.ReportText;
import io.suanpan.benchmarks.report.Results;
import io.suanpan.benchmarks.report.Unit;
import io.suanpan.benchmarks.run.JavaCommand;
import io.suanpan.benchmarks.suite.ChildRuns;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan plan}: calculates the machines for a load. */
@Command(name = "plan", sortOptions = false, usageHelpAutoWidth = true, customSynopsis = "suanpan plan --orders=N [OPTIONS]",
    descriptionHeading = "%n", description = {"Calculates which machines a load needs. The defaults are those of an acquirer.",
        "It answers at once from Suanpan's own measurements, unless you add --measure or --from.", ""},
    footer = {"", "Exit codes: 0 yes or probably, 1 any other answer, 2 usage."})
public final class PlanVerb extends Verb {
    private static final double DAY_SECONDS = 86_400;
    private static final int MOST_LEGS = 254;
    private static final double TOLERANCE = 0.2;

    @Option(names = "--orders", paramLabel = "N", description = "New orders a second at the peak. The other calls of --mix come on top.")
    private double orders;

    @Option(names = "--mix", paramLabel = "SHARES", defaultValue = "day", converter = MixText.class,
        description = "Shares of all calls, as in bench: " + MixText.HELP)
    private Mix mix;

    @Option(names = "--hold", paramLabel = "TIME", defaultValue = "10m", converter = DurationText.class,
        description = "Mean time for which an authorization stays open (default ${DEFAULT-VALUE}).")
    private double holdSeconds;

    @Option(names = "--legs", paramLabel = "N", defaultValue = "3",
        description = "Postings of each order: the sale and its fees (default ${DEFAULT-VALUE}).")
    private int legs;

    @Option(names = "--p99", paramLabel = "TIME", defaultValue = "50ms", converter = DurationText.class,
        description = "Time within which 99 %% of the orders must be answered (default ${DEFAULT-VALUE}).")
    private double p99Seconds;

    @Option(names = "--accounts", paramLabel = "N", defaultValue = "1000000", description = "Accounts (default ${DEFAULT-VALUE}).")
    private long accounts;

    @Option(names = "--daily", paramLabel = "N", description = "Orders a day (default: a tenth of the peak rate, all day).")
    private double daily;

    @Option(names = "--keep", paramLabel = "TIME", defaultValue = "5y", converter = DurationText.class,
        description = "Time for which the journal is kept (default ${DEFAULT-VALUE}).")
    private double keepSeconds;

    @Option(names = "--lifetime", paramLabel = "TIME", defaultValue = "3y", converter = DurationText.class,
        description = "Time for which a machine's disk must last, because the history only grows (default ${DEFAULT-VALUE}).")
    private double lifetimeSeconds;

    @Option(names = "--remember", order = Verb.RARE, paramLabel = "TIME", converter = DurationText.class,
        description = "Plans nodes that forget an order after this time, with history.keep-for. They then pay its repeat again.")
    private double rememberSeconds;

    @Option(names = "--numbers", paramLabel = "rising|random", defaultValue = "rising",
        description = "Order numbers; random ones need more memory (default ${DEFAULT-VALUE}).")
    private String numbers;

    @Option(names = "--members", paramLabel = "1|3|5", defaultValue = "3",
        description = "Members of a cluster; 1 = a standalone node (default ${DEFAULT-VALUE}).")
    private int members;

    @Option(names = "--force", paramLabel = "TIME", converter = DurationText.class,
        description = "Duration of an fsync on the disk that you plan to use (default: as measured).")
    private double fsyncSeconds;

    @Option(names = "--crossing", paramLabel = "PERCENT", defaultValue = "0",
        description = "If one cluster is not enough: share of cross-shard payments (default ${DEFAULT-VALUE}).")
    private double crossingPercent;

    @Option(names = "--crossing-from", order = Verb.RARE, paramLabel = "DIR",
        description = "Report folder of your bench --crossing (default: the figures of Suanpan's own run).")
    private Path crossingFrom;

    @Option(names = "--measure", description = "First measures this machine and the disk of the working directory, for about four minutes.")
    private boolean measures;

    @Option(names = "--seconds", order = Verb.RARE, paramLabel = "SECONDS", defaultValue = "5",
        description = "With --measure: duration of each measured period (default ${DEFAULT-VALUE}).")
    private double seconds;

    @Option(names = "--from", paramLabel = "DIR", description = "Uses the measurements in this report folder of plan or bench.")
    private Path from;

    @Option(names = "--check", order = Verb.RARE, paramLabel = "DIR",
        description = "Tests the planner: predicts the throughput in this report folder from that of --from, within 20 %%.")
    private Path check;

    @Option(names = "--report", paramLabel = "DIR", defaultValue = "plans",
        description = "Directory for the folder with the plan's page and measurements (default ${DEFAULT-VALUE}).")
    private Path report;

    @Mixin
    private OutputFormat.Choice choice;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (check != null) {
            require(from != null && choice.format() == OutputFormat.TEXT, "--check", "needs --from, and prints only text");
            return check(read("--from", from), read("--check", check));
        }
        require(!measures || from == null, "--measure and --from", "use only one of them");
        final Wish wish = wish();
        require(measures || !isGiven("--seconds"), "--seconds", "needs --measure");
        require(!Files.isRegularFile(report), "--report", "must be a directory");
        final List<Report> crossing = crossingFrom == null ? List.of() : crossingRuns();
        final Calibration calibration = with(calibration(wish), crossing);
        final Report plan = new CapacityPlan(wish, calibration).report();
        final String text = ReportText.answer(plan);
        out().append(choice.format() == OutputFormat.JSON ? Json.write(plan.members()) + '\n' : text).flush();
        final ReportFolder folder = new ReportFolder(report, LocalDate.now(ZoneId.systemDefault()), "plan", ReportOptions.command(spec),
            calibration.source().environment());
        ReportOptions.announce(spec, folder.write(Stream.concat(Stream.of(plan), calibration.reports().stream()).toList()));
        return plan.isGood() ? ExitCode.OK : ExitCode.FAILED;
    }

    private boolean isGiven(final String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    private Wish wish() {
        require(legs >= 1 && legs <= MOST_LEGS, "--legs", "must be 1 to " + MOST_LEGS);
        require(orders >= 0.01 && orders * legs <= 1e9, "--orders", "is required, and must be 0.01 to 1000000000 / --legs");
        require(p99Seconds >= 1e-6 && p99Seconds <= 60, "--p99", "must be 1us to 60s");
        require(accounts >= 2 && accounts <= 100_000_000_000L, "--accounts", "must be 2 to 100000000000");
        require(daily >= 0 && daily <= orders * DAY_SECONDS, "--daily", "must be 0 to --orders × 86400");
        require(keepSeconds >= DAY_SECONDS, "--keep", "must be at least 1d");
        final boolean forgets = isGiven("--remember");
        final double historySeconds = forgets ? rememberSeconds : lifetimeSeconds;
        require(!forgets || !isGiven("--lifetime"), "--lifetime and --remember", "use only one of them");
        require(historySeconds >= DAY_SECONDS, forgets ? "--remember" : "--lifetime", "must be at least 1d");
        require(members == 1 || members == 3 || members == 5, "--members", "must be 1, 3 or 5");
        require(numbers.matches("rising|random"), "--numbers", "must be rising or random");
        require(crossingPercent >= 0 && crossingPercent <= 100, "--crossing", "must be 0 to 100");
        require(seconds >= 0.01 && seconds <= 600, "--seconds", "must be 0.01 to 600");
        return new Wish(orders, legs, p99Seconds * 1e6, accounts, daily, keepSeconds / DAY_SECONDS,
            historySeconds / DAY_SECONDS, members, fsyncSeconds * 1e6, crossingPercent / 100,
            numbers.equals("random"), forgets, mix, holdSeconds);
    }

    private List<Report> crossingRuns() {
        try {
            final List<Report> runs = Results.read(crossingFrom).runs().stream()
                .filter(run -> CrossingRun.SCENARIO.equals(run.text("scenario")) && run.isValid())
                .map(run -> Report.of(CrossingRun.SCENARIO, run.members())).toList();
            require(!runs.isEmpty(), "--crossing-from", "has no valid run of bench --crossing");
            return runs;
        } catch (final IOException e) {
            throw VerbException.badInput("--crossing-from: " + e.getMessage());
        }
    }

    private static Calibration with(final Calibration calibration, final List<Report> more) {
        final Results source = calibration.source();
        return Calibration.of(new Results(source.title(), source.command(), source.environment(),
            Stream.concat(source.runs().stream(), more.stream()).toList()));
    }

    private Calibration calibration(final Wish wish) throws IOException, InterruptedException {
        if (from != null) {
            return read("--from", from);
        }
        if (measures) {
            return calibrate(wish);
        }
        err().println("This plan uses Suanpan's report " + Published.ORDERS.title() + ". Add --measure to use this machine's speed.");
        return Calibration.of(Published.ORDERS);
    }

    private Calibration calibrate(final Wish wish) throws IOException, InterruptedException {
        err().println("Measuring this machine: the mix in batches, and then one at a time, through the TCP port.");
        final List<Report> runs = ChildRuns.repeat(ChildRuns.commands(JavaCommand.shipped(), Calibration.runs(wish, seconds)), 1, err());
        try {
            return Calibration.of(new Results("the calibration", "", Environment.of(Path.of("")), runs));
        } catch (final IllegalArgumentException e) {
            throw VerbException.failed(e.getMessage(), e);
        }
    }

    private static Calibration read(final String option, final Path folder) {
        try {
            return Calibration.of(Results.read(folder));
        } catch (final IOException | IllegalArgumentException e) {
            throw VerbException.badInput(option + ": " + e.getMessage());
        }
    }

    private int check(final Calibration known, final Calibration other) {
        final double predicted = known.predict(other.fsyncUs(), other.cores());
        final double measured = Calibration.ceiling(other.engine());
        final double error = predicted / measured - 1;
        out().printf(Locale.ROOT, "%s, forced write %s: %s predicted, %s measured (%+.0f %%)%n",
            other.source().machine(), Unit.MICROSECONDS.text(other.fsyncUs()), Unit.RATE.text(predicted), Unit.RATE.text(measured),
            100 * error).flush();
        return Math.abs(error) <= TOLERANCE ? ExitCode.OK : ExitCode.FAILED;
    }
}
