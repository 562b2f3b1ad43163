package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.ledger.rules.Legs;

/** Parts of a sale that a step concerns: those of the payer and the payee that it names, or else all. */
final class NamedParts {
    private final AccountTable accounts;
    private final OrderStep step;
    private final StoredOrder order;

    NamedParts(final AccountTable accounts, final OrderStep step, final StoredOrder order) {
        this.accounts = accounts;
        this.step = step;
        this.order = order;
    }

    /** Returns true if the order has the named parties. */
    boolean exist() {
        return (step.payer == 0 || order.payers.indexOf(step.payer) >= 0) && (step.payee == 0 || order.payees.indexOf(step.payee) >= 0);
    }

    /** Checks whether a step can take money back from them. */
    ResultCode checkPaid() {
        if (order.legs.count() == 0 || order.isTakenBack()) {
            return ResultCode.ORDER_NOT_PAID;
        }
        return exist() ? ResultCode.OK : ResultCode.PARTY_NOT_FOUND;
    }

    boolean has(final Leg leg) {
        return isOf(step, leg);
    }

    /**
     * Hash of all that decides how a capture of the present authorization is booked: its accounts and its fee rules. Its amounts count
     * only if the capture names none, or if they divide the capture. 0 = it has no part of the named parties.
     */
    long termsOfHolds() {
        final boolean hasAmounts = step.asked == CommandFrame.ALL || order.holds.count() > 1;
        boolean isNamed = false;
        long terms = 0;
        for (int i = 0; i < order.holds.count(); i++) {
            final Leg hold = order.holds.get(i);
            isNamed |= has(hold);
            terms = Mixing.mix(terms, (long) hold.payee << Integer.SIZE | order.ruleOf(hold.payee));
            terms = Mixing.mix(terms, (long) hold.debit << Integer.SIZE | hold.credit);
            terms = Mixing.mix(terms, hasAmounts ? hold.amount + hold.raised : 0);
        }
        return isNamed ? terms | 1 : 0;
    }

    private boolean isOf(final OrderStep event, final Leg leg) {
        return leg.role == Roles.SALE && (event.payer == 0 || accounts.rows[leg.debit] == event.payer)
            && (event.payee == 0 || accounts.rows[leg.credit] == event.payee);
    }

    /** Gives each part the weight of what is left of it, and all other legs none. Nothing is due yet. Returns the sum. */
    long weighLeft(final Legs legs) {
        long sum = 0;
        for (int i = 0; i < legs.count(); i++) {
            final Leg leg = legs.get(i);
            leg.due = 0;
            leg.weight = has(leg) ? Math.max(0, leg.left) : 0;
            sum += leg.weight;
        }
        return sum;
    }

    /** Gives only the parts of one payee a weight, and leaves what is due. Returns the sum. */
    long weighLeftOf(final long payee) {
        long sum = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            leg.weight = has(leg) && accounts.rows[leg.credit] == payee ? Math.max(0, leg.left) : 0;
            sum += leg.weight;
        }
        return sum;
    }

    /** Lowers the weights of the last parts, so that no payer gets more than it is still charged. Returns the sum. */
    long limitToWhatIsCharged() {
        final boolean hasExcess = order.legs.excess(AccountTable.NONE) > 0;
        long sum = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (hasExcess && leg.weight > 0) {
                leg.weight = Math.min(leg.weight, Math.max(0, chargedFrom(i)));
            }
            sum += leg.weight;
        }
        return sum;
    }

    /** Amount that the payer of a part is charged, without what is left of its earlier parts. */
    private long chargedFrom(final int part) {
        long sum = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (leg.debit == order.legs.get(part).debit && (leg.role == Roles.SALE || leg.isOnTop)) {
                sum += i < part && has(leg) ? Math.min(0, leg.left) : leg.left;
            }
        }
        return sum;
    }

    /** Returns true if the first payer, who pays the fees on top, has a posting among them: with one payee, or with 0 any. */
    boolean concernFirstPayer(final long payee) {
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (has(leg) && accounts.rows[leg.debit] == order.payers.accounts[0] && (payee == 0 || accounts.rows[leg.credit] == payee)) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if a capture concerns a hold of the first payer. */
    boolean chargeFirstPayer(final OrderStep capture) {
        for (int i = 0; i < order.holds.count(); i++) {
            if (isOf(capture, order.holds.get(i)) && order.holds.get(i).debit == order.holds.get(0).debit) {
                return true;
            }
        }
        return false;
    }

    /** Takes the weight from all parts but those of one payee. Returns the sum. */
    long keepWeightsOf(final long payee) {
        long sum = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            leg.weight = accounts.rows[leg.credit] == payee ? leg.weight : 0;
            sum += leg.weight;
        }
        return sum;
    }

    /** Plans to give back what is due of the parts of one payee. */
    void giveBack(final long payee, final PostingPlan plan) {
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (has(leg) && accounts.rows[leg.credit] == payee && leg.due > 0) {
                plan.add(Move.Kind.REFUND, leg, leg.due);
            }
        }
    }

    /** Gives the hold of each part the weight of what was authorized, and is neither captured nor reserved. Returns the sum. */
    long weighFreed() {
        long sum = 0;
        for (int i = 0; i < order.holds.count(); i++) {
            final Leg hold = order.holds.get(i);
            final long captured = order.legs.amount(Roles.SALE, hold.debit, hold.credit);
            hold.weight = has(hold) ? Math.max(0, hold.amount + hold.raised - hold.left - captured) : 0;
            sum += hold.weight;
        }
        return sum;
    }

    /** Gives the hold of each part the weight of what was authorized, and at least 1. Returns false if there is no such part. */
    boolean weighAuthorized() {
        boolean isAny = false;
        for (int i = 0; i < order.holds.count(); i++) {
            final Leg hold = order.holds.get(i);
            hold.weight = has(hold) ? Math.max(1, hold.amount + hold.raised) : 0;
            isAny |= has(hold);
        }
        return isAny;
    }

    /** First posting; null = there is none. */
    Leg firstPosting() {
        for (int i = 0; i < order.legs.count(); i++) {
            if (has(order.legs.get(i))) {
                return order.legs.get(i);
            }
        }
        return null;
    }

    /** First hold that is open; null = there is none. */
    Leg firstOpenHold() {
        for (int i = 0; i < order.holds.count(); i++) {
            if (order.holds.get(i).slot >= 0 && has(order.holds.get(i))) {
                return order.holds.get(i);
            }
        }
        return null;
    }
}
