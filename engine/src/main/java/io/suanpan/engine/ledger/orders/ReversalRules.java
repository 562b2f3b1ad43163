package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.Evaluation;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.ledger.rules.LegWalk;
import io.suanpan.engine.ledger.rules.Legs;
import io.suanpan.engine.wire.OrderFrames;

/**
 * Rules of the facts that make a sale smaller: a failed capture, and a reversal, which a release is too. What they take back counts as
 * never paid. They fill the plan, and change no record. The order of the guard clauses is the precedence of the results.
 */
final class ReversalRules {
    private final RecordTable records;
    private final Evaluation evaluation;
    private final Call call;
    private final OrderStep step;
    private final StoredOrder order;
    private final PostingPlan plan;
    private final FeePlanner fees;
    private final Surcharges surcharges;
    private final NamedParts parts;
    private final SaleDeductions deductions;

    ReversalRules(
        final Books books, final LegWalk walk, final Evaluation evaluation, final Call call, final StoredOrder order,
        final PostingPlan plan, final FeePlanner fees, final Surcharges surcharges) {
        this.records = books.records;
        this.evaluation = evaluation;
        this.call = call;
        this.step = call.step;
        this.order = order;
        this.plan = plan;
        this.fees = fees;
        this.surcharges = surcharges;
        this.parts = new NamedParts(books.accounts, step, order);
        this.deductions = new SaleDeductions(books, walk, call, order);
    }

    /** Gives the payers exactly what a capture has taken. A later reversal for its payees may have taken an unknown part of it. */
    ResultCode failCapture(final OrderStep capture) {
        if (capture == null) {
            return ResultCode.CAPTURE_NOT_FOUND;
        }
        step.attempt = capture.attempt;
        step.amount = capture.amount;
        final long left = parts.weighLeft(order.legs);
        boolean isWhole = !order.isReversedAfter(capture, capture.payee, false);
        deductions.read(capture);
        for (int i = 0; i < deductions.postings.count() && isWhole; i++) {
            final Leg posting = deductions.postings.get(i);
            final Leg paid = order.legs.find(posting.idLo, posting.idHi);
            isWhole = paid == null || !(paid.role == Roles.SALE || paid.isOnTop) || take(paid, posting.amount);
        }
        if (!isWhole) {
            return evaluation.declined(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, step.amount, left, 0);
        }
        step.fee = order.legs.dueOnTop();
        plan.recordFact();
        takeBack();
        return checkRoom(order.hasNoRoomForNotes());
    }

    /** Frees reserved money, or takes back paid money, with its part of the surcharges. */
    ResultCode reverse() {
        final boolean frees = call.has(OrderFrames.AUTHORIZE);
        final ResultCode code = checkReversible(frees);
        if (code != ResultCode.OK) {
            return code;
        }
        final Legs legs = frees ? order.holds : order.legs;
        final long sale = parts.weighLeft(legs);
        final boolean paysOnTop = step.payer == 0 || step.payer == order.payers.accounts[0];
        final long most = sale + counted(paysOnTop ? legs.weighOnTop(false) + legs.weighOnTop(true) : 0);
        step.amount = step.asked == CommandFrame.ALL ? sale : step.asked;
        if (step.amount > most || step.amount == 0) {
            return evaluation.declined(frees ? ResultCode.EXCEEDS_HOLD_AMOUNT : ResultCode.EXCEEDS_ORIGINAL_AMOUNT, step.amount, most, 0);
        }
        final long byRule = paysOnTop ? weighOnTop(legs, ofFirstPayer(legs), frees) : 0;
        final long share = Surcharges.part(byRule, step.amount, sale + counted(byRule));
        final long missing = Math.max(0, step.amount - counted(share) - sale);
        legs.divide(share);
        for (int i = 0; i < legs.count(); i++) {
            legs.get(i).weight = legs.get(i).isOnTop ? legs.get(i).left - legs.get(i).due : 0;
        }
        legs.divide(missing);
        step.amount -= counted(share + missing);
        step.fee = share + missing;
        for (int i = 0; i < legs.count(); i++) {
            legs.get(i).weight = parts.has(legs.get(i)) ? Math.max(0, legs.get(i).left) : 0;
        }
        legs.divide(step.amount);
        plan.recordFact();
        if (frees) {
            free();
        } else {
            takeBack();
        }
        return checkRoom(order.isFull());
    }

    private ResultCode checkReversible(final boolean frees) {
        if (call.namedAttempt != 0 && call.namedAttempt < order.attempt()) {
            return ResultCode.ATTEMPT_REPLACED;
        }
        if (call.namedAttempt > order.attempt() || (frees ? !order.hasOpenHold : order.legs.count() == 0 || order.isTakenBack())) {
            return frees ? ResultCode.ORDER_NOT_AUTHORIZED : ResultCode.ORDER_NOT_PAID;
        }
        if (!frees && OrderMarks.step(records, records.at(order.legs.get(0).record)) == 0) { // older rules have mixed ids and calls
            return ResultCode.ORDER_NEEDS_IDS;
        }
        return parts.exist() ? ResultCode.OK : ResultCode.PARTY_NOT_FOUND;
    }

    /** Sum of what is left of the named parts of the payer who pays the surcharges. */
    private long ofFirstPayer(final Legs legs) {
        long sum = 0;
        for (int i = 0; i < legs.count(); i++) {
            sum += parts.has(legs.get(i)) && legs.get(i).debit == order.firstPayer() ? Math.max(0, legs.get(i).left) : 0;
        }
        return sum;
    }

    /** Part of a surcharge that the amount of the call includes. */
    private long counted(final long onTop) {
        return call.has(OrderFrames.INCLUDES_FEES) ? onTop : 0;
    }

    /**
     * Gives each surcharge the weight of its part for an amount of the sale. The end of the sale also gets what the rounding of refunds
     * has left. Returns the sum.
     */
    private long weighOnTop(final Legs legs, final long sale, final boolean areHolds) {
        long left = 0;
        for (int i = 0; i < legs.count(); i++) {
            left += legs.get(i).role == Roles.SALE && legs.get(i).debit == order.firstPayer() ? Math.max(0, legs.get(i).left) : 0;
        }
        final long whole = areHolds ? left : legs.amountFrom(order.firstPayer());
        final boolean isEnd = sale == left && order.hasOnlyRefundsWithFees();
        long sum = 0;
        for (int i = 0; i < legs.count(); i++) {
            final Leg leg = legs.get(i);
            final long part = isEnd && !leg.isKept ? leg.left : Surcharges.part(areHolds ? leg.left : leg.amount, sale, whole);
            leg.weight = leg.isOnTop ? Math.min(leg.left, part) : 0;
            sum += leg.weight;
        }
        return sum;
    }

    /** Refunds take from all captures. So what a posting lacks comes from the others between its accounts. False = they lack it too. */
    private boolean take(final Leg posting, final long amount) {
        long rest = amount - takeFrom(posting, amount);
        for (int i = order.legs.count() - 1; i >= 0; i--) {
            final Leg other = order.legs.get(i);
            if (other.role == posting.role && other.debit == posting.debit && other.credit == posting.credit) {
                rest -= takeFrom(other, rest);
            }
        }
        return rest == 0;
    }

    private static long takeFrom(final Leg leg, final long most) {
        final long amount = Math.max(0, Math.min(most, leg.left - leg.due));
        leg.due += amount;
        return amount;
    }

    /** Plans to give back what is due of the sale and the surcharges. The other fees then follow from the order as it will be. */
    private void takeBack() {
        final long sale = order.legs.due(Roles.SALE);
        surcharges.returnShares(true);
        plan.giveBack(Move.Kind.REFUND, order.legs);
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            order.undo(leg, leg.due);
            leg.left -= leg.due;
            leg.due = 0;
        }
        if (sale > 0) {
            fees.followSale();
        }
    }

    /** Plans to free what is due. A hold ends if nothing stays of it, and those of the surcharges end with the last one of the sale. */
    private void free() {
        final Legs holds = order.holds;
        boolean staysOpen = false;
        for (int i = 0; i < holds.count(); i++) {
            final Leg hold = holds.get(i);
            staysOpen |= hold.role == Roles.SALE && hold.slot >= 0 && (hold.left > hold.due || !parts.has(hold));
        }
        for (int i = 0; i < holds.count(); i++) {
            final Leg hold = holds.get(i);
            final boolean ends = !staysOpen || (parts.has(hold) && hold.left == hold.due);
            if (hold.slot >= 0 && (ends || hold.due > 0)) {
                plan.add(Move.Kind.RELEASE, hold, ends ? hold.left : hold.due);
            }
        }
    }

    private ResultCode checkRoom(final boolean isFull) {
        final int newFees = plan.count(Move.Kind.TRANSFER);
        return isFull || (newFees > 0 && order.holds.count() + order.legs.count() + newFees > StoredOrder.MOST_LEGS)
            ? ResultCode.STEPS_EXHAUSTED : ResultCode.OK;
    }
}
