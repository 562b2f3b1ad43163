package io.suanpan.benchmarks.cluster;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.Progress;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.client.SuanpanClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Stops a leader while a gateway pays orders through the Java client. Measures the longest wait for an answer, and checks that each order
 * was paid once. For one use, by one thread.
 */
public final class OrderDrill {
    private static final double SECONDS_BEFORE = 15;
    private static final double SECONDS_AFTER = 3;
    private static final long TICK_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final RunSettings settings;
    private final Progress progress;

    /** Prepares a drill whose settings have a rate. */
    public OrderDrill(final RunSettings settings, final Progress progress) {
        this.settings = settings;
        this.progress = progress;
    }

    /** Starts members in processes of their own, and runs the drill on them. */
    public Report run(final MemberSettings members, final Failure failure) throws IOException {
        progress.onProgress("starting " + members.members() + " members", 0, "");
        final String[] addresses = IntStream.range(0, members.members()).mapToObj(members::tcpAddress).toArray(String[]::new);
        try (LocalCluster cluster = LocalCluster.start(members.forOrders());
            SuanpanClient client = SuanpanClient.connect(addresses).within(Duration.ofMinutes(1))) {
            final CheckedOrders orders = new CheckedOrders(client, settings.population().accounts(), settings.seed());
            orders.open();
            final long startNs = System.nanoTime();
            pay(orders, "paying orders", CompletableFuture.completedFuture(null), SECONDS_BEFORE);
            final double reached = orders.sent() / secondsSince(startNs);
            final int leader = cluster.leader();
            final long pauseNs;
            try {
                final CompletableFuture<Void> fault = CompletableFuture.runAsync(() -> cluster.stop(leader, failure),
                    Thread::startVirtualThread); // the common pool delivers the answers
                pauseNs = pay(orders, "stopping the leader", fault, SECONDS_AFTER);
            } finally {
                cluster.kill(leader);
            }
            progress.onProgress("reading each order", 0, "");
            final Report report = new Report(Report.ORDER_FAILOVER).put("members", members.members())
                .put("accounts", settings.population().accounts()).put("offered", settings.shape().rate()).put("seed", settings.seed())
                .put("timeouts", members.patience().toString()).put("failure", failure.name().toLowerCase(Locale.ROOT))
                .put("reached_per_s", reached).put("silence_ms", pauseNs / 1e6);
            orders.check(report);
            if (!orders.hasFailed()) {
                cluster.checkState(report, "survivors", members.members() - 1, orders.sequence());
            }
            return report;
        }
    }

    /** Pays until an event has ended, and for some seconds from the next answer on. Returns the longest wait, in nanoseconds. */
    private long pay(final CheckedOrders orders, final String phase, final CompletableFuture<Void> event, final double seconds) {
        final long startNs = System.nanoTime();
        long sent = 0;
        long longestNs = 0;
        double end = Double.POSITIVE_INFINITY;
        while (secondsSince(startNs) < end && !orders.hasFailed()) {
            final long due = (long) (secondsSince(startNs) * settings.shape().rate()) - sent;
            if (due == 0) {
                LockSupport.parkNanos(TICK_NS);
                continue;
            }
            final boolean isFirstAfterEvent = event.isDone() && Double.isInfinite(end);
            final long sentNs = System.nanoTime();
            sent += orders.pay(due);
            longestNs = Math.max(longestNs, System.nanoTime() - sentNs);
            if (isFirstAfterEvent) {
                end = secondsSince(startNs) + seconds;
            }
            progress.onProgress(phase, Math.min(1, secondsSince(startNs) / end), "");
        }
        event.join();
        return longestNs;
    }

    private static double secondsSince(final long startNs) {
        return (System.nanoTime() - startNs) / 1e9;
    }
}
