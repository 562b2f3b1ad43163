package io.suanpan.benchmarks.remote;

import io.suanpan.backoffice.settle.SettleReport;
import io.suanpan.backoffice.settle.Settlement;
import io.suanpan.backoffice.settle.bank.BankAnswers;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.Progress;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * Measures a settlement beside the node's rates in batches. A node with room for a day runs in a process of its own. On each of a few
 * days it takes plain transfers, and one payment with a fee for each merchant. Then the day is settled with all its files, and the bank
 * pays every payout. The figures are those of the last day, when the code is compiled and each merchant has a past. For one use.
 */
public final class SettleRun extends PartRun {
    private static final long CHANNEL = 1;
    private static final long BANK = 2;
    private static final long CONTROL = 3;
    private static final long FEES = 4;
    private static final long FIRST_MERCHANT = SaleDay.FIRST_MERCHANT;
    private static final long FEE = 30;
    private static final int LEAST_RETAINED = 1 << 18;
    /** Records that stay in memory: those of one day, and both its payouts. */
    private static final int RETAINED_A_MERCHANT = 9;
    private static final LocalDate FIRST_DAY = LocalDate.of(2024, 1, 1);

    private final int merchants;

    /** Prepares a run in an empty directory. */
    public SettleRun(final int merchants, final Path directory, final Progress progress) {
        super(directory, progress);
        this.merchants = merchants;
    }

    /** Runs the measurement. */
    public Report run() throws IOException {
        final Plan plan = writePlan();
        return inRounds("accounts = " + (2L * merchants + FIRST_MERCHANT) + ", holds = " + (merchants + 1) + ", transfers = "
            + Math.max(LEAST_RETAINED, RETAINED_A_MERCHANT * merchants), round -> day(plan, round));
    }

    private Plan writePlan() throws IOException {
        SaleDay.writeMerchants(directory, merchants);
        return Plan.read(Files.writeString(directory.resolve("plan.conf"), String.format(Locale.ROOT, """
            ledger = %d, bank-account = %d, control-account = %d, merchants = merchants.csv, output = payouts
            missing-bill = pay, terms.default { cycle = "T+0", minimum = 100 }
            """, LEDGER, BANK, CONTROL)));
    }

    /** Behind the merchants stand as many customers, for the plain transfers. */
    private void open() throws IOException {
        send("opening", 2L * merchants + FIRST_MERCHANT - 1, i -> {
            final Command opening = Command.openAccount(i + 1).ledger(LEDGER).code(1);
            return i + 1 >= FIRST_MERCHANT && i + 1 < FIRST_MERCHANT + merchants ? opening.debitsMustNotExceedCredits().needsConfirmation()
                : opening;
        });
        send("opening", 2, i -> i == 0 ? Command.dayCut(FIRST_DAY) : Command.setRule("fee", Fee.to(FEES, 2).fixed(FEE)));
    }

    private Report day(final Plan plan, final int round) throws IOException {
        if (round == 0) {
            open();
        }
        final LocalDate date = FIRST_DAY.plusDays(round);
        final double transferSeconds = send(date + " transfers", merchants, i -> identified(Command.transfer())
            .debitAccountId(merchant(i) + merchants).creditAccountId(CHANNEL).amount(1));
        final double paySeconds = send(date + " payments", merchants,
            i -> identified(Command.pay("fee")).debitAccountId(CHANNEL).creditAccountId(merchant(i)).amount(amount(i)));
        send(date + " day-cut", 1, i -> Command.dayCut(date.plusDays(1)));
        final Effort effort = new Effort();
        final SettleReport settled = new Settlement(client, plan, (done, all) -> onSettling(round, done, all)).run(date);
        final double seconds = effort.seconds();
        final Report report = new Report("settle").put("merchants", merchants).put("tps", merchants / seconds).put("seconds", seconds)
            .put("heap_mib", heapBytes >> 20).put("transfers_per_s", merchants / transferSeconds)
            .put("payments_per_s", merchants / paySeconds)
            .put("share_of_transfers", transferSeconds / seconds).put("share_of_payments", paySeconds / seconds)
            .put("node_cpu_ns_per_merchant", effort.nodeCpuNs() / merchants)
            .put("settle_cpu_ns_per_merchant", effort.ownCpuNs() / merchants);
        final long owed = LongStream.range(0, merchants).map(i -> amount(i) - FEE).sum();
        report.check("every merchant has its payout", settled.payouts() == merchants && settled.total() == owed,
            settled.payouts() + " payouts of " + settled.total() + " = " + merchants + " of " + owed);
        answer(plan, date, owed, report);
        return report;
    }

    private void onSettling(final int round, final long done, final long all) {
        progress.onProgress(FIRST_DAY.plusDays(round) + " settling", (double) done / all, "");
        if (done == all) {
            weighHeap(round);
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
        report.put("answers_per_s", merchants / secondsSince(startNs));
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
