package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.Progress;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.ImportListener;
import io.suanpan.client.ImportReport;
import io.suanpan.client.WalletImport;
import io.suanpan.input.opening.WalletFile;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;

/**
 * Measures an import beside the node's rate in batches. A node runs in a process of its own. In each of a few rounds it imports a file of
 * new wallets, with check and comparison, and then takes one plain transfer out of each of them, in no order. The figures are those of the
 * last round, when the code is compiled; the report also has the time of the first. For one use.
 */
public final class ImportRun extends PartRun {
    private static final int CODE = 2004;

    private final int wallets;
    private double firstSeconds;

    /** Prepares a run in an empty directory. */
    public ImportRun(final int wallets, final Path directory, final Progress progress) {
        super(directory, progress);
        this.wallets = wallets;
    }

    /** Runs the measurement. */
    public Report run() throws IOException {
        return inRounds("accounts = " + ROUNDS * (wallets + 1L), this::round);
    }

    /** The wallets of a round follow the account that they are booked against. */
    private Report round(final int round) throws IOException {
        final long against = 1 + round * (wallets + 1L);
        final Path file = write(against + 1);
        final long total = LongStream.range(0, wallets).map(ImportRun::balance).sum();
        final Steps steps = new Steps(round);
        final Effort effort = new Effort();
        final ImportReport imported;
        final double checkSeconds;
        try (WalletImport run = new WalletImport(client, LEDGER, against, steps)) {
            WalletFile.plain(LEDGER, CODE).read(file, run, (rows, bytes, all) -> progress.onProgress("checking", (double) bytes / all, ""));
            run.expectTotal(total).check();
            checkSeconds = effort.seconds();
            imported = run.run();
        }
        final double seconds = effort.seconds();
        final double compareSeconds = secondsSince(steps.comparingNs);
        firstSeconds = round == 0 ? seconds : firstSeconds;
        final Report report = new Report("import").put("wallets", wallets).put("tps", wallets / seconds).put("seconds", seconds)
            .put("first_seconds", firstSeconds).put("check_seconds", checkSeconds)
            .put("book_seconds", seconds - checkSeconds - compareSeconds).put("compare_seconds", compareSeconds)
            .put("heap_mib", heapBytes >> 20).put("node_cpu_ns_per_wallet", effort.nodeCpuNs() / wallets)
            .put("import_cpu_ns_per_wallet", effort.ownCpuNs() / wallets);
        final long given = client.execute(Account.read(against)).debitsPosted();
        report.check("every wallet has its balance", imported.booked() == wallets && imported.equal() == wallets && given == total,
            imported.equal() + " wallets with " + given + " = " + wallets + " with " + total);
        final double transferSeconds = send("transfers", wallets,
            i -> identified(Command.transfer()).debitAccountId(against + 1 + i * STRIDE % wallets).creditAccountId(against)
                .amount(1));
        return report.put("transfers_per_s", wallets / transferSeconds).put("share_of_transfers", transferSeconds / seconds);
    }

    /** The rows are in the order of their ids, as a database exports them. */
    private Path write(final long firstId) throws IOException {
        final Path file = directory.resolve("wallets.csv");
        try (Writer rows = Files.newBufferedWriter(file)) {
            rows.write("account_id,balance\n");
            for (long i = 0; i < wallets; i++) {
                rows.write((firstId + i) + "," + balance(i) + "\n");
            }
        }
        return file;
    }

    private static long balance(final long index) {
        return 1 + index * STRIDE % 1_000_000;
    }

    /** Notes when the comparison begins, and measures the heap there. */
    private final class Steps implements ImportListener {
        private final int round;
        private long comparingNs;

        Steps(final int round) {
            this.round = round;
        }

        @Override
        public void onFault(final long row, final String text) {
            throw new IllegalStateException("line " + row + ": " + text);
        }

        @Override
        public void onProgress(final Step step, final long done, final long all) {
            progress.onProgress(step == Step.BOOKING ? "booking" : "comparing", (double) done / all, "");
            if (step == Step.COMPARING && comparingNs == 0) {
                comparingNs = System.nanoTime();
                weighHeap(round);
            }
        }
    }
}
