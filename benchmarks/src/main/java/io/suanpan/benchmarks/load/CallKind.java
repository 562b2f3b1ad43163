package io.suanpan.benchmarks.load;

import io.suanpan.engine.command.ResultCode;
import java.util.Locale;

/** Kind of a call in a {@link Mix}. An order is <i>old</i> when it has left the node's memory. */
public enum CallKind {
    /** New order with fees. */
    PAY,
    /** New order that only reserves its amount. */
    AUTHORIZE,
    /** Capture of a whole authorization. */
    CAPTURE,
    /** Cancellation of an authorization. */
    CANCEL,
    /** New order with fees and several sellers. */
    CART,
    /** Order of a customer without money. */
    DECLINE,
    /** Repeat of a recent payment. */
    REPEAT,
    /** Refund of a whole recent payment, with its fees. */
    REFUND,
    /** Repeat of an old payment. */
    REPEAT_OLD,
    /** Refund of a whole old payment, with its fees. */
    REFUND_OLD,
    /** Read of an old payment. */
    READ_OLD;

    /** The name in options and reports, for example {@code refund-old}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean isNewOrder() {
        return this == PAY || this == AUTHORIZE || this == CART;
    }

    public boolean isOld() {
        return this == REPEAT_OLD || this == REFUND_OLD || this == READ_OLD;
    }

    public boolean isRefund() {
        return this == REFUND || this == REFUND_OLD;
    }

    /** Returns true if it ends an authorization. */
    public boolean endsHold() {
        return this == CAPTURE || this == CANCEL;
    }

    /** Returns true if it concerns an earlier payment. */
    public boolean followsPayment() {
        return this == REPEAT || this == REFUND || isOld();
    }

    /** Returns true if only Suanpan's calls on orders have it. Commands with ids and other databases only pay and refund. */
    public boolean needsOrderCalls() {
        return this == AUTHORIZE || endsHold() || this == CART || this == READ_OLD;
    }

    /** Postings, holds and releases that it makes, if a payment has a number of legs. */
    public int postings(final int legs) {
        return switch (this) {
            case PAY, CAPTURE, REFUND, REFUND_OLD -> legs;
            case CART -> LoadOrder.SELLERS * legs;
            case AUTHORIZE, CANCEL -> 1;
            case DECLINE, REPEAT, REPEAT_OLD, READ_OLD -> 0;
        };
    }

    /** The only right result. */
    ResultCode result() {
        return switch (this) {
            case DECLINE -> ResultCode.EXCEEDS_CREDITS;
            case REPEAT, REPEAT_OLD -> ResultCode.EXISTS;
            default -> ResultCode.OK;
        };
    }
}
