package io.suanpan.benchmarks.reconcile;

import io.suanpan.backoffice.reconcile.BillFile;
import io.suanpan.backoffice.reconcile.MatchOutcome;
import io.suanpan.backoffice.reconcile.ReconcileSettings;
import io.suanpan.backoffice.reconcile.Reconciliation;
import io.suanpan.backoffice.reconcile.Summary;
import io.suanpan.backoffice.reconcile.WorkDirectory;
import io.suanpan.backoffice.reconcile.bill.Bill;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.reconcile.bill.WeChatBill;
import io.suanpan.backoffice.sheet.SheetFormat;
import io.suanpan.benchmarks.report.Report;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Measures one reconciliation, from two finished files to the summary, including the files of differences and
 * corrections. For one use, by one thread.
 */
public final class ReconcileRun {
    private static final int LEDGER = 156;
    private static final int CORRECTION_CODE = 70;

    private final int rows;
    private final Path parent;
    private final Consumer<String> onTask;
    private final Map<String, Long> started = new LinkedHashMap<>();

    /** Prepares a run with a number of rows for each side, in an empty directory. The consumer receives the name of each task. */
    public ReconcileRun(final int rows, final Path parent, final Consumer<String> onTask) {
        this.rows = rows;
        this.parent = parent;
        this.onTask = onTask;
    }

    /** Runs the reconciliation. */
    public Report run() throws IOException {
        try (WorkDirectory files = new WorkDirectory(parent)) {
            final Path export = files.path().resolve("ours.csv");
            final Path bill = files.path().resolve("bill.csv");
            final Orders orders = new Orders(rows);
            onTask.accept("writing");
            orders.writeExport(export);
            orders.writeBill(bill);
            final ReconcileSettings context = new ReconcileSettings(LocalDate.parse(Orders.DATE), Orders.ACCOUNT, LEDGER, Set.of(),
                CORRECTION_CODE, ReconcileSettings.Keys.USUAL, Files.createDirectory(files.path().resolve("work")),
                ReconcileSettings.SORT_BYTES,
                ReconcileSettings.USUAL_KINDS);
            final long start = System.nanoTime();
            final Summary summary = reconcile(context, files.path(), export, bill);
            final long end = System.nanoTime();
            final double seconds = (end - start) / 1e9;
            final Report report = new Report("reconcile").put("rows", rows).put("tps", rows / seconds).put("seconds", seconds)
                .put("bytes", Files.size(export) + Files.size(bill)).put("heap_bytes", Runtime.getRuntime().maxMemory())
                .put("tasks", tasks(end));
            check(report, orders, summary);
            return report;
        }
    }

    private Summary reconcile(final ReconcileSettings context, final Path files, final Path export, final Path bill) throws IOException {
        try (OutputStream differences = Files.newOutputStream(files.resolve("differences.csv"));
            OutputStream corrections = Files.newOutputStream(files.resolve("corrections.ndjson"))) {
            return new Reconciliation(context, (task, done, part, whole) -> onProgress(task))
                .differences(differences, SheetFormat.CSV)
                .corrections(1, corrections)
                .run(export, List.of(new BillFile(new WeChatBill("CNY", Bill.AmountChoice.SETTLED), bill, null)));
        }
    }

    private void onProgress(final String task) {
        if (!started.containsKey(task)) {
            started.put(task, System.nanoTime());
            onTask.accept(task);
        }
    }

    /** Seconds of each task, in order. The check of the export's SHA-256 comes before the first. */
    private Map<String, Double> tasks(final long end) {
        final Map<String, Double> tasks = new LinkedHashMap<>();
        final List<Map.Entry<String, Long>> all = List.copyOf(started.entrySet());
        for (int i = 0; i < all.size(); i++) {
            tasks.put(all.get(i).getKey(), ((i + 1 < all.size() ? all.get(i + 1).getValue() : end) - all.get(i).getValue()) / 1e9);
        }
        return tasks;
    }

    private static void check(final Report report, final Orders orders, final Summary summary) {
        for (final MatchOutcome outcome : MatchOutcome.values()) {
            final long found = summary.tally(outcome, Kind.PAYMENT).count() + summary.tally(outcome, Kind.REFUND).count();
            report.check(outcome.text(), found == orders.count(outcome), found + " = " + orders.count(outcome));
        }
        report.check("no duplicates", summary.duplicates() == 0, Long.toString(summary.duplicates()));
    }
}
