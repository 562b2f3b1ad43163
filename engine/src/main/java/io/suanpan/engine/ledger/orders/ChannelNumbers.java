package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ids.ChannelIds;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.OrderNotes;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.recall.FrameIds;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.ledger.rules.Confinement;
import io.suanpan.engine.ledger.rules.Idempotency;
import io.suanpan.engine.ledger.rules.LegWalk;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.OrderNameResultEncoder;
import io.suanpan.engine.sbe.PostingResultEncoder;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.engine.wire.Zeros;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Numbers that channels have given to payments and steps. Each has a note in its order, and up to three notes with the name of that
 * order, whose ids follow from the number. So the first of these tells that the number is booked. One more such note leads to the
 * postings of a step. An authorization and its first capture are one movement, so they can share a number.
 */
final class ChannelNumbers {
    private static final int NAME_BYTES = OrderNotes.SHORT_TEXT_WORDS * Long.BYTES;
    private static final byte END_OF_NUMBER = '\n';

    private final Books books;
    private final Idempotency idempotency;
    private final Recalls recalls;
    private final Confinement confinement;
    private final LegWalk finder;
    private final Call call;
    private final StoredOrder order;
    private final OrderWriter writer;
    private final ChannelIds ids = new ChannelIds();
    /** Number of the order, a line feed, and its scope. */
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[ChannelIds.MOST_NOTES * NAME_BYTES]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OrderNameResultEncoder answer = new OrderNameResultEncoder();
    private final PostingResultEncoder answerOfStep = new PostingResultEncoder();
    /** Name notes that the number lacks. */
    private int notes;

    ChannelNumbers(
        final Books books, final Idempotency idempotency, final Recalls recalls, final Confinement confinement, final Call call,
        final StoredOrder order, final OrderWriter writer) {
        this.books = books;
        this.idempotency = idempotency;
        this.recalls = recalls;
        this.confinement = confinement;
        this.finder = new LegWalk(books, idempotency);
        this.call = call;
        this.order = order;
        this.writer = writer;
    }

    /** Checks whether the call's event can get its number. An attempt to pay has the parties of the call. */
    ResultCode check() {
        return call.step.channel == 0 ? ResultCode.OK : check(call.step);
    }

    private ResultCode check(final OrderStep event) {
        takeIds();
        notes = 0;
        final boolean isBooked = isKnown(0);
        if (isBooked && !isOfSameMovement(event)) {
            return ResultCode.CHANNEL_NUMBER_TAKEN;
        }
        if (!event.isAttemptToPay() && isKnown(ChannelIds.STEP_NOTE)) {
            return ResultCode.ORDER_NEEDS_IDS;
        }
        if (isBooked) {
            return ResultCode.OK;
        }
        if (!isOfParty()) {
            return ResultCode.PARTY_NOT_FOUND;
        }
        takeName();
        for (int note = 1; note < notes; note++) {
            if (isKnown(note)) {
                return ResultCode.ORDER_NEEDS_IDS;
            }
        }
        return ResultCode.OK;
    }

    /** Checks the number of a call that is a repeat in all else. Ok = its event has none yet, and can get it. */
    ResultCode checkRepeat(final OrderStep event) {
        if (call.step.channel == 0 || event.hasChannelNumberOf(call.step)) {
            return ResultCode.EXISTS;
        }
        if (event.channel != 0 || !isOfParty()) { // a decline would say that no money has moved
            return ResultCode.EXISTS_WITH_DIFFERENT_CHANNEL_NUMBER;
        }
        return order.needsIds || event.equals(order.plainRefund) || !writer.areNotesFree() ? ResultCode.ORDER_NEEDS_IDS : check(event);
    }

    /**
     * Writes the number that was checked last, if the call has one, after all other records of the call.
     *
     * @param place {@linkplain OrderStep#note place} of the event's note
     */
    void write(final OrderStep event, final int place) {
        if (call.step.channel == 0) {
            return;
        }
        final long[] words = books.records.words;
        final int own = writer.beginNote(call.now);
        words[own + OrderNotes.CHANNEL] = call.step.channel;
        System.arraycopy(call.step.channelNumber, 0, words, own + OrderNotes.SHORT_TEXT_AT, OrderNotes.SHORT_TEXT_WORDS);
        words[own + RecordTable.TERMS] = RecordTable.terms(place, OrderNotes.CHANNEL_NUMBER, 0);
        writer.enter(own);
        for (int note = 0; note < notes; note++) {
            final int at = writer.beginNote(ids.lo(note), ids.hi(), call.now);
            words[at + OrderNotes.PARTIES] = note > 0 ? 0 : RecordTable.pair(ordinal(payers()), ordinal(payees()));
            for (int word = 0; word < OrderNotes.SHORT_TEXT_WORDS; word++) {
                words[at + OrderNotes.SHORT_TEXT_AT + word] = FrameMemory.getLong(name, note * NAME_BYTES, word * Long.BYTES);
            }
            words[at + RecordTable.TERMS] = RecordTable.terms(0, OrderNotes.ORDER_NAME, note + 1 < notes ? TransferFlags.MORE_LEGS : 0);
            writer.enter(at);
        }
        if (!event.isAttemptToPay() && (event.idLo | event.idHi) != 0) {
            final int at = writer.beginNote(ids.lo(ChannelIds.STEP_NOTE), ids.hi(), call.now);
            words[at + OrderNotes.FIRST_LO] = event.idLo;
            words[at + OrderNotes.FIRST_HI] = event.idHi;
            words[at + RecordTable.TERMS] = RecordTable.terms(0, OrderNotes.CHANNEL_STEP, 0);
            writer.enter(at);
        }
    }

    /**
     * Answers {@code find_order}. Writes a result only if that is ok.
     *
     * @param number  index of the channel's number
     * @param history finds records of any age; null for commands
     */
    ResultCode find(
        final FrameWindow frames, final int number, final UnsafeBuffer results, final int result, final RecordHistory history) {
        final int command = frames.offset(number - ReferenceFrames.distance(frames.buffer(), frames.offset(number)));
        final long now = CommandFrame.timestamp(frames.buffer(), command);
        ids.of(frames, number);
        name.setMemory(0, name.capacity(), (byte) 0);
        if (!readName(0, now, history)) {
            return confinement.unseen(ResultCode.NOT_FOUND);
        }
        final long parties = finder.records().words[finder.at() + OrderNotes.PARTIES];
        for (int note = 1; finder.mayGoOn(); note++) {
            if (!readName(note, now, history)) {
                return confinement.unseen(ResultCode.NOT_FOUND);
            }
        }
        int length = 0;
        while (name.getByte(length) != END_OF_NUMBER) {
            length++;
        }
        if (!confinement.seesBoth(account((int) parties), account((int) (parties >>> Integer.SIZE)))
            || !confinement.allowsScope(name, length + 1)) {
            return confinement.unseen(ResultCode.OUT_OF_BOUNDS);
        }
        final long sequence = CommandFrame.sequence(frames.buffer(), command);
        if ((CommandFrame.flags(frames.buffer(), command) & OrderFrames.FINDS_POSTING) != 0) {
            return answerPosting(results, result, sequence, now, history);
        }
        Zeros.put(results, result, ResultFrame.BYTES);
        final int body = answer.wrapAndApplyHeader(results, result, header).operation((short) Operation.FIND_ORDER.number())
            .sequence(sequence).timestamp(now).offset();
        results.putBytes(body + OrderNameResultEncoder.textEncodingOffset(), name, 0, length);
        results.putBytes(body + OrderNameResultEncoder.scopeEncodingOffset(), name, length + 1, OrderFrames.SCOPE_BYTES);
        return ResultCode.OK;
    }

    private ResultCode answerPosting(
        final UnsafeBuffer results, final int result, final long sequence, final long now, final RecordHistory history) {
        if (!findNote(ChannelIds.STEP_NOTE, now, history)) {
            return ResultCode.NOT_FOUND;
        }
        final long[] words = finder.records().words;
        Zeros.put(results, result, ResultFrame.BYTES);
        answerOfStep.wrapAndApplyHeader(results, result, header).operation((short) Operation.FIND_ORDER.number()).sequence(sequence)
            .timestamp(now).idLo(words[finder.at() + OrderNotes.FIRST_LO]).idHi(words[finder.at() + OrderNotes.FIRST_HI]);
        return ResultCode.OK;
    }

    private boolean findNote(final int note, final long now, final RecordHistory history) {
        return finder.start(ids.lo(note), ids.hi(), now, history) && finder.records().kind(finder.at()) == RecordTable.NOTE;
    }

    private boolean readName(final int note, final long now, final RecordHistory history) {
        if (!findNote(note, now, history)) {
            return false;
        }
        for (int word = 0; word < OrderNotes.SHORT_TEXT_WORDS; word++) {
            name.putLong(note * NAME_BYTES + word * Long.BYTES, finder.records().words[finder.at() + OrderNotes.SHORT_TEXT_AT + word],
                ByteOrder.LITTLE_ENDIAN);
        }
        return true;
    }

    private boolean isKnown(final int note) {
        return idempotency.known(ids.lo(note), ids.hi(), call.now) != IdIndex.NONE;
    }

    /** Returns true if an event is an authorization or its first capture, and the other one has the call's number. */
    private boolean isOfSameMovement(final OrderStep event) {
        OrderStep first = null;
        for (int i = order.stepCount - 1; i >= 0; i--) {
            if (order.steps[i].kind == OrderEvent.Kind.CAPTURE && order.steps[i].isDone()) {
                first = order.steps[i];
            }
        }
        if (event.kind == OrderEvent.Kind.AUTHORIZATION) {
            return first != null && event.equals(order.opening) && first.hasChannelNumberOf(call.step);
        }
        return event.kind == OrderEvent.Kind.CAPTURE && (first == null || first.equals(event)) && order.opening != null
            && order.opening.kind == OrderEvent.Kind.AUTHORIZATION && order.opening.hasChannelNumberOf(call.step);
    }

    /** The node has usually hashed the number for its search of the history. */
    private void takeIds() {
        final FrameWindow frames = call.frames();
        final FrameIds prepared = recalls.frameIdsOf(frames.buffer());
        final int place = frames.offset(call.channelNumber) >> CommandFrame.SHIFT;
        if (prepared != null && prepared.hasKey(place)) {
            prepared.giveTo(place, ids);
        } else {
            ids.of(frames, call.channelNumber);
        }
    }

    private void takeName() {
        final UnsafeBuffer buffer = call.frames().buffer();
        final int text = call.frames().offset(call.number) + ReferenceFrames.TEXT;
        final int length = ReferenceFrames.length(buffer, text, ReferenceFrames.MAX_BYTES);
        final int ofScope = ReferenceFrames.length(buffer, call.offset + OrderFrames.SCOPE, OrderFrames.SCOPE_BYTES);
        name.setMemory(0, name.capacity(), (byte) 0);
        name.putBytes(0, buffer, text, length);
        name.putByte(length, END_OF_NUMBER);
        name.putBytes(length + 1, buffer, call.offset + OrderFrames.SCOPE, ofScope);
        notes = Math.ceilDiv(length + 1 + ofScope, NAME_BYTES);
    }

    private boolean isOfParty() {
        return payers().indexOf(call.step.channel) >= 0 || payees().indexOf(call.step.channel) >= 0;
    }

    private Side payers() {
        return call.step.isAttemptToPay() ? call.payers : order.payers;
    }

    private Side payees() {
        return call.step.isAttemptToPay() ? call.payees : order.payees;
    }

    private int ordinal(final Side side) {
        return AccountTable.ordinal(books.accounts.find(side.accounts[0]));
    }

    private long account(final int ordinal) {
        return books.accounts.rows[AccountTable.rowOf(ordinal) + AccountTable.ID];
    }
}
