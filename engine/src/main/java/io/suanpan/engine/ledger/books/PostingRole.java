package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.Reversed;

/**
 * Meaning of a posting or a hold in its order. Statements, events, reconciliation and settlement all take it from here. The protocol
 * has the positions of the constants.
 */
public enum PostingRole {
    /** Only its code tells its meaning: a command with an id has made it, and it is not the sale of a command with a fee rule. */
    NONE,
    /** From a payer to a payee. Also the hold for that, its raise and its release. */
    SALE,
    /** Gives back a sale, also in a cancellation. */
    REFUND,
    /** Undoes a refund. */
    FAILED_REFUND,
    /** A dispute takes it from a payee, or gives it again. */
    CHARGEBACK,
    /** Fee of the order's rule. */
    FEE,
    /** Gives back a fee. */
    FEE_RETURN,
    /** Takes a fee again, because its refund has failed. */
    FAILED_FEE_RETURN,
    /** Fee of a dispute, or its return. */
    DISPUTE_FEE,
    /** Gives the receiver of a fee what it lacks for a refund, or takes that back. */
    COVER,
    /** Gives back what an {@code entry} has passed on, or undoes that. Only its code tells a fee from a share. */
    PASSED_ON,
    /** Takes back a sale that the channel has failed or reversed. It counts as never paid, not as refunded. */
    FAILED_SALE;

    private static final PostingRole[] ALL = values();
    private static final int REFUND_KIND = Operation.REFUND.number();
    private static final int REVERSE_KIND = Operation.REVERSE.number();

    /**
     * Decides the meaning of a posting.
     *
     * @param role   see {@link Roles}
     * @param step   null = no call on an order has made it
     * @param isBack whether it is a refund, or the reversal of a posting
     */
    public static PostingRole of(final int role, final OrderEvent.Kind step, final boolean isBack) {
        if (step == null || role == Roles.NONE) {
            return NONE;
        }
        if (role == Roles.DISPUTE_FEE || role == Roles.COVER) {
            return role == Roles.COVER ? COVER : DISPUTE_FEE;
        }
        if (step == OrderEvent.Kind.DISPUTE || step == OrderEvent.Kind.DISPUTE_WON || step == OrderEvent.Kind.DISPUTE_LOST) {
            return CHARGEBACK;
        }
        if (role == Roles.PASSED_ON) {
            return PASSED_ON;
        }
        if (step == OrderEvent.Kind.REFUND_FAILED) {
            return role == Roles.SALE ? FAILED_REFUND : FAILED_FEE_RETURN;
        }
        if (isBack && role == Roles.SALE && failsSale(step)) {
            return FAILED_SALE;
        }
        if (isBack) {
            return role == Roles.SALE ? REFUND : FEE_RETURN;
        }
        return role == Roles.SALE ? SALE : FEE;
    }

    /** Returns true if a step, which can be null, makes a sale smaller. */
    public static boolean failsSale(final OrderEvent.Kind step) {
        return step == OrderEvent.Kind.CAPTURE_FAILED || step == OrderEvent.Kind.REVERSAL;
    }

    /** Decides the meaning of a record of any table. */
    public static PostingRole of(final RecordTable records, final int at) {
        final int step = OrderMarks.step(records, at);
        if (step == 0) {
            return ofCommand(RecordRows.rule(records.words, at) != FeeRules.NONE);
        }
        return of(records.role(at), OrderEvent.Kind.ofNumber(step),
            records.kind(at) == REFUND_KIND || (records.kind(at) == REVERSE_KIND && records.status(at) == Reversed.POSTING.number()));
    }

    /**
     * The same for a posting of a command with an id. {@code pay} and a {@code capture} with a rule charge the fees of a sale, so their
     * first leg is one. A plain transfer can also be a deposit or a payout.
     *
     * @param hasRule whether the posting names a fee rule, as only such a first leg does
     */
    public static PostingRole ofCommand(final boolean hasRule) {
        return hasRule ? SALE : NONE;
    }

    /** The same for a row of an earlier release, which has only its step. The fee of a rule then looks like a part of the sale. */
    public static PostingRole ofStep(final OrderEvent.Kind step, final boolean isBack) {
        final boolean isDisputeFee = step == OrderEvent.Kind.DISPUTE_FEE || (step == OrderEvent.Kind.DISPUTE && !isBack);
        return of(isDisputeFee ? Roles.DISPUTE_FEE : Roles.SALE, step, isBack);
    }

    /** Finds a role by its position. One of a later build is {@link #NONE}. */
    public static PostingRole ofNumber(final int number) {
        return number < ALL.length ? ALL[number] : NONE;
    }

    /** Published name, which is the same in both directions: the step tells the direction. Null = it has none. */
    public String text() {
        return switch (this) {
            case NONE -> null;
            case SALE, REFUND, FAILED_REFUND, FAILED_SALE -> "sale";
            case FEE, FEE_RETURN, FAILED_FEE_RETURN, PASSED_ON -> "fee";
            case CHARGEBACK -> "dispute";
            case DISPUTE_FEE -> "dispute_fee";
            case COVER -> "cover";
        };
    }
}
