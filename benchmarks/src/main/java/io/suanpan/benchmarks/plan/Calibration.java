package io.suanpan.benchmarks.plan;

import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.Results;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Measurements on which a plan rests, and the model that carries them over to another machine.
 *
 * <p>A node is a pipeline of {@link Stages}. The slowest stage limits its rate, with one fsync for each journal entry. So does
 * the sum of all stages, if cores are few. A report without the stages' times gives no more than its measured rate.
 *
 * @param source  report that contains the runs
 * @param engine  run in batches at full speed: of orders on a standalone node, or of transfers on the engine alone
 * @param port    run of single payments through a network port; null = none
 * @param cluster run of the same orders in batches on a cluster; null = none
 */
public record Calibration(Results source, Report engine, Report port, Report cluster) {
    private static final int LEAST_ACCOUNTS = 100;
    private static final int MOST_ACCOUNTS = 1_000_000;
    private static final double MOST_RETAINED = 1_000_000;
    private static final double RETAINED_A_SECOND = 200_000;
    /** Fewer payments a second give too few values for a 99th percentile. */
    private static final double LEAST_PAYMENTS = 1_000;
    /** Limit from which on a node can afford fewer, larger writes. Virtual machines then pause less. */
    private static final double ROOMY_P99_US = 5_000;
    /** Values for older reports, which do not contain them. */
    private static final double USUAL_ENTRY_COMMANDS = 4_096;
    private static final double USUAL_FSYNC_US = 200;

    /**
     * Lists the runs that calibrate a plan.
     *
     * @param seconds duration of a measured period
     * @return arguments of {@code bench} by the name of the run
     */
    public static Map<String, List<String>> runs(final Wish wish, final double seconds) {
        final String all = "--mix " + wish.mix() + " --legs " + Math.min(wish.legs(), LoadOrder.MOST_LEGS) + " --seconds " + seconds
            + " --warmup " + 2 * seconds + " --accounts " + Math.max(LEAST_ACCOUNTS, Math.min(wish.accounts(), MOST_ACCOUNTS))
            + " --retained " + Math.round(Math.min(MOST_RETAINED, seconds * RETAINED_A_SECOND));
        final String search = "search --times 1 --arrival poisson --p99 " + Math.round(wish.p99Us()) + "us --batch 1 --rate "
            + Math.max(LEAST_PAYMENTS, wish.payments() * wish.callsAnOrder()) + " " + all + " --warmup " + 5 * seconds
            + (wish.p99Us() >= ROOMY_P99_US ? " --entry-interval 1ms" : "");
        final Map<String, List<String>> runs = new TreeMap<>(Map.of("engine", words(all), "port", words(search)));
        if (wish.isCluster()) { // members that share busy cores must not take a pause for the death of their leader
            runs.put("cluster", words(all + " --members " + wish.members() + " --timeouts patient --warmup " + 5 * seconds));
        }
        return runs;
    }

    private static List<String> words(final String line) {
        return List.of(line.split(" ", -1));
    }

    /**
     * Selects the runs of a report that are most like a node in production.
     *
     * @throws IllegalArgumentException if a run is invalid, or none is suitable
     */
    public static Calibration of(final Results source) {
        for (final Report run : source.runs()) {
            if (!run.isValid()) {
                throw new IllegalArgumentException("the run " + run.name() + " is " + run.headline());
            }
        }
        final boolean hasOrders = source.runs().stream().anyMatch(Report::hasOrders);
        final List<Report> alike = source.runs().stream().filter(run -> "suanpan".equals(run.text("engine")) && ceiling(run) > 0
            && (hasOrders ? "numbers".equals(run.text("ids")) : "transfer".equals(run.text("scenario")))).toList();
        final List<Report> durable = alike.stream().filter(run -> "disk".equals(run.text("durability"))).toList();
        final Report engine = durable.stream().filter(run -> hasOrders != run.text("via").isEmpty() && isBulk(run))
            .max(Comparator.comparing((final Report run) -> run.isTrue("history")).thenComparingDouble(run -> -run.number("accounts"))
                .thenComparingDouble(Calibration::ceiling))
            .orElseThrow(() -> new IllegalArgumentException(source.title()
                + " has no run of orders or transfers in batches, at full speed, with durability disk; use a report of plan or bench"));
        return new Calibration(source, engine, durable.stream().filter(run -> !run.text("via").isEmpty() && isSingle(run))
            .max(Comparator.comparing(Report::isSearch).thenComparingDouble(Calibration::ceiling)).orElse(null),
            alike.stream().filter(run -> hasOrders && run.number("members") > 1 && isBulk(run))
                .max(Comparator.comparing(run -> "cluster+disk".equals(run.text("durability")))).orElse(null));
    }

    private static boolean isBulk(final Report run) {
        return run.number("offered") == 0 && !isSingle(run);
    }

    private static boolean isSingle(final Report run) {
        return run.number("batch") * transfersACommand(run) == legs(run);
    }

    /** An order is one command for all its legs. */
    static double transfersACommand(final Report run) {
        return run.hasOrders() ? legs(run) : 1;
    }

    static double legs(final Report run) {
        return Math.max(1, run.number("legs"));
    }

    /** Most legs of a measured payment. */
    int mostLegs() {
        return (int) Stream.of(engine, port, cluster).filter(Objects::nonNull).mapToDouble(Calibration::legs).max().orElseThrow();
    }

    /** Highest throughput of a run, in transfers a second. */
    public static double ceiling(final Report run) {
        return (run.isSearch() ? run.number("ceiling_per_s") : calls(run)) * transfersACommand(run);
    }

    /** Calls a second. Of a report that names no mix, only the accepted ones count, because all its calls count as payments. */
    static double calls(final Report run) {
        return run.number(run.text(Report.MIX).isEmpty() ? "tps" : "commands_per_s");
    }

    /** Run of payments between two ledgers; null = none. */
    public Report crossing() {
        return source.runs().stream().filter(run -> "crossing".equals(run.text("scenario")) && run.number("tps") > 0)
            .reduce((earlier, later) -> later).orElse(null);
    }

    /** The selected runs. */
    public List<Report> reports() {
        return Stream.of(engine, port, cluster, crossing()).filter(Objects::nonNull).toList();
    }

    /** Number of cores of the measured machine. */
    public int cores() {
        return Integer.parseInt(source.environment().get("cores"));
    }

    /** Median time of an fsync, with the delay that the run added. */
    public double fsyncUs() {
        return (bareFsyncUs() > 0 ? bareFsyncUs() : USUAL_FSYNC_US) + engine.number("force_delay_us");
    }

    /** Median time of an fsync; 0 = no run measured it. */
    double bareFsyncUs() {
        return source.runs().stream().mapToDouble(run -> run.number("force_p50_us")).max().orElse(0);
    }

    double entryCommands() {
        return engine.number("entry_commands") > 0 ? engine.number("entry_commands") * transfersACommand(engine) : USUAL_ENTRY_COMMANDS;
    }

    /** Share of a transfer in the fsync of its journal entry. */
    double waitNs(final double otherFsyncUs) {
        return 1e3 * Math.max(otherFsyncUs, fsyncUs()) / entryCommands();
    }

    /** Predicts the highest throughput with another disk and number of cores, which also make the load, in transfers a second. */
    public double predict(final double otherFsyncUs, final int otherCores) {
        final Stages stages = Stages.of(engine);
        if (stages.areKnown()) {
            final double loadNs = 1e9 * engine.number("cpu_cores") / ceiling(engine);
            return Math.min(stages.rate(waitNs(otherFsyncUs)), 1e9 * otherCores / (stages.totalNs() + loadNs));
        }
        final double roundSeconds = entryCommands() / ceiling(engine) + Math.max(0, otherFsyncUs - fsyncUs()) / 1e6;
        return Math.min(entryCommands() / roundSeconds,
            ceiling(engine) * otherCores / (engine.number("cpu_cores") + engine.number("server_cores")));
    }
}
