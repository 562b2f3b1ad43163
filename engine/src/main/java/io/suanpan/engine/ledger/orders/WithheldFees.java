package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.FeeAmounts;

/**
 * Finds what commands with ids have refunded of an order without its fees. They leave no note, and a program can return a fee with a
 * command of its own. So only what is left of a fee tells.
 */
final class WithheldFees {
    private WithheldFees() {}

    /** Adds that amount to the refunds without fees of an order that has a rule. Overwrites the calculated fees. */
    static void find(final StoredOrder order, final FeeAmounts fees) {
        long byIds = order.refunded();
        for (int i = 0; i < order.stepCount; i++) {
            byIds -= order.steps[i].isStandingRefund() ? order.steps[i].amount : 0;
        }
        final long captured = order.captured();
        final int fee = byIds <= 0 || captured <= 0 ? 0 : witness(order, fees, fees.calculate(order.rule, captured, 0, 0));
        if (fee == 0) {
            return;
        }
        final long refunded = order.refundedWithFees();
        final long whole = fees.amount(fee);
        final long returned = Math.max(0, whole - order.legs.left(Roles.SALE + fee));
        long rounding = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            rounding += order.legs.get(i).role == Roles.SALE + fee ? 1 : 0;
        }
        if (FeeAmounts.proportion(whole, refunded, captured) - returned <= rounding) {
            return;
        }
        final long most = Math.min(byIds, refunded);
        final boolean isAll = returned - FeeAmounts.proportion(whole, refunded - most, captured) <= rounding;
        order.withheldByIds = isAll ? most : refunded - FeeAmounts.proportion(captured, returned, whole);
        order.withheldFee = fee;
        order.refundedWithoutFees += order.withheldByIds;
    }

    /** Largest fee that refunds return and all payees pay, or else the largest such on top; 0 = there is none. */
    private static int witness(final StoredOrder order, final FeeAmounts fees, final int count) {
        int best = 0;
        for (int fee = 1; fee <= count; fee++) {
            final boolean tells = fees.amount(fee) > 0 && !fees.isKept(fee) && fees.base(fee) == 0
                && (fees.isOnTop(fee) || order.payees.indexOf(fees.receiver(fee)) < 0);
            if (tells
                && (best == 0 || (fees.isOnTop(fee) == fees.isOnTop(best) ? fees.amount(fee) > fees.amount(best) : fees.isOnTop(best)))) {
                best = fee;
            }
        }
        return best;
    }
}
