package io.suanpan.iso8583;

import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Reason;
import io.suanpan.iso8583.Note.Kind;
import java.util.function.Predicate;

/**
 * Message that is booked, as it was read: an order of its own, a step of the order of its original, or a record with an id.
 *
 * @param notes notes of its first key, which has all later events
 * @param note  note of the booking
 * @param order null = an adapter up to 0.7.0 has booked it, as {@link Notes#old()}
 */
record Booking(Notes notes, Note note, OrderRecord order) {
    MessageKey key() {
        return notes.key();
    }

    long amount() {
        return note.amount();
    }

    boolean isAuthorisation() {
        return key().type() == CardMessage.AUTHORISATION;
    }

    boolean isRefund() {
        return note.kind() == Kind.REFUND;
    }

    boolean hasOrder() {
        return order != null;
    }

    boolean isStep() {
        return hasOrder() && note.order() != note.value();
    }

    long card() {
        if (!hasOrder()) {
            return notes.old().debitAccountId();
        }
        return isRefund() && !isStep() ? order.payee() : order.payer();
    }

    long merchant() {
        if (!hasOrder()) {
            return notes.old().creditAccountId();
        }
        return isRefund() && !isStep() ? order.payer() : order.payee();
    }

    /** Whether a message has the accounts of this one, as far as it has any. */
    boolean hasAccountsOf(final CardMessage message, final IsoSettings settings) {
        return !settings.cards.namesOther(message, card()) && !settings.merchants.namesOther(message, merchant());
    }

    /** The same for the currency. */
    boolean hasCurrencyOf(final CardMessage message) {
        return !message.has(CardMessage.CURRENCY) || message.currency() == (hasOrder() ? order.ledger() : notes.old().ledger());
    }

    /** Amount that the switch has not reversed. */
    long kept() {
        return notes.ofKind(Kind.REVERSAL).mapToLong(Note::value).min().orElse(amount());
    }

    boolean wasReversedTo(final long kept) {
        return notes.ofKind(Kind.REVERSAL).anyMatch(reversal -> reversal.value() == kept);
    }

    /** Whether an authorisation still has its hold. */
    boolean isOpen() {
        return hasOrder() ? order.state() == OrderState.AUTHORIZED : notes.old().isOpen();
    }

    /** Amount that an authorisation still reserves, or that the ledger can still take back of another message. */
    long left() {
        if (isAuthorisation()) {
            return hasOrder() ? order.reserved() : notes.old().remaining();
        }
        if (isRefund() && isStep()) {
            return refunded(key().reference()::equals);
        }
        return hasOrder() ? Math.max(0, order.captured() - order.refunded() - order.disputed() - order.chargedBack())
            : amount() - notes.old().refunded();
    }

    /** Amount that the switch has refunded of the order of a sale. */
    long refundedBySwitch() {
        return hasOrder() && !isRefund() ? refunded(number -> number.endsWith("/" + key().sender())) : 0;
    }

    /** Whether the repeat of a request can be approved. After its end, an approval would give goods away. */
    boolean stands() {
        if (wasReversedTo(0)) {
            return false;
        }
        return isAuthorisation() ? isOpen() && left() >= kept() : amount() == 0 || left() > 0;
    }

    /** Sum of some refunds of the order, without those that have failed. */
    private long refunded(final Predicate<String> numbers) {
        return order.timeline().stream()
            .filter(event -> event.result() == Reason.OK && event.number() != null && numbers.test(event.number()))
            .mapToLong(event -> switch (event.kind()) {
                case REFUND -> event.amount();
                case REFUND_FAILED -> -event.amount();
                default -> 0;
            }).sum();
    }
}
