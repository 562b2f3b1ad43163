package io.suanpan.backoffice.reconcile;

import io.suanpan.engine.command.OrderName;
import io.suanpan.input.bill.Kind;
import java.util.UUID;

/**
 * Payment or step that has a number of its channel.
 *
 * @param number   our number by which its postings match
 * @param posting  id of its first posting; null = it is a payment or an authorization
 * @param sequence sequence of its call, if it has such a posting; of a reversal, that of the capture that it takes from
 */
public record ChannelStep(OrderName order, Type type, String number, UUID posting, long sequence) {
    /** Meaning of a step for a bill. A cancellation is a refund. */
    public enum Type {
        SALE,
        /** Authorization whose number no capture has. It tells the order of a row, but matches none. */
        ORDER,
        REFUND,
        REVERSAL,
        DISPUTE,
        OTHER
    }

    /** Returns true if a bill can show it as a row of a kind. */
    public boolean fits(final Kind kind) {
        return switch (type) {
            case SALE -> kind == Kind.PAYMENT;
            case REFUND, REVERSAL -> kind == Kind.REFUND;
            case DISPUTE -> kind.isDispute();
            case ORDER, OTHER -> false;
        };
    }
}
