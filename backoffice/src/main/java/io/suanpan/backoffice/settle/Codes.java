package io.suanpan.backoffice.settle;

import io.suanpan.client.OrderEvent;
import io.suanpan.client.Transfer;
import java.util.SortedSet;

/**
 * Transfer codes of a plan.
 *
 * @param payout  code of payouts and marks
 * @param reserve code of transfers to and from reserves
 */
record Codes(SortedSet<Integer> payments, SortedSet<Integer> fees, SortedSet<Integer> chargebacks, int payout, int reserve) {
    /** Line of a statement for a posting that changes the merchant's balance by an amount. */
    Line line(final Transfer posting, final long change) {
        final int code = posting.code();
        if (OrderSteps.isDispute(posting)) {
            return Line.CHARGEBACKS;
        }
        if (posting.step() == OrderEvent.Kind.DISPUTE || posting.step() == OrderEvent.Kind.DISPUTE_FEE) {
            // Its fee can have the code of the order.
            return Line.FEES;
        }
        if (payments.contains(code)) {
            return change < 0 || posting.step() == OrderEvent.Kind.REFUND_FAILED ? Line.REFUNDS : Line.PAYMENTS;
        }
        if (fees.contains(code)) {
            return Line.FEES;
        }
        return chargebacks.contains(code) ? Line.CHARGEBACKS : Line.OTHER;
    }
}
