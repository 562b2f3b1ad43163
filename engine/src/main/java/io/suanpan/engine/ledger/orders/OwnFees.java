package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.FeeAmounts;
import io.suanpan.engine.ledger.rules.Leg;

/**
 * Adds the fees to the {@link PostingPlan} of an order whose payees have their own rules. The fees of each payee follow from its own two
 * sums, and nothing is divided. Only the payees whose sale the call changes are concerned. Payees count from 1. Reused.
 */
final class OwnFees {
    private final Books books;
    private final StoredOrder order;
    private final PostingPlan plan;
    private final FeeAmounts fees;
    private final PayeeFees sums;
    /** Of each fee of the current payee, what the call must add; negative = the fee falls. */
    private final long[] dues = new long[Fee.MAX_FEES + 1];
    /** Part of the payee's sale, and of each of its fees, that no later fee has taken. */
    private final long[] left = new long[Fee.MAX_FEES + 1];
    /** Row of the payee, and of the receiver of each of its fees. */
    private final int[] rows = new int[Fee.MAX_FEES + 1];
    private int count;

    OwnFees(final Books books, final StoredOrder order, final PostingPlan plan, final FeeAmounts fees, final PayeeFees sums) {
        this.books = books;
        this.order = order;
        this.plan = plan;
        this.fees = fees;
        this.sums = sums;
    }

    /** Gives the payees of a new attempt the newest versions of their rules. */
    ResultCode takeRules(final Call call) {
        for (int payee = 0; payee < call.payees.count; payee++) {
            final long key = call.ruleKeyOf(payee);
            order.ownRules[payee] = key == 0 ? FeeRules.NONE : books.feeRules.newest(key);
            if (key != 0 && order.ownRules[payee] == FeeRules.NONE) {
                return ResultCode.RULE_NOT_FOUND;
            }
        }
        for (int payee = 1; payee <= call.payees.count; payee++) {
            calculate(payee, 0);
            for (int fee = 1; fee <= count; fee++) {
                if (books.ledger(rows[fee]) != order.ledger) {
                    return ResultCode.ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER;
                }
                if (fees.isOnTop(fee)) {
                    return ResultCode.RULE_HAS_SURCHARGE;
                }
            }
        }
        return ResultCode.OK;
    }

    /** Most postings of the fees of one payment to some payees. */
    int mostPostings(final int payees) {
        int sum = 0;
        for (int payee = 1; payee <= payees; payee++) {
            sum += count(payee);
        }
        return sum;
    }

    /** Number of the fees of a {@linkplain Leg#payee payee}. */
    int count(final int payee) {
        calculate(payee, 0);
        return count;
    }

    /** Takes the fees of a payment to some payees. */
    void pay(final Side payees) {
        for (int payee = 1; payee <= payees.count; payee++) {
            calculate(payee, payees.amounts[payee - 1]);
            rows[0] = books.accounts.find(payees.accounts[payee - 1]);
            for (int fee = 1; fee <= count; fee++) {
                charge(payee, fee, fees.amount(fee));
            }
        }
    }

    /** Charges and returns what the sums need after the planned capture, reversal or failure. */
    void follow() {
        sums.sum();
        for (int payee = 1; payee <= order.payees.count; payee++) {
            findDues(payee);
            for (int fee = 1; fee <= count; fee++) {
                if (dues[fee] < 0) {
                    giveBack(payee, fee, -dues[fee]);
                }
            }
            for (int fee = 1; fee <= count; fee++) {
                charge(payee, fee, dues[fee]);
            }
        }
    }

    /** Sets what a refund returns of the fees, after the dues of the sale. The newest postings go back first. */
    void refund() {
        sums.sum();
        for (int payee = 1; payee <= order.payees.count; payee++) {
            findDues(payee);
            for (int i = order.legs.count() - 1; i >= 0; i--) {
                final Leg leg = order.legs.get(i);
                if (leg.payee == payee && Roles.isFee(leg.role) && count > 0) {
                    leg.due = Math.clamp(-dues[leg.role - Roles.SALE], 0, leg.left);
                    dues[leg.role - Roles.SALE] += leg.due;
                }
            }
        }
    }

    /** Lets covers give the receivers of fees what they lack to return them. Shares come first, because their cover can have one too. */
    void cover() {
        for (int fee = Fee.MAX_FEES; fee >= 1; fee--) {
            for (int i = 0; i < order.legs.count(); i++) {
                final Leg leg = order.legs.get(i);
                if (leg.role == Roles.SALE + fee && leg.due > 0) {
                    cover(leg, fee);
                }
            }
        }
    }

    /** Account of the first fee of all payees from which the plan takes; 0 = one of them has no rule, or another account. */
    long firstReceiver() {
        long account = 0;
        for (int i = 0; i < plan.count(); i++) {
            calculate(plan.get(i).payee, 0);
            if (count == 0 || (account != 0 && account != fees.receiver(1))) {
                return 0;
            }
            account = fees.receiver(1);
        }
        return account;
    }

    /** Code of the first fee of a payee, or else of the order. */
    int firstCode(final int payee) {
        calculate(payee, 0);
        return count == 0 ? order.code : fees.code(1);
    }

    private void cover(final Leg leg, final int fee) {
        calculate(leg.payee, 0);
        final long lack = fees.cover(fee) == 0 ? 0 : Math.min(leg.due, plan.lack(leg.credit));
        if (lack > 0) {
            plan.add(Move.Kind.TRANSFER, books.accounts.find(fees.cover(fee)), leg.credit, lack, Roles.COVER, leg.code).payee = leg.payee;
        }
    }

    /** Fills {@link #dues}. A payee that the call does not concern gets no fees. */
    private void findDues(final int payee) {
        if (!isConcerned(payee)) {
            count = 0;
            return;
        }
        final long captured = sums.captured(payee - 1);
        final long refunded = sums.refunded(payee - 1);
        calculate(payee, captured);
        rows[0] = sums.row(payee - 1);
        left[0] = captured - refunded;
        for (int fee = 1; fee <= count; fee++) {
            left[fee] = fees.amount(fee);
            if (!fees.isKept(fee)) {
                left[fee] = Math.min(left[fees.base(fee)], left[fee] - FeeAmounts.proportion(left[fee], refunded, captured));
                left[fees.base(fee)] -= left[fee];
            }
            dues[fee] = left[fee] - paid(payee, fee, left[fee]);
        }
    }

    private boolean isConcerned(final int payee) {
        for (int i = 0; i < plan.count(); i++) {
            if (plan.get(i).payee == payee && plan.get(i).role == Roles.SALE && plan.get(i).amount > 0) {
                return true;
            }
        }
        for (int i = 0; i < order.legs.count(); i++) {
            if (order.legs.get(i).payee == payee && order.legs.get(i).role == Roles.SALE && order.legs.get(i).due > 0) {
                return true;
            }
        }
        return false;
    }

    /** A kept fee that a cancellation has returned is not charged again. */
    private long paid(final int payee, final int fee, final long wanted) {
        long posted = 0;
        long standing = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (leg.payee == payee && leg.role == Roles.SALE + fee) {
                posted += leg.amount;
                standing += leg.left;
            }
        }
        final boolean staysReturned = fees.isKept(fee) && order.countStanding(OrderEvent.Kind.CANCELLATION, 0) > 0;
        return staysReturned ? Math.max(standing, Math.min(wanted, posted)) : standing;
    }

    /** No freeze or overdraft constraint stops such a correction. */
    private void giveBack(final int payee, final int fee, final long amount) {
        long rest = amount;
        for (int i = order.legs.count() - 1; i >= 0 && rest > 0; i--) {
            final Leg leg = order.legs.get(i);
            if (leg.payee == payee && leg.role == Roles.SALE + fee && leg.left > 0) {
                rest -= plan.add(Move.Kind.REFUND, leg, Math.min(rest, leg.left)).amount;
                plan.force();
            }
        }
    }

    /** A fee of 0, or to its own payer, has no posting. */
    private void charge(final int payee, final int fee, final long amount) {
        final int payer = rows[fees.base(fee)];
        if (amount > 0 && payer != rows[fee]) {
            plan.add(Move.Kind.TRANSFER, payer, rows[fee], amount, Roles.SALE + fee, fees.code(fee)).payee = payee;
        }
    }

    private void calculate(final int payee, final long amount) {
        count = order.ruleOf(payee) == FeeRules.NONE ? 0 : fees.calculate(order.ruleOf(payee), amount, 0, 0);
        for (int fee = 1; fee <= count; fee++) {
            rows[fee] = books.accounts.find(fees.receiver(fee));
        }
    }
}
