package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.backoffice.parts.Workers;
import io.suanpan.backoffice.settle.bank.BankFile;
import io.suanpan.backoffice.settle.bank.Outbox;
import io.suanpan.backoffice.settle.bank.PayoutReview;
import io.suanpan.backoffice.settle.bank.Problems;
import io.suanpan.backoffice.settle.bank.SettleProgress;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.calculation.Totals;
import io.suanpan.backoffice.settle.confirm.Confirmations;
import io.suanpan.backoffice.settle.confirm.MerchantRows;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.agrona.collections.LongArrayList;

/**
 * One pass of a settlement run over all merchants. Workers settle them in chunks, while the main thread writes the files in the order of
 * the list. For one use.
 */
final class SettlementPass {
    private static final int WORKERS = Math.max(3, Workers.COUNT);

    final Totals totals = new Totals();
    Problems problems;
    /** Money that nobody reconciles, by source. */
    final Map<Long, Claim> unreconciled = new TreeMap<>();
    /** Merchants whose payouts must be withdrawn before the run can end. */
    final LongArrayList inDoubt = new LongArrayList();
    /** Number of payouts that an earlier pass has withdrawn. */
    long withdrawn;
    /** First book date whose postings the next run needs for money that waits; null = there is none. */
    LocalDate waitsSince;
    /** Fingerprint of the bank file; 0 = there is none. */
    long bankFile;
    /** Number of merchants whose control totals have failed. */
    long unexplained;

    private final Books books;
    private final DayPostings days;
    private final SettlementPlan plan;
    private final Schedule schedule;
    private final Runs runs;
    private final Run run;
    private final MerchantChunk.Mode mode;
    /** Holds of the run after a pass that books. They are read while the bank file is written. */
    private CompletableFuture<Runs.Answers> held;
    private long done;

    SettlementPass(final Books books, final DayPostings days, final SettlementPlan plan, final Runs runs, final LocalDate date,
        final MerchantChunk.Mode mode, final Sources sources) throws IOException {
        this.books = books;
        this.days = days;
        this.plan = plan;

        this.schedule = new Schedule(plan, runs, date, sources,
            mode == MerchantChunk.Mode.REWRITE ? Map.of() : PayoutReview.unclear(books, plan, runs, mode != MerchantChunk.Mode.DRY));
        this.runs = runs;
        this.run = runs.of(date);
        this.mode = mode;
    }

    /**
     * Makes the pass.
     *
     * @param directory receives the files; null = none are written
     */
    void run(final MerchantList merchants, final Path directory, final SettleProgress progress) throws IOException {
        final boolean isReported = directory != null && mode != MerchantChunk.Mode.REWRITE;
        try (Problems found = new Problems(isReported ? directory.resolve(Outbox.PROBLEMS + schedule.date + ".csv") : null);
            StatementFiles statements = directory == null ? null : new StatementFiles(books, plan, run, directory);
            BankFile payouts = directory == null ? null
                : new BankFile(plan, run, mode != MerchantChunk.Mode.REWRITE || runs.hasShortIds(run))) {
            problems = found;
            settle(merchants, statements, payouts, progress);
            if (isReported) {
                held = CompletableFuture.supplyAsync(() -> runs.answers(run), task -> new Thread(task, "suanpan-settle").start());
            }
            found.finish();
            if (directory != null) {
                statements.finish();
                write(payouts, directory.resolve(Outbox.PAYOUTS + schedule.date + plan.bank().extension()));
            }
        }
    }

    /** Returns true if the files of a pass that books have all payouts that the ledger holds, and none of them is in doubt. */
    boolean isWhole() throws IOException {
        final Runs.Answers holds = Workers.result(held);
        return inDoubt.isEmpty() && holds.open() == totals.payouts() && holds.openAmount() == totals.total();
    }

    private void settle(final MerchantList merchants, final StatementFiles statements, final BankFile payouts,
        final SettleProgress progress)
        throws IOException {
        final Books local = run == null ? books : books.since(run.sequence());
        try (MerchantRows recent = new MerchantRows(plan.ledger(), merchants.count(), schedule.untilNs, days.directory())) {
            place(merchants, recent);
            recent.load(local, days, run == null ? LocalDate.MAX : run.begin().bookDate(), schedule.previousNs == 0);
            merchants.rewind();
            Workers.<List<MerchantSettlement>>run(WORKERS, (int) Math.ceilDiv(merchants.count(), MerchantRows.CHUNK), _ -> {
                final List<Merchant> next = merchants.next(MerchantRows.CHUNK);
                return number -> {
                    final List<MerchantSettlement> all = new MerchantChunk(books, local, schedule, mode).settle(next, recent, number);
                    if (statements != null) {
                        statements.writeOwn(all.stream().filter(MerchantSettlement::isListed).toList(), recent, number);
                    }
                    return all;
                };
            }, chunk -> {
                for (final MerchantSettlement settlement : chunk) {
                    onSettlement(settlement, statements, payouts);
                }
                done += chunk.size();
                progress.onProgress(done, merchants.count());
            });
        }
    }

    private void place(final MerchantList merchants, final MerchantRows recent) throws IOException {
        merchants.rewind();
        for (int chunk = 0; chunk <= merchants.count() / MerchantRows.CHUNK; chunk++) {
            for (final Merchant merchant : merchants.next(MerchantRows.CHUNK)) {
                if (merchant.fault() == null && schedule.cutoff(merchant.terms()) != null) {
                    recent.place(merchant.account(), chunk, schedule.firstUnsettled(merchant.terms()));
                }
            }
        }
    }

    private void onWaiting(final LocalDate since) {
        if (waitsSince == null || since.isBefore(waitsSince)) {
            waitsSince = since;
        }
    }

    private void onSettlement(final MerchantSettlement settlement, final StatementFiles statements, final BankFile payouts)
        throws IOException {
        if (settlement.isInDoubt) {
            inDoubt.addLong(settlement.id());
        }
        withdrawn += mode == MerchantChunk.Mode.AGAIN && settlement.isEnded && settlement.payout() > 0 ? 1 : 0;
        Confirmations.addUnreconciled(settlement.waiting(), unreconciled);
        if (settlement.waits()) { // only the money of a source needs its postings again; a claim has its amount
            onWaiting(schedule.date.plusDays(1));
            settlement.waiting().stream().filter(claim -> claim.cause().isOfSource()).map(Claim::since).forEach(this::onWaiting);
        }
        if (settlement.cause != null && settlement.cause.isOfPayee() && mode != MerchantChunk.Mode.DRY) {
            onWaiting(schedule.date); // a problem would last until the next run, also after the operator has confirmed it
        } else if (settlement.cause != null) {
            unexplained += settlement.proceeds != null && settlement.proceeds.isUnexplained ? 1 : 0;
            problems.add(settlement.id() == 0 ? "a row" : "account " + settlement.id(), settlement.problem);
        } else if (settlement.reserveBalance() > 0 && !runs.areWhole() && schedule.reserveDueNs(settlement.merchant.terms()) == 0) {
            problems.add("account " + settlement.id(), "its reserve cannot be released, because the node forgets settlements"
                + " before they are reserve.days old. Raise history.keep-for. The rest is settled");
        }
        if (settlement.isListed()) {
            totals.onStatement(settlement.lines, settlement.withheld);
            if (statements != null) {
                statements.add(settlement);
            }
        }
        if (settlement.isBooked && settlement.payout() > 0 && !settlement.isEnded) {
            totals.onPayout(settlement.payout());
            if (payouts != null) {
                payouts.add(settlement.merchant, settlement.payout());
            }
        }
    }

    private void write(final BankFile payouts, final Path path) throws IOException {
        if (totals.payouts() > 0) {
            try (WholeFile file = new WholeFile(path)) {
                bankFile = payouts.write(file.stream(), totals);
                file.complete();
            }
        }
    }
}
