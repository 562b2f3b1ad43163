package io.suanpan.iso8583;

import io.suanpan.client.Command;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.iso8583.Note.Kind;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Message that is booked, as it was read: an order of its own, a step of the order of its original, or a record with an id.
 *
 * @param notes   notes of its first key, which has all later events
 * @param note    note of the booking
 * @param order   null = an adapter up to 0.7.0 has booked it, or the sale that it refunds, as {@link #old()}
 * @param ofOrder notes of the key that is the number of its order, or that has that record
 */
record Booking(Notes notes, Note note, OrderRecord order, Notes ofOrder) {
    MessageKey key() {
        return notes.key();
    }

    long amount() {
        return note.amount();
    }

    boolean isAuthorisation() {
        return key().isAuthorisation();
    }

    boolean isRefund() {
        return note.kind() == Kind.REFUND;
    }

    boolean hasOrder() {
        return order != null;
    }

    Transfer old() {
        return ofOrder.old();
    }

    boolean isStep() {
        return note.order() != 0 && note.order() != note.value();
    }

    long card() {
        if (!hasOrder()) {
            return old().debitAccountId();
        }
        return isRefund() && !isStep() ? order.payee() : order.payer();
    }

    long merchant() {
        if (!hasOrder()) {
            return old().creditAccountId();
        }
        return isRefund() && !isStep() ? order.payer() : order.payee();
    }

    /** Whether a message has the accounts of this one, as far as it has any. */
    boolean hasAccountsOf(final CardMessage message, final IsoSettings settings) {
        return !settings.cards.namesOther(message, card()) && !settings.merchants.namesOther(message, merchant());
    }

    /** The same for the currency. */
    boolean hasCurrencyOf(final CardMessage message) {
        return !message.has(CardMessage.CURRENCY) || message.currency() == (hasOrder() ? order.ledger() : old().ledger());
    }

    /** Amount that the switch has not reversed. */
    long kept() {
        return notes.ofKind(Kind.REVERSAL).mapToLong(Note::value).min().orElse(amount());
    }

    /** Amount that stays once the reversals that have begun are finished. */
    long keptInTheEnd() {
        return notes.ofKind(Kind.REVERSAL).mapToLong(reversal -> reversal.value() - reversal.order()).min().orElse(amount());
    }

    boolean wasReversedTo(final long kept) {
        return notes.ofKind(Kind.REVERSAL).anyMatch(reversal -> reversal.value() == kept);
    }

    boolean isCompleted() {
        return notes.has(Kind.COMPLETION);
    }

    /** Whether an authorisation still has its hold. */
    boolean isOpen() {
        return hasOrder() ? order.state() == OrderState.AUTHORIZED : old().isOpen();
    }

    /** Amount that an authorisation still reserves, or that the ledger can still take back of another message. */
    long left() {
        if (isAuthorisation()) {
            return hasOrder() ? order.reserved() : old().remaining();
        }
        if (!hasOrder()) {
            return isRefund() ? kept() : Math.max(0, amount() - refundedElsewhere() - returned(Note::amount));
        }
        if (isRefund() && isStep()) {
            return refunded(key().reference()::equals);
        }
        if (hasFailed()) {
            return 0;
        }
        return Math.max(0, order.captured() - order.refunded() - order.disputed() - order.chargedBack());
    }

    /** Amount of its order that no refund has taken. A refund of the switch can take it, also from disputes. */
    long unrefunded() {
        return Math.max(0, order.captured() - order.refunded());
    }

    /** Amount that reversals of a sale can return: not what has gone back through another port, unless a dispute may yet be won. */
    long reversible() {
        if (!hasOrder()) {
            return Math.max(0, kept() - refundedElsewhere());
        }
        if (hasFailed()) {
            return 0;
        }
        final long bySwitch = refunded(number -> number.startsWith("0") && number.endsWith("/" + key().sender()));
        return Math.max(0, unrefunded() - order.chargedBack())
            + Math.max(0, bySwitch - ofOrder.ofKind(Kind.EXCESS).mapToLong(Note::value).sum());
    }

    /** Amount that the card has got beside the order, because that had nothing left. */
    long excess() {
        return ofOrder.ofKind(Kind.EXCESS).mapToLong(Note::amount).sum();
    }

    /** Commands that add a note to this message, and one of an excess to its order. */
    List<Command> addWithExcess(final Note own, final long amount, final long ofReversal) {
        return add(own, new Note(Kind.EXCESS, amount, ofReversal));
    }

    /** Commands that add a note to this message, and another to its order. */
    List<Command> add(final Note own, final Note forOrder) {
        return List.of(notes.add(own), isStep() ? ofOrder.add(forOrder) : notes.addSecond(forOrder));
    }

    /** Whether this is a step whose last attempt has failed. */
    boolean hasFailed() {
        return hasOrder() && isStep() && events().reduce((earlier, later) -> later)
            .filter(last -> last.kind() == OrderEvent.Kind.CAPTURE_FAILED || last.kind() == OrderEvent.Kind.REFUND_FAILED).isPresent();
    }

    /** Last attempt of a step. */
    int attempt() {
        return events().mapToInt(OrderEvent::attempt).max().orElse(1);
    }

    /** Whether messages with a key have lost their say, because an advice has taken the place of the request. */
    boolean isReplaced(final MessageKey named) {
        return named.equals(named.asRequest()) && notes.has(Kind.ADVICE);
    }

    /** Whether the repeat of a request can be approved. After its end, an approval would give goods away. */
    boolean stands() {
        if (wasReversedTo(0)) {
            return false;
        }
        return isAuthorisation() ? isOpen() && left() >= kept() : amount() == 0 || left() > 0;
    }

    /** Amount of a sale with an id that has gone back through another port. */
    private long refundedElsewhere() {
        return old().refunded() - returned(Note::value);
    }

    private long returned(final ToLongFunction<Note> part) {
        return ofOrder.ofKind(Kind.RETURNED).mapToLong(part).sum();
    }

    private Stream<OrderEvent> events() {
        return order.timeline().stream().filter(event -> event.result() == Reason.OK && key().reference().equals(event.number()));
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
