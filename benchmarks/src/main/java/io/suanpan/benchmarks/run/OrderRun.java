package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Order;
import io.suanpan.benchmarks.load.OrderFlow;
import io.suanpan.benchmarks.measure.MemoryLog;
import io.suanpan.benchmarks.report.RateLog;
import io.suanpan.benchmarks.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.ToLongFunction;

/** Run of the scenario {@code orders}. It compares the books with those that its load has kept. For one use, by one thread. */
public final class OrderRun extends LoadRun {
    private List<OrderFlow> flows = List.of();

    /** Prepares a run whose settings have {@link RunSettings#orders()}. */
    public OrderRun(final RunSettings settings, final Progress progress) {
        super(settings, progress, settings.scenario().toString(), true);
        report.put("legs", settings.orders().legs())
            .put("fees", settings.orders().byRule() ? "rule" : "legs").put("preload", settings.orders().preload())
            .put("call", settings.isRival() ? null : settings.orders().isOrderCall() ? "pay_order" : "pay");
    }

    /**
     * Measures a target, and closes it.
     *
     * @param echo opens the server or cluster that only echoes, if the settings ask for it
     * @return the report, valid or not
     */
    public Report run(final OrderTarget target, final Target.Factory echo) throws IOException, InterruptedException {
        try (target) {
            report.put("files", Files.getFileStore(settings.directory()).type());
            final Phases phases = open(target);
            if (settings.orders().count() > 0) {
                measureWithoutBreak(phases, target);
            } else {
                measure(phases, target);
            }
            if (settings.orders().feed() && !settings.isRival()) {
                new FeedRun(settings, target, report, progress).run(sum(OrderFlow::orders),
                    (rate, seconds) -> phases.measure("paying beside the feed", settings.shape().paced(rate), seconds).figures());
            }
            final Yardsticks yardsticks = new Yardsticks(settings, progress);
            yardsticks.measure();
            yardsticks.addTo(report);
            check(phases, target);
        }
        if (settings.history() && report.isValid()) { // a node that has stopped has written its buffers
            report.put("history_bytes_per_order", (double) HistoryFiles.bytes(settings.historyDirectory()) / sum(OrderFlow::orders));
        }
        if (settings.orders().echo() && report.isValid()) {
            try (Target bare = echo.open(settings, LogSource::journal)) {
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
        final Phases phases = begin(target);
        flows = phases.workloads().stream().map(OrderFlow.class::cast).toList();
        target.setFees();
        return phases;
    }

    private void fillMemory(final Phases phases) throws IOException, InterruptedException {
        phases.order(settings.retained() / settings.orders().legs() + 1L);
    }

    private void preload(final Phases phases) throws IOException, InterruptedException {
        phases.order(settings.orders().preload() - sum(OrderFlow::orders));
    }

    private void measure(final Phases phases, final OrderTarget target) throws IOException, InterruptedException {
        try (MemoryLog memory = new MemoryLog(target.servers(), () -> sum(OrderFlow::orders))) {
            fillMemory(phases);
            final long fullBytes = memory.read();
            preload(phases);
            phases.warmUp(report);
            measure(phases);
            if (settings.orders().hasCurve()) {
                new LatencyCurve(settings, report).measure(phases, "", List.of(LatencyCurve.CALLERS, 1));
            } else if (settings.orders().echo()) {
                phases.measure("warming up", half(), settings.warmupSeconds() / 4);
                final Phases.Period period = phases.measure("measuring half of the rate", half(), settings.seconds());
                report.put("half_per_s", period.figures().number("commands_per_s")).latencies("half", period.latencies());
            }
            report.put("orders", sum(OrderFlow::orders));
            if (!settings.isRival()) { // the memory of a database can be in shared buffers, and in many processes
                report.put("server_full_bytes", fullBytes).put("server_end_bytes", memory.read())
                    .put("server_most_bytes", memory.mostBytes()).put(Report.MEMORY_LOG, memory.points());
            }
        }
    }

    /** One load pays all orders, from the first on. It ends when the flows have no more. */
    private void measureWithoutBreak(final Phases phases, final OrderTarget target) throws IOException, InterruptedException {
        final RateLog rates = new RateLog(settings.orders().count());
        try (MemoryLog memory = new MemoryLog(target.servers(), () -> sum(OrderFlow::orders))) {
            report.putAll(
                phases.measure("paying orders", settings.shape(), Double.POSITIVE_INFINITY, new Timeline(target, rates)).figures());
            report.members().keySet().removeAll(List.of(Report.STAGES, "driver_cores")); // these lack the threads that have ended
            report.put("orders", sum(OrderFlow::orders)).put("server_end_bytes", memory.read())
                .put("server_most_bytes", memory.mostBytes()).put(Report.MEMORY_LOG, memory.points());
        }
        rates.addTo(report);
        if (target.isRunning()) { // a history that puts off its work makes the rate look better
            report.put("index_behind_records", target.historyMetrics().get("index_behind_records"));
        }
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
        final long paid = sum(OrderFlow::orders) + sum(OrderFlow::refunds);
        audit.expect(sum(OrderFlow::amount), paid * settings.orders().legs(), paid + sum(OrderFlow::declines));
        final long fingerprint = phases.readBooks().fingerprint();
        report.check("each account has the debits and credits of its orders", fingerprint == sum(OrderFlow::fingerprint),
            Long.toHexString(fingerprint) + " = " + Long.toHexString(sum(OrderFlow::fingerprint)));
        final List<Order> samples = flows.stream().flatMap(flow -> flow.samples().stream()).toList();
        int found = 0;
        for (final Order order : samples) {
            found += target.finds(order) ? 1 : 0;
        }
        report.check("sampled orders found", found == samples.size() && found > 0, found + " of " + samples.size());
        target.check(report);
        return report;
    }

    private void measureEcho(final Target echo) throws InterruptedException {
        final Audit echoes = new Audit(report, settings.population(), true);
        final Phases phases = new Phases(settings, echo, echoes, progress);
        if (settings.orders().hasCurve()) {
            new LatencyCurve(settings, report).measure(phases, "echo_", settings.members() == 0 ? List.of(1) : List.of());
        } else {
            phases.measure("warming up", half(), settings.warmupSeconds() / 2);
            report.latencies("echo", phases.measure("measuring an echo", half(), settings.seconds()).latencies());
        }
        echoes.checkAnswers("every batch echoed");
    }

    private long sum(final ToLongFunction<OrderFlow> figure) {
        return flows.stream().mapToLong(figure).sum();
    }
}
