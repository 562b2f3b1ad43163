package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.OrderFlow;
import io.suanpan.benchmarks.measure.MemoryLog;
import io.suanpan.benchmarks.report.RateLog;
import io.suanpan.benchmarks.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Run of a load on one target. It opens the accounts, fills the memory, warms up and measures. Then it compares the books with those that
 * the load has kept. For one use, by one thread.
 */
public final class OrderRun {
    private final RunSettings settings;
    private final Progress progress;
    private final Report report;

    public OrderRun(final RunSettings settings, final Progress progress) {
        this.settings = settings;
        this.progress = progress;
        this.report = settings.report(Report.ORDERS).put("fees", settings.orders().byRule() ? "rule" : "legs")
            .put("preload", settings.orders().preload())
            .put("call", settings.isRival() ? null : settings.orders().isOrderCall() ? "pay_order" : "pay");
    }

    /**
     * Measures a target, and closes it.
     *
     * @param echo opens the server or cluster that only echoes, if the settings ask for it
     * @return the report, valid or not
     */
    public Report run(final OrderTarget target, final Target.Factory echo) throws IOException, InterruptedException {
        final OrderFlow flow;
        try (target) {
            report.put("files", Files.getFileStore(settings.directory()).type());
            final Phases phases = open(target);
            flow = phases.flow();
            measure(phases, target);
            if (settings.orders().feed() && !settings.isRival()) {
                new FeedRun(settings, target, report, progress).run(flow.orders(),
                    (rate, seconds) -> phases.measure("paying beside the feed", settings.shape().paced(rate), seconds).figures());
            }
            final Yardsticks yardsticks = new Yardsticks(settings, progress);
            yardsticks.measure();
            yardsticks.addTo(report);
            check(phases, target);
        }
        final Path history = settings.nodeDirectory(0).resolve("history");
        if (Files.exists(history) && report.isValid()) { // a node that has stopped has written its buffers
            final double bytes = (double) HistoryFiles.bytes(history);
            report.put("history_bytes_per_order", bytes / flow.orders()).put("history_bytes_per_posting", bytes / flow.books().postings());
        }
        if (settings.orders().echo() && report.isValid()) {
            try (Target bare = echo.open(settings)) {
                measureEcho(bare);
            }
        }
        return report;
    }

    /** Brings a target to the state in which {@link #run} warms it up, for a caller that measures by itself. */
    Phases fill(final OrderTarget target) throws IOException, InterruptedException {
        final Phases phases = open(target);
        fillMemory(phases);
        preload(phases);
        return phases;
    }

    private Phases open(final OrderTarget target) throws IOException, InterruptedException {
        final Phases phases = new Phases(settings, target, new Audit(report, settings), progress);
        phases.openAccounts();
        target.setFees();
        return phases;
    }

    private void fillMemory(final Phases phases) throws InterruptedException {
        phases.pay(settings.retained() / settings.orders().legs() + 1L);
    }

    private void preload(final Phases phases) throws InterruptedException {
        phases.pay(settings.orders().preload() - phases.flow().orders());
    }

    private void measure(final Phases phases, final OrderTarget target) throws IOException, InterruptedException {
        final boolean seesNode = !settings.isRival() && !target.servers().isEmpty(); // a database can have many processes
        try (MemoryLog memory = new MemoryLog(target.servers(), phases.flow()::orders)) {
            if (settings.orders().count() > 0) {
                measureCalls(phases, target);
            } else {
                fillMemory(phases);
                report.put("server_full_bytes", seesNode ? memory.read() : null);
                preload(phases);
                phases.warmUp(report);
                measureTime(phases, target);
            }
            report.put("orders", phases.flow().orders());
            if (seesNode) {
                report.put("server_end_bytes", memory.read()).put("server_most_bytes", memory.mostBytes())
                    .put(Report.MEMORY_LOG, memory.points());
            }
        }
        if (seesNode && isFlatOut() && settings.orders().mix().weights().size() > 1 && !settings.orders().hasCurve()) {
            new CostMeter(settings, phases, target).measure(report);
        }
    }

    private boolean isFlatOut() {
        return settings.shape().isClosed() && settings.search() == null;
    }

    private void measureTime(final Phases phases, final OrderTarget target) throws InterruptedException {
        if (isFlatOut()) {
            measureRate(phases, target, settings.seconds()).addRates(report);
        } else if (settings.search() == null) {
            report.putAll(phases.measure("measuring", settings.shape(), settings.seconds()).figures());
        } else {
            phases.search(report);
        }
        if (settings.orders().hasCurve()) {
            new LatencyCurve(settings, report).measure(phases, "", List.of(LatencyCurve.CALLERS, 1));
        } else if (settings.orders().echo()) {
            phases.measure("warming up", half(), settings.warmupSeconds() / 4);
            final Phases.Period period = phases.measure("measuring half of the rate", half(), settings.seconds());
            report.put("half_per_s", period.figures().number("commands_per_s")).latencies("half", period.latencies());
        }
    }

    /** One load makes all calls, from the first order on. */
    private void measureCalls(final Phases phases, final OrderTarget target) throws IOException, InterruptedException {
        phases.flow().use(settings.orders().mix(), settings.orders().count());
        measureRate(phases, target, Double.POSITIVE_INFINITY).addWindows(report, settings.orders().count());
        phases.flow().use(settings.orders().mix());
        report.members().keySet().removeAll(List.of(Report.STAGES, "driver_cores")); // these lack the threads that have ended
        if (target.isRunning()) { // a history that puts off its work makes the rate look better
            report.put("index_behind_records", target.historyMetrics().get("index_behind_records"));
        }
    }

    /** Measures the highest rate. The report counts the calls of each kind, because a young flow can lack orders for some. */
    private RateLog measureRate(final Phases phases, final OrderTarget target, final double seconds) throws InterruptedException {
        final RateLog rates = new RateLog();
        final Map<CallKind, Long> before = Stream.of(CallKind.values())
            .collect(Collectors.toMap(kind -> kind, kind -> phases.flow().sent(kind::equals)));
        report.putAll(phases.measure("measuring", settings.shape(), seconds, new Timeline(target, rates)).figures());
        final Map<String, Long> sent = new LinkedHashMap<>();
        settings.orders().mix().weights().keySet()
            .forEach(kind -> sent.put(kind.text(), phases.flow().sent(kind::equals) - before.get(kind)));
        report.put("sent", sent);
        return rates;
    }

    private LoadShape half() {
        return settings.shape().paced(report.number("commands_per_s") / 2);
    }

    /** Restarts a node, and checks the books and the servers. Returns the report with these checks. */
    Report check(final Phases phases, final OrderTarget target) throws IOException, InterruptedException {
        if (!target.isRunning()) {
            report.check("the servers run", false, "one has ended");
            return report;
        }
        progress.onProgress("restarting a node", 0, "");
        target.restart(report);
        if (settings.orders().hasCurve() && settings.via() != null && settings.members() == 0) {
            new LatencyCurve(settings, report).measureFirstSeconds(phases);
        }
        phases.checkBooks();
        final List<LoadOrder> samples = phases.flow().samples();
        int found = 0;
        for (final LoadOrder order : samples) {
            found += target.finds(order) ? 1 : 0;
        }
        report.check("sampled orders found", found == samples.size() && found > 0, found + " of " + samples.size());
        target.check(report);
        return report;
    }

    private void measureEcho(final Target echo) throws InterruptedException {
        final Audit echoes = new Audit(report, settings);
        final Phases phases = new Phases(settings, echo, echoes, progress);
        if (settings.orders().hasCurve()) {
            new LatencyCurve(settings, report).measure(phases, "echo_", settings.members() == 0 ? List.of(1) : List.of());
        } else {
            phases.measure("warming up", half(), settings.warmupSeconds() / 2);
            report.latencies("echo", phases.measure("measuring an echo", half(), settings.seconds()).latencies());
        }
        echoes.checkAnswers("every batch echoed");
    }
}
