package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.ledger.rules.LegWalk;
import io.suanpan.engine.ledger.rules.Legs;
import io.suanpan.engine.ledger.rules.Ruling;
import io.suanpan.engine.wire.OrderFrames;

/**
 * Rules of the facts that make a sale smaller: a failed capture, and a reversal. What they take back counts as never paid. They fill the
 * plan, and change no record. The order of the guard clauses is the precedence of the results.
 */
final class ReversalRules {
    private final RecordTable records;
    private final Ruling ruling;
    private final Call call;
    private final Step step;
    private final Order order;
    private final Plan plan;
    private final FeePlanner fees;
    private final Surcharges surcharges;
    private final NamedParts parts;
    private final Takings takings;

    ReversalRules(final Books books, final LegWalk walk, final Ruling ruling, final Call call, final Order order, final Plan plan,
        final FeePlanner fees, final Surcharges surcharges) {
        this.records = books.records;
        this.ruling = ruling;
        this.call = call;
        this.step = call.step;
        this.order = order;
        this.plan = plan;
        this.fees = fees;
        this.surcharges = surcharges;
        this.parts = new NamedParts(books.accounts, step, order);
        this.takings = new Takings(books, walk, call, order);
    }

    /** Gives the payers exactly what a capture has taken. A later reversal may have taken a part of it, which nothing tells. */
    ResultCode failCapture(final Step capture) {
        if (capture == null) {
            return ResultCode.CAPTURE_NOT_FOUND;
        }
        step.attempt = capture.attempt;
        step.amount = capture.amount;
        final long left = parts.weighLeft(order.legs);
        boolean isWhole = order.lastReversalNs < capture.timestamp;
        takings.read(capture);
        for (int i = 0; i < takings.postings.count() && isWhole; i++) {
            final Leg posting = takings.postings.get(i);
            final Leg paid = order.legs.find(posting.idLo, posting.idHi);
            isWhole = paid == null || !(paid.role == Roles.SALE || paid.isOnTop) || take(paid, posting.amount);
        }
        if (!isWhole) {
            return ruling.declined(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, step.amount, left, 0);
        }
        takeBack();
        return judgeRoom(order.hasNoRoomForNotes());
    }

    /** Frees what is reserved first, and then takes back what is paid. Each has its part of the surcharges. */
    ResultCode reverse() {
        if (!order.isMade()) {
            return ResultCode.ORDER_NOT_PAID;
        }
        if (order.legs.count() > 0 && OrderMarks.step(records, records.at(order.legs.get(0).record)) == 0) { // older rules have mixed both
            return ResultCode.ORDER_NEEDS_IDS;
        }
        if (!parts.exist()) {
            return ResultCode.PARTY_NOT_FOUND;
        }
        final long reserved = parts.weighLeft(order.holds);
        final long paid = parts.weighLeft(order.legs);
        final boolean paysOnTop = step.payer == 0 || step.payer == order.payers.accounts[0];
        final long reservedOnTop = paysOnTop ? reservedOnTop(reserved) : 0;
        final long paidOnTop = paysOnTop ? paidOnTop(paid) : 0;
        final long most = reserved + counted(reservedOnTop) + paid + counted(paidOnTop);
        step.amount = step.asked == CommandFrame.ALL ? most : step.asked;
        if (step.amount > most || step.amount == 0) {
            return ruling.declined(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, step.amount, most, 0);
        }
        final long ofHolds = Math.min(step.amount, reserved + counted(reservedOnTop));
        final long ofPostings = step.amount - ofHolds;
        final long freedOnTop = Surcharges.part(reservedOnTop, ofHolds, reserved + counted(reservedOnTop));
        final long returnedOnTop = Surcharges.part(paidOnTop, ofPostings, paid + counted(paidOnTop));
        step.amount -= counted(freedOnTop + returnedOnTop);
        order.legs.divide(ofPostings - counted(returnedOnTop));
        weighOnTop(order.legs);
        order.legs.divide(returnedOnTop);
        takeBack();
        free(ofHolds - counted(freedOnTop), freedOnTop);
        return judgeRoom(order.isFull());
    }

    /** Part of a surcharge that the amount of the call includes. */
    private long counted(final long onTop) {
        return call.has(OrderFrames.INCLUDES_FEES) ? onTop : 0;
    }

    private long reservedOnTop(final long sale) {
        long ofPayer = 0;
        long onTop = 0;
        for (int i = 0; i < order.holds.count(); i++) {
            final Leg hold = order.holds.get(i);
            if (hold.role != Roles.SALE) {
                onTop += hold.left;
            } else if (hold.debit == order.firstPayer()) {
                ofPayer += hold.left;
            }
        }
        return Surcharges.part(onTop, sale, ofPayer);
    }

    private long paidOnTop(final long sale) {
        long onTop = 0;
        long left = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            if (order.legs.get(i).isOnTop) {
                onTop += order.legs.get(i).amount;
                left += order.legs.get(i).left;
            }
        }
        return Math.min(left, Surcharges.part(onTop, sale, order.legs.amountFrom(order.firstPayer())));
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
        step.fee = order.legs.dueOnTop();
        plan.recordFact();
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

    /** A hold ends if nothing stays of it, and those of the surcharges end with the last one of the sale. */
    private void free(final long sale, final long onTop) {
        final Legs holds = order.holds;
        holds.divide(sale);
        weighOnTop(holds);
        holds.divide(onTop);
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
        step.fee += onTop;
    }

    private static void weighOnTop(final Legs legs) {
        for (int i = 0; i < legs.count(); i++) {
            final Leg leg = legs.get(i);
            leg.weight = leg.isOnTop ? leg.left : 0;
        }
    }

    private ResultCode judgeRoom(final boolean isFull) {
        final int newFees = plan.count(Move.Kind.TRANSFER);
        return isFull || (newFees > 0 && order.holds.count() + order.legs.count() + newFees > Order.MOST_LEGS)
            ? ResultCode.STEPS_EXHAUSTED : ResultCode.OK;
    }
}
