package io.suanpan.benchmarks.remote;

import io.suanpan.backoffice.settle.BankAnswers;
import io.suanpan.backoffice.settle.PayoutNumber;
import io.suanpan.backoffice.settle.Plan;
import io.suanpan.backoffice.settle.SettleReport;
import io.suanpan.backoffice.settle.Settlement;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.JavaCommand;
import io.suanpan.benchmarks.run.Progress;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.SuanpanClient;
import java.io.IOException;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * Measures a settlement beside the node's rates in batches. A node with room for a day runs in a process of its own. On each of a few
 * days it takes plain transfers, and one payment with a fee for each merchant. Then the day is settled with all its files, and the bank
 * pays every payout. The figures are those of the last day, when the code is compiled and each merchant has a past. For one use.
 */
public final class SettleRun {
    private static final int DAYS = 3;
    private static final int LEDGER = 156;
    private static final long CHANNEL = 1;
    private static final long BANK = 2;
    private static final long CONTROL = 3;
    private static final long FEES = 4;
    private static final long FIRST_MERCHANT = 10;
    private static final long FEE = 30;
    private static final int LEAST_RETAINED = 1 << 18;
    /** Records that stay in memory: those of one day, and both its payouts. */
    private static final int RETAINED_A_MERCHANT = 8;
    /** A prime above every number of merchants, so that its multiples visit each once, in no order. */
    private static final long STRIDE = 2_147_483_647;
    private static final LocalDate FIRST_DAY = LocalDate.of(2024, 1, 1);

    private final int merchants;
    private final Path directory;
    private final Progress progress;
    private SuanpanClient client;
    private Batches batches;
    private long heapBytes;

    /**
     * Prepares a run.
     *
     * @param directory empty directory for the node and all files
     */
    public SettleRun(final int merchants, final Path directory, final Progress progress) {
        this.merchants = merchants;
        this.directory = directory;
        this.progress = progress;
    }

    /** Runs the measurement. */
    public Report run() throws IOException {
        final Path config = Files.writeString(directory.resolve("node.conf"), String.format(Locale.ROOT, """
            node.data = "%s"
            ledger { accounts = %d, holds = %d, transfers = %d }
            http.port = 0
            tcp.port = 0
            snapshot.at-shutdown = false
            """, directory.resolve("data").toAbsolutePath(), 2L * merchants + FIRST_MERCHANT, merchants + 1,
            Math.max(LEAST_RETAINED, RETAINED_A_MERCHANT * merchants)));
        final Plan plan = writePlan();
        try (NodeProcess node = new NodeProcess(JavaCommand.shipped(), config, null)) {
            node.awaitReady();
            try (SuanpanClient connected = node.connect()) {
                client = connected.within(Duration.ofMinutes(1));
                batches = new Batches(client, progress);
                open();
                Report report = null;
                for (int day = 0; day < DAYS && (report == null || report.isValid()); day++) {
                    report = day(node, plan, FIRST_DAY.plusDays(day));
                }
                return report;
            }
        }
    }

    private Plan writePlan() throws IOException {
        try (Writer list = Files.newBufferedWriter(directory.resolve("merchants.csv"))) {
            list.write("account,name,bank_account,bank\n");
            for (long account = FIRST_MERCHANT; account < FIRST_MERCHANT + merchants; account++) {
                list.write(account + ",Shop " + account + "," + (6_222_020_000_000_000L + account) + ",102100099996\n");
            }
        }
        return Plan.read(Files.writeString(directory.resolve("plan.conf"), String.format(Locale.ROOT, """
            ledger = %d, bank-account = %d, control-account = %d, merchants = merchants.csv, output = payouts
            terms.default { cycle = "T+0", minimum = 100 }
            """, LEDGER, BANK, CONTROL)));
    }

    /** Behind the merchants stand as many customers, for the plain transfers. */
    private void open() throws IOException {
        batches.send("opening", 2L * merchants + FIRST_MERCHANT - 1, i -> {
            final Command opening = Command.openAccount(i + 1).ledger(LEDGER).code(1);
            return i + 1 >= FIRST_MERCHANT && i + 1 < FIRST_MERCHANT + merchants ? opening.debitsMustNotExceedCredits() : opening;
        });
        batches.send("opening", 2, i -> i == 0 ? Command.dayCut(FIRST_DAY) : Command.setRule("fee", Fee.to(FEES, 2).fixed(FEE)));
    }

    private Report day(final NodeProcess node, final Plan plan, final LocalDate date) throws IOException {
        final double transferSeconds = batches.send(date + " transfers", merchants, i -> batches.identified(Command.transfer())
            .debitAccountId(merchant(i) + merchants).creditAccountId(CHANNEL).amount(1));
        final double paySeconds = batches.send(date + " payments", merchants,
            i -> batches.identified(Command.pay("fee")).debitAccountId(CHANNEL).creditAccountId(merchant(i)).amount(amount(i)));
        batches.send(date + " day-cut", 1, i -> Command.dayCut(date.plusDays(1)));
        final long nodeCpuNs = node.cpuNs();
        final long ownCpuNs = Batches.ownCpuNs();
        final long startNs = System.nanoTime();
        final SettleReport settled = new Settlement(client, plan, (done, all) -> onSettling(date, done, all)).run(date);
        final double seconds = Batches.secondsSince(startNs);
        final Report report = new Report("settle").put("merchants", merchants).put("tps", merchants / seconds).put("seconds", seconds)
            .put("heap_mib", heapBytes >> 20).put("transfers_per_s", merchants / transferSeconds)
            .put("payments_per_s", merchants / paySeconds)
            .put("share_of_transfers", transferSeconds / seconds).put("share_of_payments", paySeconds / seconds)
            .put("node_cpu_ns_per_merchant", (node.cpuNs() - nodeCpuNs) / merchants)
            .put("settle_cpu_ns_per_merchant", (Batches.ownCpuNs() - ownCpuNs) / merchants);
        final long owed = LongStream.range(0, merchants).map(i -> amount(i) - FEE).sum();
        report.check("every merchant has its payout", settled.payouts() == merchants && settled.total() == owed,
            settled.payouts() + " payouts of " + settled.total() + " = " + merchants + " of " + owed);
        answer(plan, date, owed, report);
        return report;
    }

    /** Measures the heap at the last merchant, on a day whose time does not count. */
    private void onSettling(final LocalDate date, final long done, final long all) {
        progress.onProgress(date + " settling", (double) done / all, "");
        if (done == all && date.equals(FIRST_DAY.plusDays(DAYS - 2L))) {
            System.gc();
            heapBytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        }
    }

    private void answer(final Plan plan, final LocalDate date, final long owed, final Report report) throws IOException {
        final Path file = directory.resolve("answer.csv");
        try (Writer answer = Files.newBufferedWriter(file)) {
            answer.write("payout_id,status\n");
            for (long account = FIRST_MERCHANT; account < FIRST_MERCHANT + merchants; account++) {
                answer.write(new PayoutNumber(date, account, false) + ",paid\n");
            }
        }
        final long before = client.execute(Account.read(BANK)).creditsPosted();
        final long startNs = System.nanoTime();
        new BankAnswers(client, plan, (done, all) -> progress.onProgress(date + " answers", (double) done / all, "")).apply(file);
        report.put("answers_per_s", merchants / Batches.secondsSince(startNs));
        final Account bank = client.execute(Account.read(BANK));
        report.check("the bank has paid all of it", bank.creditsPosted() - before == owed && bank.creditsPending() == 0,
            (bank.creditsPosted() - before) + " = " + owed);
    }

    private long merchant(final long index) {
        return FIRST_MERCHANT + index * STRIDE % merchants;
    }

    private static long amount(final long index) {
        return 1_000 + index % 9_000;
    }
}
