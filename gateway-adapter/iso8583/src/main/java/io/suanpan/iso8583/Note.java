package io.suanpan.iso8583;

import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Transfer;
import java.util.Locale;
import java.util.UUID;

/**
 * Event of a message, stored under one of its keys. In the ledger it is the user data of a {@code reverse} that finds nothing: the only
 * record that needs no account. That layout must never change.
 *
 * @param amount field 4 of the message
 * @param value  see {@link Kind}
 * @param order  of a booking or a part, the packed key that is the number of its order, or of the sale with an id that it refunds;
 *               0 = an adapter up to 0.7.0 has booked it. Of a reversal in several steps, the amount that it has still to return
 */
record Note(Kind kind, long amount, long value, long order) {
    /** Amount of an early reversal that concerns its original whatever that has. */
    static final long ANY_AMOUNT = Long.MAX_VALUE;

    /** Kind of event. The ledger stores its place in this list, from 1. */
    enum Kind {
        /** The message is booked as a sale or an authorisation. The value is its packed first key. */
        PAYMENT,
        /** The same for a refund. */
        REFUND,
        /** The request is declined. The value is the response code. */
        DECLINE,
        /** A reversal has arrived before the message. The value is the amount that stays. */
        EARLY_REVERSAL,
        /** A reversal is booked. The value is the amount that stays. */
        REVERSAL,
        /** The authorisation is completed. */
        COMPLETION,
        /** An advice has reported the payment of this request. From now on, only its reversals count. */
        ADVICE,
        /** The amount has gone to the card beside this order; below 0, it has come back. The value is its part that is for a reversal. */
        EXCESS,
        /** The amount of this refund advice is paid as an excess. The value counts these parts. */
        PART,
        /** The refund was failed for a partial reversal, and the amount must be refunded again. The value is that of the reversal. */
        REFUND_AGAIN,
        /** The amount of this sale with an id has gone to the card; below 0, it has come back. The value is its part refunded by id. */
        RETURNED,
        /** An advice has followed this reversed authorisation, and has an order of its own. The value is its packed first key. */
        FOLLOWED
    }

    Note(final Kind kind, final long amount, final long value) {
        this(kind, amount, value, 0);
    }

    Command toCommand(final MessageKey key, final int number) {
        return Command.reverse(DerivedIds.of("iso8583 nothing", key.reference(), number)).id(key.noteId(number)).reference(key.reference())
            .userData32(kind.ordinal() + 1).userData64(amount).userData128(new UUID(order, value));
    }

    static Note of(final Transfer stored) {
        return new Note(Kind.values()[stored.userData32() - 1], stored.userData64(), stored.userData128().getLeastSignificantBits(),
            stored.userData128().getMostSignificantBits());
    }

    static Note decline(final long amount, final String code) {
        return new Note(Kind.DECLINE, amount, Integer.parseInt(code));
    }

    Response asDecline() {
        return Response.declined(String.format(Locale.ROOT, "%02d", value));
    }

    boolean isBooking() {
        return kind == Kind.PAYMENT || kind == Kind.REFUND;
    }
}
