package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.parts.Receiver;
import io.suanpan.backoffice.settle.calculation.Cycle;
import io.suanpan.backoffice.settle.calculation.Terms;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Decision;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutBook;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutState;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.RunAttribute;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
import io.suanpan.client.Account;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Amounts that a plan owes and has not paid, read from the ledger: payouts in transit, and merchants that were skipped. For one use. */
public final class UnpaidItems {
    private final Books books;
    private final SettlementPlan plan;
    private final Runs runs;
    private final LocalDate today;
    private final Receiver<Item> listener;
    private boolean needsReview;
    private long failed;

    /**
     * Unpaid amount.
     *
     * @param payout null = no payout has it, and the amount is all that the account has
     * @param since  book date of the settlement that should have paid it; null = the terms say that none should
     * @param choices    decisions on the payout that an operator can make
     * @param options options of {@code suanpan settle} that end it; null = there are none
     */
    public record Item(long account, PayoutNumber payout, long amount, LocalDate since, String state, String reason, boolean needsPerson,
        List<Decision> choices, String options) {

        /** Task of an operator for a payout. Its command is that of the {@link #options}, or else the next run. */
        public String task() {
            return "payout " + payout + (choices.isEmpty() ? ' ' + reason : " is " + state + ": " + reason.replaceFirst("\\. .*", "")
                + ". STATE is " + choices.stream().map(Decision::text).collect(Collectors.joining(" or ")));
        }
    }

    /**
     * Prepares the list.
     *
     * @param today current book date
     */
    public UnpaidItems(final Books books, final SettlementPlan plan, final LocalDate today, final Receiver<Item> listener) {
        this.today = today;
        this.books = books;
        this.plan = plan;
        this.runs = new Runs(books, plan.controlAccount());
        this.listener = listener;
    }

    /**
     * Passes on all items. It finishes bookings that were left half done, and marks the runs that it need not read again.
     *
     * @param isListed true for an account that any plan has in its list
     */
    public void list(final LongPredicate isListed) throws IOException {
        listPayouts();
        new HeldBackMerchants(books, plan, runs, isListed).list(cause -> cause != UnpaidReason.WAITING, listener);
        if (plan.terms().stream().anyMatch(UnpaidItems::isPaused)) {
            MerchantList.forEach(plan, this::listPaused);
        }
    }

    /** Task of an operator for a file that the bank has not answered in time. */
    public static String unheard(final SettlementPlan plan, final LocalDate date) {
        return date + ": if the bank file is still in " + plan.output() + ", send it. Otherwise ask the bank whether it has arrived, and "
            + "do not send it again before that";
    }

    /** The same as {@link #list}, for the payouts alone. */
    public void listPayouts() throws IOException {
        final PayoutBook book = new PayoutBook(books, plan);
        for (final Run run : runs.all()) {
            final boolean isWatched = runs.isWatched(run, RunAttribute.CLOSED);
            needsReview = false;
            failed = 0;
            if (run.state() == Run.State.SETTLED || isWatched) {
                final boolean isUnheard = runs.isUnheard(plan, run, today); // one task stands for the whole file
                book.walk(runs, run, payouts -> {
                    book.write(runs, payouts);
                    for (final Payout payout : payouts) {
                        onPayout(run, payout, isUnheard);
                    }
                });
                if (isWatched && failed != runs.attribute(run, RunAttribute.FAILED)) {
                    books.require("a mark", List.of(runs.attributeMark(plan, run, RunAttribute.FAILED, failed)));
                }
                if (!needsReview && isWatched) {
                    runs.endWatch(plan, run, RunAttribute.CLOSED);
                }
                if (!needsReview && run.state() == Run.State.SETTLED) {
                    runs.paidOut(plan, run);
                }
            }
        }
    }

    private void onPayout(final Run run, final Payout payout, final boolean isUnheard) throws IOException {
        final PayoutState state = payout.state() == PayoutState.WRITTEN && runs.attribute(run, RunAttribute.ACCEPTED) >= 0
            ? PayoutState.ACCEPTED
            : payout.state();
        final boolean isOpen = !state.freesMoney() && state != PayoutState.PAID && state != PayoutState.DEBITED;
        String problem = payout.problem();
        List<Decision> choices = payout.choices();
        if (problem == null && isOpen && !isUnheard && plan.isOverdue((state.isPlain() ? run.begin() : payout.note).bookDate(), today)) {
            problem = state.meaning + ", and wait-days have passed, so ask the bank";
            choices = List.of(Decision.PAID, state == PayoutState.RETURNING ? Decision.RETURNED : Decision.REJECTED);
        }
        failed += state.isPlain() ? 0 : payout.hold.amount();
        if (problem != null || isOpen || (state.freesMoney() && !isSettledAgain(payout))) {
            needsReview = true;
            listener.take(new Item(payout.number.account(), payout.number, payout.hold.amount() - payout.fee(), run.bookDate(),
                state.text(), problem == null ? state.meaning : problem, problem != null, choices,
                choices.isEmpty() ? null : " --decide " + payout.number + " --as STATE"));
        }
    }

    /** Returns true if a later run has settled the merchant since the money came back, or the money has gone another way. */
    private boolean isSettledAgain(final Payout payout) {
        final long account = payout.number.account();
        final Transfer back = books
            .attempt(payout.isCaptured() ? SettlementStep.RETURN : SettlementStep.GIVE_BACK, payout.number.bookDate(), account, 0)
            .record();
        final long backNs = (back == null ? payout.hold : back).timestampNs();
        return Books.free(books.accounts(account).get(0)) <= 0 || books.records(runs.all().stream().filter(run -> run.begunNs() > backNs)
            .map(run -> SettlementStep.PAYOUT.id(run.bookDate(), account)).toList()).stream()
            .anyMatch(record -> record.result() == Reason.OK);
    }

    private void listPaused(final List<Merchant> rows) throws IOException {
        for (final Account account : books.accounts(rows.stream().filter(row -> row.fault() == null && isPaused(row.terms()))
            .flatMapToLong(row -> LongStream.of(row.account(), row.reserveAccount())).filter(id -> id != 0).toArray())) {
            if (account != null && Books.free(account) > 0) {
                listener.take(
                    new Item(account.id(), null, Books.free(account), null, "paused", "its terms are paused", false, List.of(), null));
            }
        }
    }

    private static boolean isPaused(final Terms terms) {
        return terms.cycle().kind() == Cycle.Kind.PAUSED;
    }
}
