package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.Load;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.load.Refunds;
import io.suanpan.benchmarks.load.SampledTransfers;
import io.suanpan.benchmarks.load.Transfers;
import io.suanpan.benchmarks.load.Workload;
import io.suanpan.benchmarks.measure.GcPauses;
import io.suanpan.benchmarks.measure.LatencyLog;
import io.suanpan.benchmarks.measure.Tally;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.TransferRecord;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Measures refunds of payments that have long left the memory. New payments go on beside them, and are measured once
 * without and once with the refunds. Then it reads old pages of a statement. Before each period, the history leaves the
 * page cache. For one use, by one thread.
 */
public final class PastRun {
    /** Refunds a second. */
    private static final int REFUNDS = 200;

    /** The same in the warm-up. They are of a thousandth of the payments, so that the caches stay cold. */
    private static final int WARMUP_REFUNDS = 2_000;
    private static final int WARMUP_PART = 1_000;
    private static final int REFUNDS_IN_FLIGHT = 256;
    private static final int MOST_SAMPLES = 100_000;
    private static final int PAGES = 5_000;
    private static final int PAGE_ROWS = 100;
    private static final int SIDES = PageFlags.DEBITS | PageFlags.CREDITS;

    private final RunSettings settings;
    private final long payments;
    private final LogSource logs;
    private final Progress progress;
    private final Report report;
    private final Audit audit;

    /**
     * Prepares a run.
     *
     * @param settings settings of the engine, which needs a history, and of the new payments
     * @param payments number of payments before the measurement; more than four times as many as fit into memory
     * @param logs     opens the log
     * @param progress receives the progress
     */
    public PastRun(final RunSettings settings, final long payments, final LogSource logs, final Progress progress) {
        this.settings = settings;
        this.payments = payments;
        this.logs = logs;
        this.progress = progress;
        this.report = settings.report("past").put("payments", payments);
        this.audit = new Audit(report, settings.population(), true);
    }

    /**
     * Runs the measurement.
     *
     * @return report
     * @throws InterruptedException while waiting for the load
     */
    public Report run() throws InterruptedException {
        try (GcPauses pauses = new GcPauses(); Suanpan engine = Suanpan.open(settings.engine(logs))) {
            final Target target = Target.of(engine);
            final Phases phases = new Phases(settings, target, audit, progress);
            phases.openAccounts();
            final int distance = (int) Math.max(1, payments / MOST_SAMPLES);
            final SampledTransfers past = new SampledTransfers(new Transfers(settings.population(), settings.ids(), settings.seed(), 1),
                payments, distance);
            phases.pay(past, payments);
            final long paidNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
            final int old = (int) ((payments - 2L * settings.retained()) / distance);
            final Refunds workload = new Refunds(past, settings.ids(), settings.seed());
            final Tally first = new Tally(new LatencyLog("warm-up"));
            final Load early = refunds(target, workload.among(Math.max(1, old / WARMUP_PART)), WARMUP_REFUNDS, first);
            early.start();
            phases.warmUp(pauses);
            early.stop();
            audit.addLoad("refunding", early, first);
            report.put("history_bytes_per_payment", (double) RunHistory.bytes(settings.historyDirectory()) / payments);
            ColdFiles.make(settings.historyDirectory());
            report.latencies("alone", phases.measure(pauses).latencies());
            ColdFiles.make(settings.historyDirectory());
            final Tally tally = new Tally(new LatencyLog("refunds"));
            final Load refunds = refunds(target, workload.among(old), REFUNDS, tally);
            refunds.start();
            final MeasuredPeriod beside = phases.measure(pauses);
            refunds.stop();
            audit.addLoad("refunding", refunds, tally);
            beside.addTo(report);
            report.put("refunds", tally.accepted());
            report.latencies("refund", tally.latencies());
            phases.readBooks();
            ColdFiles.make(settings.historyDirectory());
            readPages(engine, paidNs);
        }
        return report;
    }

    /** The driver sleeps between refunds, which adds up to a millisecond to each. Polling would disturb the other payments. */
    private Load refunds(final Target target, final Workload workload, final int rate, final Tally tally) {
        return new Load(new LoadShape(1, 1, REFUNDS_IN_FLIGHT, 1, rate, SleepingMillisIdleStrategy::new, settings.shape().patience()),
            target, driver -> workload, tally);
    }

    /** Reads pages of the hot account's statement, from random times and in both directions. */
    private void readPages(final Suanpan engine, final long paidNs) {
        final Command first = Command.of(Operation.ACCOUNT_TRANSFERS).id(Population.HOT_ACCOUNT).rowLimit(PAGE_ROWS).flags(SIDES).build();
        final List<TransferRecord> oldest = engine.execute(first).page().transfers();
        final long from = oldest.isEmpty() ? paidNs - 1 : oldest.get(0).timestamp();
        final SplittableRandom random = new SplittableRandom(settings.seed());
        final Histogram latencies = new Histogram(3);
        long rows = 0;
        for (int i = 0; i < PAGES; i++) {
            final long time = from + random.nextLong(Math.max(1, paidNs - from));
            final CommandBuilder page = i % 2 == 0 ? first.toBuilder().fromTimestamp(time)
                : first.toBuilder().toTimestamp(time).flags(SIDES | PageFlags.REVERSED);
            final long startNs = System.nanoTime();
            rows += engine.execute(page.build()).page().transfers().size();
            latencies.recordValue(System.nanoTime() - startNs);
        }
        final Command account = Command.of(Operation.LOOKUP_ACCOUNT).id(Population.HOT_ACCOUNT).build();
        report.put("page_account_postings", engine.execute(account).account().balances().version());
        report.put("page_rows", (double) rows / PAGES);
        report.latencies("page", latencies);
    }
}
