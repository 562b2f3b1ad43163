package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Figures;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.wire.OrderFrames;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Event of an order, with the call that has caused it.
 *
 * @param event   as the timeline shows it
 * @param call    as it was sent; null for an attempt to pay
 * @param figures why its amount was declined; null = it was not
 */
record ModelNote(OrderEvent event, Command call, Figures figures, int ledger, long dueNs, boolean leads) {
    /** Code of the note of a higher attempt. */
    static final int REPEAT = 258;
    /** Code of the note that leads from a capture to its order. */
    static final int KEY = 259;
    /** Code of the note that stops a refund by id. */
    static final int GUARD = 260;
    private static final int TEXT_BYTES = 56;

    ModelNote(final OrderEvent event, final Command call, final Figures figures) {
        this(event, call, figures, 0, 0, false);
    }

    /** Event that has a record of its own, and no note. */
    static ModelNote of(final OrderEvent.Kind kind, final ModelRecord record, final int attempt, final long amount) {
        final boolean isDeclined = record.has(ModelRecord.DECLINED);
        return new ModelNote(new OrderEvent(kind, isDeclined ? record.reason() : ResultCode.OK, "", attempt, amount, 0, record.id(),
            record.timestamp(), record.bookDate(), record.keptTerms() == 0 ? 0 : record.content().debitAccountId(),
            record.keptTerms() == 0 ? 0 : record.content().creditAccountId(), 0, false, 0, Map.of(),
            record.role() != 0 && record.hasFlag(OrderFrames.BY_CHANNEL), 0, ""),
            null, isDeclined ? record.declined().figures() : null);
    }

    /** Returns true for the events that take a payer's money. */
    static boolean takes(final OrderEvent.Kind kind) {
        return kind == OrderEvent.Kind.PAYMENT || kind == OrderEvent.Kind.AUTHORIZATION || kind == OrderEvent.Kind.CAPTURE;
    }

    /** The same cancellation, as an attempt of the refund with a number. */
    ModelNote asAttempt(final String number, final int attempt) {
        return new ModelNote(new OrderEvent(event.kind(), event.result(), number, attempt, event.amount(), event.fee(), event.id(),
            event.timestamp(), event.bookDate(), 0, 0, 0, false, 0, Map.of(), false, 0, ""), call, null);
    }

    boolean isDone() {
        return event.result() == ResultCode.OK;
    }

    boolean isDone(final OrderEvent.Kind kind) {
        return isDone() && event.kind() == kind;
    }

    boolean isAttemptToPay() {
        return event.kind() == OrderEvent.Kind.PAYMENT || event.kind() == OrderEvent.Kind.AUTHORIZATION;
    }

    boolean shrinksSale() {
        return isDone(OrderEvent.Kind.CAPTURE_FAILED) || isDone(OrderEvent.Kind.REVERSAL);
    }

    boolean isOutcome() {
        return event.kind() == OrderEvent.Kind.DISPUTE_WON || event.kind() == OrderEvent.Kind.DISPUTE_LOST;
    }

    long won() {
        return event.kind() == OrderEvent.Kind.DISPUTE_WON ? event.amount() : 0;
    }

    boolean has(final int flag) {
        return (call.flags() & flag) != 0;
    }

    /** Returns true if later calls need its postings. */
    boolean hasPostings() {
        return isDone(OrderEvent.Kind.CAPTURE) || isDone(OrderEvent.Kind.DISPUTE) || isDone(OrderEvent.Kind.RAISE)
            || (isDone() && isAttemptToPay()) || ((isDone(OrderEvent.Kind.REFUND_FAILED) || isDone(OrderEvent.Kind.REFUND)) && leads)
            || (shrinksSale() && !event.id().equals(Id128.ZERO));
    }

    /** Sale of a declined attempt, between its first parties. */
    ModelMove asked() {
        final OrderTerms terms = call.order();
        return new ModelMove(Operation.TRANSFER, ModelMove.SALE,
            terms.payers().isEmpty() ? call.debitAccountId() : terms.payers().get(0).account(),
            terms.payees().isEmpty() ? call.creditAccountId() : terms.payees().get(0).account(), event.amount(), Math.max(1, call.code()),
            null);
    }

    /** Content of the note with its terms; null = it has none. */
    CommandBuilder terms() {
        final long[] terms = !isAttemptToPay()
            ? new long[] {call.debitAccountId(), call.order().stepPayee(), Integer.toUnsignedLong(call.timeoutS()), dueNs, 0, 0,
                call.order().payees().stream().mapToLong(share -> LegIds.leg(new Id128(share.account(), share.amount()), 0).lo()).sum()}
            : isDone() ? new long[0]
            : new long[] {asked().debit(), asked().credit(), 0, 0, Integer.toUnsignedLong(ledger), asked().code(), 0};
        return Arrays.stream(terms).anyMatch(word -> word != 0) ? words(LongBuffer.wrap(terms)).code(256) : null;
    }

    /** Its row of a timeline. */
    OrderEvent shown(final boolean hasRounds) {
        final boolean isByChannel = call == null ? event.byChannel() : isDone() && takes(event.kind()) && has(OrderFrames.BY_CHANNEL);
        if (isAttemptToPay()) {
            return new OrderEvent(event.kind(), event.result(), event.number(), event.attempt(), event.amount(), event.fee(), event.id(),
                event.timestamp(), event.bookDate(), call == null ? event.payer() : 0, call == null ? event.payee() : 0, 0, false, 0,
                Map.of(), isByChannel, 0, "");
        }
        return new OrderEvent(event.kind(), event.result(), event.number(), isOutcome() ? 1 : event.attempt(), event.amount(), event.fee(),
            event.id(), event.timestamp(), event.bookDate(), call.debitAccountId(), call.order().stepPayee(),
            isOutcome() && hasRounds ? event.attempt() : 0, isOutcome() && has(OrderFrames.RETURN_FEE), call.timeoutS(),
            call.order().metadata(), isByChannel, 0, "");
    }

    /** Content of its record, as docs/reference/state-digest.md describes it. */
    CommandBuilder content() {
        return words(LongBuffer.wrap(new long[] {event.amount(), call.amount(), event.fee(), event.id().lo(), event.id().hi(),
            figures == null ? Long.MIN_VALUE : figures.available(), isAttemptToPay() ? 0 : call.creditAccountId()}))
            .ledger(event.attempt()).code(event.kind().number()).flags(call.flags() | (hasPostings() ? TransferFlags.MORE_LEGS : 0));
    }

    /** Contents of the records that keep a text. */
    static List<CommandBuilder> contents(final String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return IntStream.iterate(0, at -> at < bytes.length, at -> at + TEXT_BYTES)
            .mapToObj(at -> ByteBuffer.wrap(Arrays.copyOfRange(bytes, at, at + TEXT_BYTES)).order(ByteOrder.LITTLE_ENDIAN))
            .map(part -> words(part.asLongBuffer())).toList();
    }

    private static CommandBuilder words(final LongBuffer words) {
        return Command.of(Operation.REFERENCE).amount(words.get(0)).reference(new Id128(words.get(2), words.get(1)))
            .userData128(new Id128(words.get(4), words.get(3))).userData64(words.get(5)).userData32((int) words.get(6))
            .timeoutS((int) (words.get(6) >>> Integer.SIZE));
    }
}
