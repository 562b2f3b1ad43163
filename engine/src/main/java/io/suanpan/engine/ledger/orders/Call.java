package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCodec;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ids.OrderIds;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.KeyFrames;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import org.agrona.concurrent.UnsafeBuffer;

/** Call on an order, decoded once from its frames. Reused. */
final class Call {
    private static final int DEFAULT_CODE = 1;

    final OrderIds ids = new OrderIds();
    final Side payers = new Side();
    final Side payees = new Side();
    /** Key of each payee's own rule; 0 = it has none. */
    final long[] ownRules = new long[OrderFrames.MOST_PAYEES];
    /** Scope of a payment. */
    final long[] scope = new long[OrderMarks.SCOPE_WORDS];
    /** The event that the call asks for. The rules complete it. */
    final OrderStep step = new OrderStep();

    Operation operation;
    /** Offset of its frame. */
    int offset;
    /** Index in the entry of its number. */
    int number;
    long now;
    long sequence;
    int author;
    /** Code that it names; 0 = none. */
    int namedCode;
    long ruleKey;
    /** Timeout of the holds that it makes or raises; 0 = none. */
    int timeoutS;
    /** Attempt that a failure or a cancellation names; 0 = it is left out. */
    int namedAttempt;
    boolean hasAccountTwice;
    /** True if a payee of a payment has its own rule. */
    boolean hasOwnRules;
    /** Index in the entry of its number of the channel, if its step has one. */
    int channelNumber;
    private FrameWindow source;

    /** Code of the postings of a payment that names one, or 0. */
    static int code(final int named) {
        return named == 0 ? DEFAULT_CODE : named;
    }

    /** Reads the command of an order's number. A command with that number as its reference is read as a cancellation. */
    void read(final FrameWindow frames, final int numberIndex) {
        final UnsafeBuffer buffer = frames.buffer();
        final int index = numberIndex - ReferenceFrames.distance(buffer, frames.offset(numberIndex));
        ids.of(frames, index, numberIndex);
        source = frames;
        number = numberIndex;
        offset = frames.offset(index);
        operation = Operation.ofNumber(CommandFrame.operation(buffer, offset));
        now = CommandFrame.timestamp(buffer, offset);
        sequence = CommandFrame.sequence(buffer, offset);
        author = KeyFrames.author(buffer, offset);
        step.begin(OrderEvent.Kind.of(operation, CommandFrame.flags(buffer, offset)));
        if (step.kind == OrderEvent.Kind.CANCELLATION) {
            namedAttempt = operation == Operation.CANCEL_ORDER ? (int) Field.CANCEL_ATTEMPT.lo(buffer, offset) : 0;
            if (operation == Operation.CANCEL_ORDER && OrderFrames.channel(buffer, offset) != 0) {
                readChannelNumber(numberIndex + 1);
            }
            return;
        }
        step.flags = CommandFrame.flags(buffer, offset) & ~TransferFlags.DRY_RUN;
        step.attempt = OrderFrames.attempt(buffer, offset);
        step.asked = CommandFrame.amount(buffer, offset);
        if (operation == Operation.RELEASE_ORDER) {
            step.flags |= OrderFrames.AUTHORIZE;
            step.asked = CommandFrame.ALL;
        }
        step.amount = Math.max(0, step.asked);
        if (operation == Operation.PAY_ORDER) {
            readPayment(frames, index);
        } else {
            readStep(frames, index);
        }
    }

    /** Writes the number of its order into empty words. */
    void readOrderNumber(final long[] words) {
        readText(source.buffer(), source.offset(number), words, 0);
    }

    /** Key of the rule that applies to a payee, by its place from 0; 0 = none. */
    long ruleKeyOf(final int payee) {
        return hasOwnRules && ownRules[payee] != 0 ? ownRules[payee] : ruleKey;
    }

    /** Frames that it was read from. */
    FrameWindow frames() {
        return source;
    }

    /** Returns true if it is a {@code cancel_order} that names another amount than a cancellation has. */
    boolean cancelsOtherThan(final OrderStep cancellation) {
        final long named = operation == Operation.CANCEL_ORDER ? CommandFrame.amount(source.buffer(), offset) : 0;
        return named != 0 && named != cancellation.amount;
    }

    /** Attempt that it asks for, from 1. */
    int attempt() {
        return step.kind == OrderEvent.Kind.CANCELLATION ? Math.max(1, namedAttempt) : step.attempt;
    }

    /** Code of the postings of a payment. */
    int code() {
        return code(namedCode);
    }

    boolean has(final int flag) {
        return (step.flags & flag) != 0;
    }

    /** Lets it ask for another amount. A payment must have one payer and one payee. */
    void ask(final long amount) {
        step.asked = amount;
        sell(amount);
    }

    /** Sets the amount of the sale, and leaves what was asked. A payment must have one payer and one payee. */
    void sell(final long amount) {
        step.amount = amount;
        payers.amounts[0] = amount;
        payees.amounts[0] = amount;
    }

    private void readStep(final FrameWindow frames, final int index) {
        final UnsafeBuffer buffer = frames.buffer();
        step.fee = Field.FEE.lo(buffer, offset);
        step.feeAccount = CommandFrame.creditAccountId(buffer, offset);
        step.payer = CommandFrame.debitAccountId(buffer, offset);
        step.payee = Field.STEP_PAYEE.lo(buffer, offset);
        step.timeoutS = CommandFrame.timeoutS(buffer, offset);
        timeoutS = 0;
        namedAttempt = (int) Field.FAILED_ATTEMPT.lo(buffer, offset);
        payees.count = 0;
        int bytes = 0;
        for (int i = number + 1; OrderCodec.extendsSame(frames, i, index); i++) {
            if (Extension.METADATA.isAt(buffer, frames.offset(i))) {
                bytes += readText(buffer, frames.offset(i), step.metadata, bytes);
            } else if (Extension.PARTY.isAt(buffer, frames.offset(i))) {
                payees.add(FrameMemory.getLong(buffer, frames.offset(i), OrderFrames.ACCOUNT),
                    FrameMemory.getLong(buffer, frames.offset(i), OrderFrames.SHARE));
            } else if (Extension.CHANNEL_NUMBER.isAt(buffer, frames.offset(i))) {
                readChannelNumber(i);
            } else {
                readText(buffer, frames.offset(i), step.number, 0);
            }
        }
        step.shares = payees.hash();
    }

    private void readPayment(final FrameWindow frames, final int index) {
        final UnsafeBuffer buffer = frames.buffer();
        namedCode = CommandFrame.code(buffer, offset);
        ruleKey = CommandFrame.ruleKey(buffer, offset);
        timeoutS = CommandFrame.timeoutS(buffer, offset);
        for (int word = 0; word < OrderMarks.SCOPE_WORDS; word++) {
            scope[word] = FrameMemory.getLong(buffer, offset, OrderFrames.SCOPE + word * Long.BYTES);
        }
        hasAccountTwice = false;
        hasOwnRules = false;
        payers.count = 0;
        payees.count = 0;

        if (!has(OrderFrames.HAS_PARTIES)) {
            add(payers, CommandFrame.debitAccountId(buffer, offset), step.amount);
            add(payees, CommandFrame.creditAccountId(buffer, offset), step.amount);
        }
        int bytes = 0;
        for (int i = number + 1; OrderCodec.extendsSame(frames, i, index); i++) {
            final int at = frames.offset(i);
            if (Extension.METADATA.isAt(buffer, at)) {
                bytes += readText(buffer, at, step.metadata, bytes);
            } else if (Extension.CHANNEL_NUMBER.isAt(buffer, at)) {
                readChannelNumber(i);
            } else {
                readParty(buffer, at);
            }
        }
    }

    private void readParty(final UnsafeBuffer buffer, final int at) {
        final boolean isPayee = FrameMemory.getInt(buffer, at, OrderFrames.SIDE) == OrderFrames.PAYEE;
        add(isPayee ? payees : payers, FrameMemory.getLong(buffer, at, OrderFrames.ACCOUNT),
            FrameMemory.getLong(buffer, at, OrderFrames.SHARE));
        if (isPayee) {
            ownRules[payees.count - 1] = FrameMemory.getLong(buffer, at, OrderFrames.OWN_RULE);
            hasOwnRules |= ownRules[payees.count - 1] != 0;
        }
    }

    private void readChannelNumber(final int index) {
        channelNumber = index;
        step.channel = OrderFrames.channel(source.buffer(), offset);
        for (int word = 0; word < step.channelNumber.length; word++) {
            step.channelNumber[word] = FrameMemory.getLong(source.buffer(), source.offset(index), ReferenceFrames.TEXT + word * Long.BYTES);
        }
    }

    private void add(final Side side, final long account, final long amount) {
        hasAccountTwice |= payers.indexOf(account) >= 0;
        hasAccountTwice |= !side.add(account, amount);
    }

    /** Appends the text of an extension to empty words, from a byte on. Returns its length. */
    private static int readText(final UnsafeBuffer buffer, final int frame, final long[] words, final int first) {
        final int length = ReferenceFrames.length(buffer, frame + ReferenceFrames.TEXT, ReferenceFrames.MAX_BYTES);
        int i = 0;
        for (; first % Long.BYTES == 0 && i + Long.BYTES <= length; i += Long.BYTES) {
            words[(first + i) / Long.BYTES] = FrameMemory.getLong(buffer, frame, ReferenceFrames.TEXT + i);
        }
        for (; i < length; i++) {
            words[(first + i) / Long.BYTES] |= (buffer.getByte(frame + ReferenceFrames.TEXT + i) & 0xFFL)
                << ((first + i) % Long.BYTES * Byte.SIZE);
        }
        return length;
    }
}
