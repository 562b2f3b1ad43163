package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.measure.MemoryLog;
import io.suanpan.benchmarks.measure.ThreadTimes;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.JavaCommand;
import io.suanpan.benchmarks.run.Progress;
import io.suanpan.benchmarks.tail.Turn;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * Measures {@code suanpan night} for a {@link SaleDay} that has left the node's memory. Node and tool are processes of their own, and
 * the node takes single payments of the next day meanwhile. For one use.
 */
public final class DayRun extends PartRun {
    private static final int RATE = 200;
    private static final int LEAST_RETAINED = 1 << 14;
    private static final int MOST_RETAINED = 1 << 18;
    private static final long LEAST_CACHE_BYTES = 8 << 20;
    /** The history's cache has room for a few percent of the day. */
    private static final int CACHE_BYTES_AN_ORDER = 3;
    /** A node that needs fewer cores has finished its merges. */
    private static final double QUIET_CORES = 0.2;
    private static final int TURNS_A_SECOND = 4;

    private final SaleDay day;
    private final List<String> program;
    private final int rate;
    private final Report report = new Report("night");
    private long nextOrder;

    /**
     * Prepares a run in an empty directory.
     *
     * @param launcher of the build that is measured; null = this build
     * @param rate     payments a second during the night; 0 = the default
     */
    public DayRun(final long orders, final Path launcher, final int rate, final Path directory, final Progress progress) {
        super(directory, progress);
        this.rate = rate == 0 ? RATE : rate;
        day = new SaleDay(orders, LocalDate.now(ZoneOffset.UTC).minusDays(1));
        program = launcher == null ? JavaCommand.launched() : List.of(launcher.toString());
        nextOrder = orders;
    }

    /** Pays the day and closes it. Payments without a night are measured before and after it, for {@code seconds} each. */
    public Report run(final double warmupSeconds, final double seconds) throws IOException, InterruptedException {
        progress.onProgress("writing the bill", 0, "");
        final Path plan = day.write(directory);
        final long retained = Math.max(LEAST_RETAINED, Math.min(MOST_RETAINED, day.orders() / 4));
        final long accounts = SaleDay.FIRST_MERCHANT + day.merchants();
        try (NodeProcess node = start(program, "data", "ledger { accounts = " + 2 * accounts + ", holds = " + 2 * accounts
            + ", transfers = " + retained + " }, history.cache-bytes = "
            + Math.max(LEAST_CACHE_BYTES, CACHE_BYTES_AN_ORDER * day.orders()))) {
            node.awaitReady();
            try (SuanpanClient connected = node.connect()) {
                client = connected.within(PATIENCE);
                pay(accounts, retained);
                final Effort warmup = new Effort();
                while (warmup.seconds() < warmupSeconds && payAlone(2, new Histogram(3)) > QUIET_CORES) {
                    progress.onProgress("warm-up", warmup.seconds() / warmupSeconds, "");
                }
                measure(node, plan, seconds);
                check();
            }
        }
        return report;
    }

    private void pay(final long accounts, final long retained) throws IOException {
        send("opening", SaleDay.FIRST_MERCHANT - 1, i -> Command.openAccount(i + 1).ledger(LEDGER).code(1));
        final boolean confirms = knowsConfirmations();
        send("opening", accounts - SaleDay.FIRST_MERCHANT, i -> merchant(SaleDay.FIRST_MERCHANT + i, confirms));
        send("opening", 2, i -> i == 0 ? Command.dayCut(day.date()) : SaleDay.rule());
        final Effort paying = new Effort();
        send("paying", day.orders() + day.refunds(), day::step);
        report.put("orders", day.orders()).put("refunds", day.refunds()).put("merchants", day.merchants())
            .put("paying_cpu_ns_per_order", paying.nodeCpuNs() / day.orders());
        send("day-cut", 1, i -> Command.dayCut(day.date().plusDays(1)));
        send("the next day", retained / LoadOrder.LEGS + 1, i -> day.sale(nextOrder++));
    }

    /** Each build gets its merchants as its manual opens them. Builds up to 0.7.0 refuse the flag, and withhold by a list. */
    private boolean knowsConfirmations() {
        try {
            return client.execute(merchant(SaleDay.FIRST_MERCHANT + day.merchants(), true)).status() == Outcome.Status.SUCCEEDED;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static Command merchant(final long id, final boolean confirms) {
        final Command opening = Command.openAccount(id).ledger(LEDGER).code(2002).debitsMustNotExceedCredits();
        return confirms ? opening.needsConfirmation() : opening;
    }

    private void measure(final NodeProcess node, final Path plan, final double seconds) throws IOException, InterruptedException {
        final Histogram alone = new Histogram(3);
        final Histogram beside = new Histogram(3);
        final double coresBefore = payAlone(seconds, alone);
        final long childrenNs = ThreadTimes.endedChildrenNs();
        final Effort effort = new Effort();
        night(node, plan, beside);
        final double nightSeconds = effort.seconds();
        final long allNodeNs = effort.nodeCpuNs();
        final long toolNs = ThreadTimes.endedChildrenNs() - childrenNs;
        final double paymentCores = Math.min(coresBefore, payAlone(seconds, alone));
        final long nodeNs = Math.max(0, allNodeNs - Math.round(paymentCores * nightSeconds * 1e9));
        report.put("tps", day.orders() / nightSeconds).put("seconds", nightSeconds)
            .put("night_cpu_ns_per_order", (nodeNs + toolNs) / day.orders()).put("node_cpu_ns_per_order", nodeNs / day.orders())
            .put("tool_cpu_ns_per_order", toolNs / day.orders()).put("payments_per_s", rate).put("payments_cores", paymentCores);
        report.latencies("without_night", alone);
        report.latencies("during_night", beside);
    }

    private void night(final NodeProcess node, final Path plan, final Histogram latencies) throws IOException, InterruptedException {
        progress.onProgress("the night", 0, "");
        final Path log = directory.resolve("night.log");
        final Process tool = new ProcessBuilder(Stream.concat(program.stream(),
            Stream.of("night", "--plan", plan.toString(), "--node", "http://127.0.0.1:" + node.http().getPort())).toList())
            .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try (MemoryLog ofTool = new MemoryLog(List.of(tool.toHandle()), () -> 0);
            MemoryLog ofNode = new MemoryLog(List.of(node.handle()), () -> 0)) {
            final long before = ofNode.read();
            while (tool.isAlive()) {
                turn(latencies);
                ofTool.read();
            }
            report.put("tool_memory_bytes", ofTool.mostBytes()).put("node_memory_growth_bytes", ofNode.mostBytes() - before);
        } finally {
            tool.destroyForcibly();
        }
        if (tool.waitFor() != 0) {
            throw new IOException("the end-of-day run has ended with exit code " + tool.exitValue() + ":\n" + Files.readString(log));
        }
    }

    /** Returns the cores that the node has used. */
    private double payAlone(final double seconds, final Histogram latencies) throws IOException, InterruptedException {
        final Effort effort = new Effort();
        while (effort.seconds() < seconds) {
            turn(latencies);
        }
        return effort.nodeCpuNs() / 1e9 / effort.seconds();
    }

    private void turn(final Histogram latencies) throws IOException, InterruptedException {
        new Turn(rate, Math.max(2, rate / TURNS_A_SECOND)).run(this::payOne).addTo(latencies);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the turn gets each failure
    private void payOne(final Turn turn, final int call) {
        client.submit(day.sale(nextOrder++)).whenComplete((outcome, failure) -> {
            if (failure == null && outcome.status() == Outcome.Status.SUCCEEDED) {
                turn.onPaid(call);
            } else {
                turn.onFailure(failure == null ? outcome : failure);
            }
        });
    }

    private void check() throws IOException {
        check("the payouts are what the day owes", client.execute(Account.read(SaleDay.BANK)).creditsPending(), day.owed());
        try (Stream<String> open = Files.lines(directory.resolve("nights/open-pay.csv"));
            Stream<Path> statements = Files.list(directory.resolve("payouts/statements-" + day.date()))) {
            check("only the rows that the books lack are open", open.count() - 1, day.unbooked());
            check("every merchant has its statement", statements.count(), day.merchants());
        }
    }

    private void check(final String what, final long found, final long expected) {
        report.check(what, found == expected, found + " = " + expected);
    }
}
