package io.suanpan.backoffice.settle;

import static io.suanpan.backoffice.settle.MerchantSettlement.ask;

import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.backoffice.settle.stored.BilledSteps;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Payees;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.client.Statement;
import java.util.List;

/**
 * Step of a {@link MerchantChunk} in a resumed run: checks the payouts that are reserved already against the present list and evidence. A
 * payout that fails is <em>withdrawn</em>: no bank file gets it, and the next settlement pays what is then right.
 */
record EarlierHolds(Books books, Schedule schedule) {
    /** Checks the merchants whose payouts were reserved before this pass. */
    void check(final List<MerchantSettlement> some) {
        ask(some, each -> each.merchant, rows -> Payees.read(books, rows), (each, status) -> {
            each.isInDoubt = !each.isEnded && (each.isPaidElsewhere || status == Payees.Status.CLOSED || !isCovered(each));
            if (each.isInDoubt || each.isEnded) {
                each.checkPayee(status, each.isPaidElsewhere, schedule.plan);
            }
        });
    }

    private boolean isCovered(final MerchantSettlement each) {
        if (each.cause != null || each.confirmation.problem != null || each.gains.hasRetractedDate()) {
            return false;
        }
        return !schedule.unclear.containsKey(each.id()) && (each.available() >= 0 || each.available() + laterRefunds(each) >= 0);
    }

    /** Available money that the merchant has refunded since its hold. Without the interruption, that would have followed the bank file. */
    private long laterRefunds(final MerchantSettlement each) {
        final long heldNs = books.record(SettlementStep.PAYOUT.id(schedule.date, each.id())).timestampNs();
        return books.read(Statement.of(each.id()).debitsOnly().fromNs(heldNs).limit(Books.ROWS)).rows().stream()
            .filter(row -> row.kind().equals("refund") && schedule.plan.codes().line(row, -row.amount()) == Line.REFUNDS)
            .filter(row -> BilledSteps.rowDate(books, row.id()) == null)
            .mapToLong(row -> row.amount() + Math.min(0, row.unconfirmedChange())).sum();
    }
}
