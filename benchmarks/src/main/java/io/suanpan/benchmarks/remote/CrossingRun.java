package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.Progress;
import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.BridgeReport;
import io.suanpan.client.Clusters;
import io.suanpan.client.Command;
import io.suanpan.client.Coordinator;
import io.suanpan.client.Fee;
import io.suanpan.client.Order;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Measures payments between two ledgers, beside the same payments inside one. Two standalone nodes run in processes of their own. Each
 * payment has an order number and two fees, and its thread waits for it. For one use.
 */
public final class CrossingRun extends PartRun {
    /** Name of the scenario in reports. */
    public static final String SCENARIO = "crossing";

    private static final int THREADS = 64;
    private static final int OWNERS = 1_000;
    private static final long FEES = 1;
    private static final long FIRST_PAYER = 2;
    private static final long FIRST_PAYEE = FIRST_PAYER + OWNERS;
    private static final long AMOUNT = 1_000;

    private final Coordinator coordinator;
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicReference<String> failure = new AtomicReference<>();
    /** Names of the owners, by the index of their cluster. */
    private final List<List<String>> owners = IntStream.of(1, 2).mapToObj(cluster -> IntStream.iterate(1, i -> i + 1)
        .mapToObj(Integer::toString).filter(owner -> Clusters.route(owner, 2) == cluster).limit(OWNERS).toList()).toList();
    private Clusters clusters;
    private long paid;
    private long crossed;

    /** Figures of one period. CPU times are for one payment. */
    private record Period(double rate, Histogram latencies, double nodeCpuNs, double ownCpuNs) {}

    /** Prepares a run in an empty directory. */
    public CrossingRun(final Coordinator coordinator, final Path directory, final Progress progress) {
        super(directory, progress);
        this.coordinator = coordinator;
    }

    /** Runs the measurement. Three quarters of the warm-up are for crossings, which have more code to compile. */
    public Report run(final double warmupSeconds, final double seconds) throws IOException, InterruptedException {
        final String sizes = "accounts = " + 4 * OWNERS + ", holds = " + OWNERS + ", transfers = 500000";
        try (NodeProcess first = start("1", sizes); NodeProcess second = start("2", sizes)) {
            first.awaitReady();
            second.awaitReady();
            try (SuanpanClient one = first.connect().within(PATIENCE); SuanpanClient two = second.connect().within(PATIENCE)) {
                final List<SuanpanClient> clients = List.of(one, two);
                Clusters.create(clients);
                clusters = Clusters.of(coordinator, clients).within(PATIENCE);
                clients.forEach(CrossingRun::open);
                period("warming up", false, THREADS, warmupSeconds / 8);
                period("warming up", true, THREADS, warmupSeconds * 3 / 4);
                period("warming up", false, THREADS, warmupSeconds / 8);
                return check(measure(seconds), clients);
            }
        }
    }

    private static void open(final SuanpanClient client) {
        final Batch batch = new Batch();
        LongStream.range(FEES, FIRST_PAYEE + OWNERS).forEach(id -> batch.add(Command.openAccount(id).ledger(LEDGER).code(1)));
        client.execute(batch.add(Command.setRule("fees", Fee.to(FEES, 2).ratePpm(6_000), Fee.to(FEES, 3).fixed(10))));
    }

    private Report measure(final double seconds) throws InterruptedException {
        final Period inside = period("inside one ledger", false, THREADS, seconds);
        final Period crossing = period("crossing", true, THREADS, seconds);
        final Period insideAlone = period("inside, one thread", false, 1, seconds / 4);
        final Period alone = period("cross-shard, one thread", true, 1, seconds / 4);
        final Report report = new Report(SCENARIO).put("sessions", THREADS).put("seconds", seconds).put("tps", crossing.rate)
            .put("inside_per_s", inside.rate).put("times_inside", inside.rate / Math.max(1, crossing.rate))
            .put("node_cpu_ns_per_crossing", crossing.nodeCpuNs).put("node_cpu_ns_per_inside", inside.nodeCpuNs)
            .put("node_cost", crossing.nodeCpuNs / Math.max(1, inside.nodeCpuNs)).put("client_cpu_ns_per_crossing", crossing.ownCpuNs)
            .put("client_cpu_ns_per_inside", inside.ownCpuNs);
        Report.percentiles(crossing.latencies).forEach(report::put);
        report.latencies("inside", inside.latencies);
        report.latencies("alone", alone.latencies);
        report.latencies("inside_alone", insideAlone.latencies);
        return report;
    }

    private Period period(final String phase, final boolean crosses, final int threads, final double seconds) throws InterruptedException {
        progress.onProgress(phase, 0, "");
        final Histogram latencies = new ConcurrentHistogram(3);
        final Effort effort = new Effort();
        final long endNs = System.nanoTime() + Math.round(seconds * TimeUnit.SECONDS.toNanos(1));
        final List<Thread> callers = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            final Thread caller = new Thread(() -> payUntil(endNs, crosses, latencies), "bench-crossing");
            caller.setUncaughtExceptionHandler((thread, e) -> failure.set(e.toString()));
            caller.start();
            callers.add(caller);
        }
        for (final Thread caller : callers) {
            caller.join();
        }
        final long count = latencies.getTotalCount();
        paid += count;
        crossed += crosses ? count : 0;
        return new Period(count / effort.seconds(), latencies, effort.nodeCpuNs() / Math.max(1.0, (double) count),
            effort.ownCpuNs() / Math.max(1.0, (double) count));
    }

    private void payUntil(final long endNs, final boolean crosses, final Histogram latencies) {
        for (boolean isFirst = true; failure.get() == null && (isFirst || System.nanoTime() - endNs < 0); isFirst = false) {
            final long number = numbers.incrementAndGet();
            final int from = (int) (number % 2);
            final int payer = (int) (number / 2 % OWNERS);
            final int payee = (int) (number / 2 * 7 % OWNERS);
            final long startNs = System.nanoTime();
            final Outcome outcome = clusters.execute(Order.payment("ORDER-" + number).ledger(LEDGER).code(1).rule("fees")
                .payer(owners.get(from).get(payer), FIRST_PAYER + payer)
                .payee(owners.get(crosses ? 1 - from : from).get(payee), FIRST_PAYEE + payee, AMOUNT));
            if (outcome.status() == Outcome.Status.SUCCEEDED) {
                latencies.recordValue(System.nanoTime() - startNs);
            } else {
                failure.set(outcome.toString());
            }
        }
    }

    private Report check(final Report report, final List<SuanpanClient> clients) {
        report.check("every payment has succeeded", failure.get() == null, failure.get() == null ? paid + " payments" : failure.get());
        final List<Account> accounts = clients.stream()
            .flatMap(client -> client.execute(Account.readAll(LongStream.range(FIRST_PAYER, FIRST_PAYEE + OWNERS).toArray())).stream())
            .toList();
        final long spent = accounts.stream().filter(account -> account.id() < FIRST_PAYEE).mapToLong(Account::debitsPosted).sum();
        final long received = accounts.stream().mapToLong(Account::creditsPosted).sum();
        report.check("each payment was paid and received once", spent == paid * AMOUNT && received == spent,
            spent + " = " + received + " = " + paid * AMOUNT);
        final BridgeReport bridges = BridgeReport.read(clients);
        final long sent = bridges.flows().stream().mapToLong(BridgeReport.Flow::sent).sum();
        report.check("the bridges mirror each other, and no hold is left",
            bridges.mirrors() && bridges.underWay().isEmpty() && sent == crossed * AMOUNT, sent + " = " + crossed * AMOUNT);
        return report;
    }
}
