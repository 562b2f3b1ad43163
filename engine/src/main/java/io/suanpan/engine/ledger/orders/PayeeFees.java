package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.recall.OrderWalk;
import io.suanpan.engine.ledger.rules.FeeAmounts;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.ledger.rules.LegWalk;
import io.suanpan.engine.wire.OrderFrames;

/**
 * Fees that each payee must have paid after a call, for an order with several payees whose sale changes. They follow from
 * two sums of each payee, so the order of the steps does not matter. Payees count as in {@link StoredOrder#payees}. Reused.
 */
final class PayeeFees {
    private final Books books;
    private final StoredOrder order;
    private final PostingPlan plan;
    private final FeeAmounts fees;
    private final SaleDeductions deductions;
    private final int[] rows = new int[OrderFrames.MOST_PAYEES];
    private final long[] captured = new long[OrderFrames.MOST_PAYEES];
    /** Part of that which has gone back with its fees. */
    private final long[] refunded = new long[OrderFrames.MOST_PAYEES];
    /** Part of the captures that the earlier fees leave, without and with the refunds. */
    private final long[] gross = new long[OrderFrames.MOST_PAYEES];
    private final long[] net = new long[OrderFrames.MOST_PAYEES];
    /** For each fee and payee, what the call must add; negative = the fee falls. */
    private final long[][] dues = new long[Fee.MAX_FEES + 1][OrderFrames.MOST_PAYEES];

    PayeeFees(
        final Books books, final LegWalk walk, final Call call, final StoredOrder order, final PostingPlan plan, final FeeAmounts fees) {
        this.books = books;
        this.order = order;
        this.plan = plan;
        this.fees = fees;
        this.deductions = new SaleDeductions(books, walk, call, order);
    }

    /** Returns true for a paid order whose fees can come to need this class. */
    boolean mayApply() {
        return order.payees.count > 1 && order.legs.count() > 0 && order.rule != FeeRules.NONE
            && (order.holds.count() > 0 || books.rules().has(RuleChange.SALE_CAN_SHRINK))
            && books.rules().has(RuleChange.PAYEES_PAY_OWN_FEES);
    }

    /**
     * Returns true if they need it now. Until money goes back, mere rates are in proportion without it. It must know from whom each
     * refund without fees has taken. The notes of older rules do not lead to those postings, so only the first of them are recalled.
     */
    boolean areNeeded() {
        if (!mayApply() || (order.refundedWithFees() == 0 && order.undone == 0 && FeeAmounts.hasOnlyRates(books.feeRules, order.rule))) {
            return false;
        }
        int followed = 0;
        for (int i = 0; i < order.stepCount; i++) {
            final OrderStep step = order.steps[i];
            final boolean isFollowed = step.isDone() && OrderWalk.isRefundToFollow(step.kind.number(), step.flags) && !step.leadsToPostings;
            if (isFollowed && ++followed > OrderWalk.MOST_FOLLOWED_REFUNDS && isWithoutFees(step) && step.payee == 0) {
                return false;
            }
        }
        return true;
    }

    /** Finds the sums as they will be after the captures and restitutions of the plan, and the dues of the sale. */
    void sum() {
        for (int payee = 0; payee < order.payees.count; payee++) {
            rows[payee] = books.accounts.find(order.payees.accounts[payee]);
            captured[payee] = 0;
            refunded[payee] = 0;
        }
        deductions.subtractDisputes();
        for (int i = 0; i < order.stepCount; i++) {
            final OrderStep step = order.steps[i];
            if (isWithoutFees(step) && step.payee == 0) {
                deductions.subtract(step);
            } else if (isWithoutFees(step)) {
                refunded[order.payees.indexOf(step.payee)] -= step.amount;
            }
        }
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (leg.role == Roles.SALE) {
                captured[payee(leg.credit)] += leg.amount;
                refunded[payee(leg.credit)] += leg.weight - leg.left;
            }
        }
        if (order.withheldByIds > 0) {
            subtractWithheld();
        }
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (leg.role == Roles.SALE) {
                refunded[payee(leg.credit)] += leg.due;
            }
        }
        sumPlan();
        for (int payee = 0; payee < order.payees.count; payee++) {
            refunded[payee] = Math.max(0, Math.min(captured[payee], refunded[payee]));
            gross[payee] = captured[payee];
            net[payee] = captured[payee] - refunded[payee];
        }
    }

    /** Finds the dues of the next fee that payees pay, which is calculated for all captures. Returns what the order keeps of it. */
    long divide(final int fee) {
        long rest = fees.amount(fee);
        long whole = 0;
        for (int payee = 0; payee < order.payees.count; payee++) {
            whole += gross[payee];
        }
        long total = 0;
        for (int payee = 0; payee < order.payees.count; payee++) {
            final long share = FeeAmounts.proportion(rest, gross[payee], whole);
            rest -= share;
            whole -= gross[payee];
            gross[payee] -= share;
            total += keep(fee, payee, share);
        }
        return total;
    }

    /** Returns true for a kept fee that no later step charges again: after a cancellation, or as a rate, which belongs to its capture. */
    boolean staysReturned(final int fee) {
        return fees.isKept(fee) && books.rules().has(RuleChange.FEES_HEED_COMMANDS)
            && (FeeAmounts.hasOnlyRates(books.feeRules, order.rule) || order.countStanding(OrderEvent.Kind.CANCELLATION, 0) > 0);
    }

    long captured(final int payee) {
        return captured[payee];
    }

    /** Part of what is captured that has gone back with its fees. */
    long refunded(final int payee) {
        return refunded[payee];
    }

    int row(final int payee) {
        return rows[payee];
    }

    long due(final int fee, final int payee) {
        return dues[fee][payee];
    }

    /** Takes out the refunds without fees by commands with ids. The rest of each payee's fee tells whose parts they concern. */
    private void subtractWithheld() {
        long allPaid = 0;
        long sold = order.withheldByIds;
        for (int payee = 0; payee < order.payees.count; payee++) {
            allPaid += paidBefore(rows[payee]);
            sold += captured[payee] - Math.max(0, Math.min(captured[payee], refunded[payee]));
        }
        for (int payee = 0; payee < order.payees.count && allPaid > 0; payee++) {
            final long charged = FeeAmounts.proportion(sold, paidBefore(rows[payee]), allPaid);
            refunded[payee] = Math.min(refunded[payee], Math.max(0, captured[payee] - charged));
        }
    }

    /** The legs already have what the failure of a refund gives again. */
    private long paidBefore(final int row) {
        long paid = sum(order.withheldFee, row, true);
        for (int i = 0; i < plan.count(); i++) {
            final Move move = plan.get(i);
            paid -= move.kind == Move.Kind.RESTITUTION && move.role == Roles.SALE + order.withheldFee && move.debit == row ? move.amount
                : 0;
        }
        return paid;
    }

    private void sumPlan() {
        for (int i = 0; i < plan.count(); i++) {
            final Move move = plan.get(i);
            if (move.role == Roles.SALE && move.kind == Move.Kind.RESTITUTION) {
                refunded[payee(move.credit)] -= move.amount;
            } else if (move.role == Roles.SALE && move.kind != Move.Kind.REFUND) {
                captured[payee(move.credit)] += move.amount;
            }
        }
    }

    /** A closed payee stops no step of the others, so its fees stay as they are. */
    private long keep(final int fee, final int payee, final long share) {
        long wanted = share;
        if (!fees.isKept(fee)) {
            wanted = Math.min(net[payee], share - FeeAmounts.proportion(share, refunded[payee], captured[payee]));
            net[payee] -= wanted;
        }
        final long paid = order.payees.accounts[payee] == fees.receiver(fee) ? wanted : paid(fee, rows[payee], wanted);
        dues[fee][payee] = plan.isShutOut(rows[payee]) ? 0 : wanted - paid;
        return paid + dues[fee][payee];
    }

    private long paid(final int fee, final int row, final long wanted) {
        final long left = sum(fee, row, true);
        return staysReturned(fee) ? Math.max(left, Math.min(wanted, sum(fee, row, false))) : left;
    }

    /** Sum of the postings by which an account has paid a fee, or of what is left of them. */
    private long sum(final int fee, final int row, final boolean isLeft) {
        long sum = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            sum += leg.role == Roles.SALE + fee && leg.debit == row ? isLeft ? leg.left : leg.amount : 0;
        }
        return sum;
    }

    private int payee(final int row) {
        return order.payees.indexOf(books.accounts.rows[row]);
    }

    private static boolean isWithoutFees(final OrderStep step) {
        return step.isStandingRefund() && (step.flags & OrderFrames.KEEP_FEES) != 0;
    }
}
