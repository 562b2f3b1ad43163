package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Effect;
import io.suanpan.backoffice.settle.stored.Evidence;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutBook;
import io.suanpan.backoffice.settle.stored.PayoutState;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.RunAttribute;
import io.suanpan.backoffice.settle.stored.Runs;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reviews all payouts of a run together, after the bank's statuses are recorded. A rejection can refer to a duplicate upload of the file,
 * so only this review lets it release money. One thread.
 */
public final class PayoutReview {
    private final PayoutBook book;
    private final SettlementPlan plan;
    private final Runs runs;
    private final Run run;
    private boolean isContested;
    /** Last day on which a statement has a debit of the run; null = none has. */
    private LocalDate executed;
    private long givenBack;

    PayoutReview(final Books books, final SettlementPlan plan, final Runs runs, final Run run) {
        this.book = new PayoutBook(books, plan);
        this.plan = plan;
        this.runs = runs;
        this.run = run;
    }

    /**
     * Finds the payouts that hold back their merchants, by merchant.
     *
     * @param mayBook whether money first follows the notes that it has not followed yet
     */
    public static Map<Long, List<Payout>> unclear(final Books books, final SettlementPlan plan, final Runs runs, final boolean mayBook)
        throws IOException {
        final Map<Long, List<Payout>> merchants = new HashMap<>();
        final PayoutBook book = new PayoutBook(books, plan);
        for (final Run run : runs.all().stream().filter(each -> runs.isWatched(each, RunAttribute.HARMLESS)).toList()) {
            final List<Payout> own = new ArrayList<>();
            book.walk(runs, run, payouts -> {
                if (mayBook) {
                    book.write(runs, payouts);
                }
                payouts.stream().filter(Payout::holdsBackMerchant).forEach(own::add);
            });
            if (mayBook && own.isEmpty()) {
                runs.endWatch(plan, run, RunAttribute.HARMLESS);
            }
            own.forEach(payout -> merchants.computeIfAbsent(payout.number.account(), any -> new ArrayList<>()).add(payout));
        }
        return merchants;
    }

    /**
     * Confirms rejections and returns, or leaves them to an operator. Returns the number of payouts that were given back.
     *
     * @param agreed newest date on which the bank's balance agrees with the books; null = the plan has no statements
     */
    long confirm(final LocalDate agreed, final Problems problems) throws IOException {
        book.walk(runs, run, payouts -> payouts.forEach(this::survey));
        book.walk(runs, run, payouts -> {
            payouts.forEach(payout -> check(payout, agreed));
            givenBack += Collections.frequency(book.write(runs, payouts), Effect.GIVEN_BACK);
            for (final Payout payout : payouts) {
                if (payout.isChanged() && payout.problem() != null) {
                    problems.add(payout.number.toString(), payout.problem());
                }
            }
        });
        return givenBack;
    }

    private void survey(final Payout payout) {
        isContested |= payout.isContradicted() || payout.has(Evidence.DOUBTFUL);
        if (payout.debitDay() != null && (executed == null || payout.debitDay().isAfter(executed))) {
            executed = payout.debitDay();
        }
    }

    private void check(final Payout payout, final LocalDate agreed) {
        if (payout.state() == PayoutState.RETURNING && agreed == null && !payout.isReturnInDoubt()) {
            payout.become(PayoutState.RETURNED);
        } else if (payout.state() == PayoutState.REJECTED) {
            if (isContested || (agreed == null && payout.reach() == Payout.Reach.WHOLE_FILE)) {
                payout.become(PayoutState.UNCLEAR);
            } else if (agreed == null || !agreed.isBefore(lastChance(payout))) {
                payout.become(PayoutState.GIVEN_BACK);
            }
        }
    }

    /** Last day on which the bank can still pay a payout that it has rejected. */
    private LocalDate lastChance(final Payout payout) {
        if (payout.reach() == Payout.Reach.EXCEPTION && executed != null) {
            return executed;
        }
        return plan.lastChance(payout.note.bookDate());
    }
}
