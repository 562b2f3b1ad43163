package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.state.StateTable;
import io.suanpan.snapshot.SnapshotContext;
import io.suanpan.snapshot.SnapshotLoader;
import io.suanpan.snapshot.SnapshotOutcome;
import io.suanpan.snapshot.SnapshotOutcome.Kind;
import io.suanpan.snapshot.Snapshotter;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Measures commands with and without snapshots in turn, so that disturbances affect both equally, and then a start from
 * the last snapshot. For one use, by one thread.
 */
public final class SnapshotBench extends LoadRun {
    private static final int ROUNDS = 2;
    private static final long REST_MS = 1_000;
    private static final double MS_PER_S = 1e3;

    private final SnapshotContext snapshots;
    private final SnapshotCatalog catalog;
    private final List<SnapshotOutcome> outcomes = new ArrayList<>();
    private final Histogram without = new Histogram(3);
    private final Histogram with = new Histogram(3);
    private double accepted;
    private double seconds;
    private long stateBytes;

    /** Prepares a run. The directory of its settings also receives the snapshots. */
    public SnapshotBench(final RunSettings settings, final SnapshotContext snapshots, final Progress progress) {
        super(settings, progress, "snapshot", false);
        this.snapshots = snapshots;
        report.put("rate", settings.shape().rate());
        this.catalog = new SnapshotCatalog(settings.directory());
    }

    /** Runs the measurement. */
    public Report run() throws IOException, InterruptedException {
        final LedgerContext ledger = settings.ledger();
        runLive(ledger);
        System.gc();
        progress.onProgress("measuring the ledger alone", 0, "");
        new CaptureStalls(settings.population().accounts()).run((long) (settings.seconds() * TimeUnit.SECONDS.toNanos(1)), report);
        System.gc();
        final List<CatalogEntry> kept = catalog.list();
        if (!kept.isEmpty()) {
            progress.onProgress("coming up from the last snapshot", 0, "");
            final long startNs = System.nanoTime();
            final Ledger fresh = new Ledger(ledger);
            final long madeNs = System.nanoTime();
            try (SnapshotFile file = SnapshotFile.open(kept.get(0).file())) {
                SnapshotLoader.load(file, fresh, ledger.parameters());
            }
            report.put("tables_ms", TimeUnit.NANOSECONDS.toMillis(madeNs - startNs))
                .put("load_ms", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - madeNs));
        }
        addLatencies();
        addSnapshots();
        return report;
    }

    private void addLatencies() {
        report.put("tps", accepted / seconds).put("without", Report.percentiles(without));
        report.members().putAll(Report.percentiles(with));
        report.put("p999_ratio", with.getValueAtPercentile(99.9) / (double) Math.max(1, without.getValueAtPercentile(99.9)));
        report.keep("with", with);
        report.keep("without", without);
    }

    private void addSnapshots() {
        final List<SnapshotOutcome> taken = outcomes.stream().filter(outcome -> outcome.kind() == Kind.TAKEN).toList();
        final long tookMs = taken.stream().mapToLong(SnapshotOutcome::tookMs).sum();
        report.put("snapshots", taken.size()).put("not_taken", outcomes.size() - taken.size()).put("state_bytes", stateBytes)
            .put("state_bytes_per_second", taken.size() * stateBytes * MS_PER_S / Math.max(1, tookMs))
            .put("file_bytes", outcomes.stream().mapToLong(SnapshotOutcome::bytes).max().orElse(0));
        report.check("snapshots taken", !taken.isEmpty(), Integer.toString(taken.size()));
    }

    private void runLive(final LedgerContext ledger) throws IOException, InterruptedException {
        final Snapshotter snapshotter = new Snapshotter(snapshots, catalog, ledger.parameters());
        try (snapshotter; EngineTarget target = new EngineTarget(context(snapshotter), 0)) {
            snapshotter.start(target.engine(), null);
            final Phases phases = begin(target);
            phases.fillTables();
            phases.warmUp(report);
            for (int round = 0; round < ROUNDS; round++) {
                add(without, phases.measure());
                final Thread taker = new Thread(() -> takeUntilInterrupted(snapshotter), "bench-snapshots");
                taker.start();
                add(with, phases.measure());
                taker.interrupt();
                taker.join();
            }
            phases.readBooks();
        }
    }

    private SuanpanContext context(final Snapshotter snapshotter) {
        return settings.engine(LogSource::journal)
            .state(fresh -> stateBytes = fresh.tables().list().stream().mapToLong(StateTable::words).sum() * Long.BYTES)
            .onDrained(snapshotter::onDrained);
    }

    /** Takes snapshots with pauses between them. Waits for the last one, so that none runs in the next period. */
    private void takeUntilInterrupted(final Snapshotter snapshotter) {
        try {
            while (true) {
                outcomes.add(snapshotter.request().join());
                Thread.sleep(REST_MS);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void add(final Histogram latencies, final Phases.Period period) {
        accepted += period.figures().number("accepted");
        seconds += period.figures().number("seconds");
        latencies.add(period.latencies());
    }
}
