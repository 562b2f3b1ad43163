package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.Load;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.load.Refunds;
import io.suanpan.benchmarks.load.SampledTransfers;
import io.suanpan.benchmarks.load.Transfers;
import io.suanpan.benchmarks.load.Workload;
import io.suanpan.benchmarks.measure.Tally;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.TransferRecord;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Measures refunds of payments that have long left the memory. New payments go on beside them, and are measured once
 * without and once with the refunds. Then it reads old pages of a statement. Before each period, the history leaves the
 * page cache.
 */
public final class PastRun extends LoadRun {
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

    /** Prepares a run whose settings have a history. */
    public PastRun(final RunSettings settings, final Progress progress) {
        super(settings, progress, "past", true);
    }

    /** Measures after a number of payments: more than four times as many as fit into memory. */
    public Report run(final long payments) throws IOException, InterruptedException {
        report.put("payments", payments);
        try (EngineTarget target = new EngineTarget(settings, LogSource::journal)) {
            final Phases phases = begin(target);
            final int distance = (int) Math.max(1, payments / MOST_SAMPLES);
            final SampledTransfers past = new SampledTransfers(new Transfers(settings.population(), settings.ids(), settings.seed(), 1),
                payments, distance);
            phases.pay(past, payments);
            final long paidNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
            final int old = (int) ((payments - 2L * settings.retained()) / distance);
            final Refunds workload = new Refunds(past, settings.ids(), settings.seed());
            final Tally first = new Tally("warm-up");
            final Load early = refunds(target, workload.among(Math.max(1, old / WARMUP_PART)), WARMUP_REFUNDS, first);
            early.start();
            phases.warmUp(report);
            early.stop();
            audit.addLoad("refunding", early, first);
            report.put("history_bytes_per_payment", (double) HistoryFiles.bytes(settings.historyDirectory()) / payments);
            HistoryFiles.makeCold(settings.historyDirectory());
            report.latencies("alone", phases.measure().latencies());
            HistoryFiles.makeCold(settings.historyDirectory());
            final Tally tally = new Tally("refunds");
            final Load refunds = refunds(target, workload.among(old), REFUNDS, tally);
            refunds.start();
            measure(phases);
            refunds.stop();
            audit.addLoad("refunding", refunds, tally);
            report.put("refunds", tally.accepted());
            report.latencies("refund", tally.latencies());
            phases.readBooks();
            HistoryFiles.makeCold(settings.historyDirectory());
            readPages(target.engine(), paidNs);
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
