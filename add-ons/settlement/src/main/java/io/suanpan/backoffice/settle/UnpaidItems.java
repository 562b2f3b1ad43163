package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Cycle;
import io.suanpan.backoffice.settle.calculation.Terms;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Decision;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutBook;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutState;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.RunAttribute;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.Step;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
import io.suanpan.client.Account;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;

/** Amounts that a plan owes and has not paid, read from the ledger: payouts in transit, and merchants that were skipped. For one use. */
public final class UnpaidItems {
    private final Books books;
    private final Plan plan;
    private final Runs runs;
    private final Listener listener;
    private boolean needsReview;
    private long failed;

    /**
     * Unpaid amount.
     *
     * @param payout null = no payout has it, and the amount is all that the account has
     * @param since  book date of the settlement that should have paid it; null = the terms say that none should
     * @param choices    decisions on the payout that an operator can make
     * @param isQuestion true if it needs an operator only to decide transfers that can be its return
     */
    public record Item(long account, PayoutNumber payout, long amount, LocalDate since, String state, String reason, boolean needsPerson,
        List<Decision> choices, boolean isQuestion) {}

    /** Receiver of the items. */
    @FunctionalInterface
    public interface Listener {
        /** Takes an item. */
        void onItem(Item item) throws IOException;
    }

    /** Prepares the list. */
    public UnpaidItems(final Books books, final Plan plan, final Listener listener) {
        this.books = books;
        this.plan = plan;
        this.runs = new Runs(books, plan.controlAccount());
        this.listener = listener;
    }

    /** Passes on all items. It finishes bookings that were left half done, and marks the runs that it need not read again. */
    public void list() throws IOException {
        final PayoutBook book = new PayoutBook(books, plan);
        Run newest = null;
        for (final Run run : runs.all()) {
            final boolean isWatched = runs.isWatched(run, RunAttribute.CLOSED);
            needsReview = false;
            failed = 0;
            if (run.state() == Run.State.SETTLED || isWatched) {
                book.walk(runs, run, payouts -> {
                    book.write(runs, payouts);
                    for (final Payout payout : payouts) {
                        onPayout(run, payout);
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
            newest = run.state() == Run.State.BEGUN ? newest : run;
        }
        if (newest != null && (newest.problems() > 0 || runs.attribute(newest, RunAttribute.UNLISTED) > 0)) {
            listHeldBack(newest);
        }
        if (plan.terms().stream().anyMatch(UnpaidItems::isPaused)) {
            listPaused();
        }
    }

    private void onPayout(final Run run, final Payout payout) throws IOException {
        final PayoutState state = payout.state() == PayoutState.WRITTEN && runs.attribute(run, RunAttribute.ACCEPTED) >= 0
            ? PayoutState.ACCEPTED
            : payout.state();
        final String problem = Objects.toString(payout.problem(), payout.question());
        failed += state.isPlain() ? 0 : payout.hold.amount();
        if (problem != null || (state.freesMoney() ? !isSettledAgain(payout) : state != PayoutState.PAID && state != PayoutState.DEBITED)) {
            needsReview = true;
            listener
                .onItem(new Item(payout.number.account(), payout.number, payout.hold.amount() - payout.fee(), run.bookDate(), state.text(),
                    problem == null ? state.meaning : problem, problem != null, payout.choices(),
                    problem != null && payout.problem() == null));
        }
    }

    /** Whether a later run has settled the merchant since the money came back, or the money has gone another way. */
    private boolean isSettledAgain(final Payout payout) {
        final long account = payout.number.account();
        final Transfer back = books.attempt(payout.isCaptured() ? Step.RETURN : Step.GIVE_BACK, payout.number.bookDate(), account, 0)
            .record();
        final long backNs = (back == null ? payout.hold : back).timestampNs();
        return Books.free(books.accounts(account).get(0)) <= 0 || books.records(runs.all().stream().filter(run -> run.begunNs() > backNs)
            .map(run -> Step.PAYOUT.id(run.bookDate(), account)).toList()).stream().anyMatch(record -> record.result() == Reason.OK);
    }

    private void listHeldBack(final Run run) throws IOException {
        for (Statement next = Statement.of(plan.controlAccount()).debitsOnly().fromNs(run.begunNs()); next != null;) {
            final Statement.Page page = books.read(next);
            final List<StatementRow> notes = page.rows().stream()
                .filter(row -> row.id().equals(Step.ARREARS.id(run.bookDate(), Step.account(row.id())))).toList();
            final Iterator<Account> accounts = books.accounts(notes.stream().mapToLong(note -> Step.account(note.id())).toArray())
                .iterator();
            for (final StatementRow note : notes) {
                final Account account = accounts.next();
                listener.onItem(new Item(Step.account(note.id()), null, account == null ? 0 : Math.max(0, Books.free(account)),
                    UnpaidReason.since(note), "held back", UnpaidReason.of(note).meaning, true, List.of(), false));
            }
            next = page.next();
        }
    }

    private void listPaused() throws IOException {
        try (MerchantList list = MerchantList.read(plan)) {
            list.rewind();
            for (List<Merchant> rows = list.next(Books.BATCH); !rows.isEmpty(); rows = list.next(Books.BATCH)) {
                for (final Account account : books.accounts(rows.stream().filter(row -> row.fault() == null && isPaused(row.terms()))
                    .flatMapToLong(row -> LongStream.of(row.account(), row.reserveAccount())).filter(id -> id != 0).toArray())) {
                    if (account != null && Books.free(account) > 0) {
                        listener.onItem(new Item(account.id(), null, Books.free(account), null, "paused", "its terms are paused", false,
                            List.of(), false));
                    }
                }
            }
        }
    }

    private static boolean isPaused(final Terms terms) {
        return terms.cycle().kind() == Cycle.Kind.PAUSED;
    }
}
