package io.suanpan.engine.check;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.sbe.OrderCommandEncoder;
import io.suanpan.engine.sbe.OrderNumberExtensionEncoder;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.engine.wire.Scopes;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/** Checks the calls on orders, and their extensions. Allocates only once for each thread. */
final class OrderCheck {
    private static final ThreadLocal<UnsafeBuffer> JOINED = ThreadLocal
        .withInitial(() -> new UnsafeBuffer(new byte[OrderFrames.METADATA_BYTES]));

    private static final long CALL_HEADER = FrameCheck.header(OrderCommandEncoder.TEMPLATE_ID);
    private static final long NUMBER_HEADER = FrameCheck.header(OrderNumberExtensionEncoder.TEMPLATE_ID);
    /** Bits of the second word that a first payment may have: the code, and the attempt 1. */
    private static final long FREE_BITS = 0x1_FFFFL << 32;
    /** Bits of that word of an extension that are neither its distance nor its text. */
    private static final long BEFORE_DISTANCE = 0x1_FFFF;
    private static final int PARTIES_BEFORE_CARTS = 10;

    private OrderCheck() {}

    /** Returns true for the well-formed frames of most orders, with few reads. False says nothing. */
    static boolean isUsual(final long header, final UnsafeBuffer buffer, final int offset) {
        if (header == NUMBER_HEADER) {
            final int head = FrameMemory.getInt(buffer, offset, CommandFrame.OPERATION);
            return (head & BEFORE_DISTANCE) == Extension.OPERATION && head != Extension.OPERATION
                && ReferenceFrames.hasText(buffer, offset);
        }
        return header == CALL_HEADER
            && (FrameMemory.getLong(buffer, offset, CommandFrame.OPERATION) & ~FREE_BITS) == Operation.PAY_ORDER.number()
            && CommandFrame.idLo(buffer, offset) == 0 && OrderFrames.channel(buffer, offset) >= 0
            && CommandFrame.debitAccountId(buffer, offset) > 0 && CommandFrame.creditAccountId(buffer, offset) > 0
            && CommandFrame.amount(buffer, offset) >= 0
            && FrameMemory.isEmptyFrom(buffer, offset, OrderFrames.SCOPE + OrderFrames.SCOPE_BYTES)
            && ReferenceFrames.isAscii(buffer, offset + OrderFrames.SCOPE, OrderFrames.SCOPE_BYTES);
    }

    /** First fault of a call whose foreign fields are 0; null = it is well-formed. */
    static FrameFault fault(final Operation operation, final UnsafeBuffer buffer, final int offset) {
        final int flags = CommandFrame.flags(buffer, offset);
        final long amount = CommandFrame.amount(buffer, offset);
        if (!ReferenceFrames.isText(buffer, offset + OrderFrames.SCOPE, OrderFrames.SCOPE_BYTES)
            && !Scopes.isUuid(buffer, offset + OrderFrames.SCOPE)) {
            return FrameFault.SCOPE_TEXT;
        }
        if (OrderFrames.attempt(buffer, offset) > OrderFrames.MOST_ATTEMPTS) {
            return FrameFault.ATTEMPT_OUT_OF_RANGE;
        }
        if (OrderFrames.channel(buffer, offset) < (operation == Operation.FIND_ORDER ? 1 : 0)) {
            return FrameFault.CHANNEL_NUMBER_TEXT;
        }
        if (operation == Operation.RELEASE_ORDER && Field.STEP_PAYEE.lo(buffer, offset) == 0) {
            return FrameFault.PARTY_OUT_OF_RANGE;
        }
        final boolean takesBack = Operations.takesBack(operation);
        if (amount < (takesBack || operation == Operation.CAPTURE_ORDER ? CommandFrame.ALL : 0) || Field.FEE.lo(buffer, offset) < 0
            || (amount == 0 && takesBack)) {
            return FrameFault.ORDER_AMOUNT;
        }
        if (operation == Operation.RAISE_ORDER && (amount | CommandFrame.timeoutS(buffer, offset)) == 0) {
            return FrameFault.NOTHING_RAISED;
        }
        if (CommandFrame.timeoutS(buffer, offset) != 0 && operation == Operation.PAY_ORDER && (flags & OrderFrames.AUTHORIZE) == 0) {
            return FrameFault.TIMEOUT_NOT_OF_OPERATION;
        }
        if (operation == Operation.CLOSE_DISPUTE && Integer.bitCount(flags & Field.OUTCOME.flags()) != 1) {
            return FrameFault.OUTCOME_MISSING;
        }
        if (operation == Operation.CLOSE_DISPUTE && (flags & OrderFrames.LOST) != 0 && amount != 0) {
            return FrameFault.LOST_WITH_AMOUNT;
        }
        final int fees = feeFlags(operation, flags);
        if (fees != 0 && (Integer.bitCount(fees) > 1 || !Operations.hasChannelsAmount(operation, flags, amount))) {
            return FrameFault.FEES_INCLUDED_ALONE;
        }
        if (fees == OrderFrames.INCLUDES_FEES && operation == Operation.PAY_ORDER && (flags & OrderFrames.HAS_PARTIES) != 0) {
            return FrameFault.FEES_INCLUDED_IN_SHARES;
        }
        final long payer = CommandFrame.debitAccountId(buffer, offset);
        final long payee = CommandFrame.creditAccountId(buffer, offset);
        final boolean hasAccounts = (flags & OrderFrames.HAS_PARTIES) == 0 ? payer > 0 && payee > 0 : (payer | payee) == 0;
        return (operation == Operation.PAY_ORDER ? hasAccounts : (payer | payee | Field.STEP_PAYEE.lo(buffer, offset)) >= 0) ? null
            : FrameFault.PARTY_OUT_OF_RANGE;
    }

    /** Returns true if a frame has a member that came with {@code CHANNEL_FACTS}. Its batch need not be checked yet. */
    static boolean needsFacts(final Operation operation, final UnsafeBuffer buffer, final int offset) {
        if (Extension.METADATA.isAt(buffer, offset)) {
            return offset >= CommandFrame.BYTES && Extension.STEP_NUMBER.isAt(buffer, offset - CommandFrame.BYTES);
        }
        if (operation.layout() != Operation.Layout.ORDER) {
            return false;
        }
        final long ofStep = CommandFrame.debitAccountId(buffer, offset) | Field.STEP_PAYEE.lo(buffer, offset)
            | (CommandFrame.flags(buffer, offset) & (OrderFrames.DESPITE_REFUNDS | OrderFrames.RETURN_FEE));
        return Scopes.isUuid(buffer, offset + OrderFrames.SCOPE) || (operation != Operation.PAY_ORDER && ofStep != 0)
            || (operation == Operation.CLOSE_DISPUTE && (CommandFrame.amount(buffer, offset) | Field.ROUND.lo(buffer, offset)) != 0);
    }

    /** Returns true if a well-formed frame has an {@code includes_fees} that came with {@code FACTS_HAVE_ONE_MEANING}. */
    static boolean needsOneMeaning(final Operation operation, final UnsafeBuffer buffer, final int offset) {
        final int fees = feeFlags(operation, CommandFrame.flags(buffer, offset));
        return fees == OrderFrames.EXCLUDES_FEES || (fees != 0 && operation == Operation.PAY_ORDER);
    }

    /** Returns true if a frame is a party that came with {@code CARTS}: one with its own rule, or one behind the tenth of its side. */
    static boolean needsCarts(final UnsafeBuffer buffer, final int offset) {
        if (!Extension.PARTY.isAt(buffer, offset)) {
            return false;
        }
        final int earlier = offset - PARTIES_BEFORE_CARTS * CommandFrame.BYTES;
        return FrameMemory.getLong(buffer, offset, OrderFrames.OWN_RULE) != 0 || (earlier >= 0 && Extension.PARTY.isAt(buffer, earlier)
            && ReferenceFrames.distance(buffer, offset) - ReferenceFrames.distance(buffer, earlier) == PARTIES_BEFORE_CARTS
            && FrameMemory.getInt(buffer, earlier, OrderFrames.SIDE) == FrameMemory.getInt(buffer, offset, OrderFrames.SIDE));
    }

    /** Flags of {@code includes_fees}. Other operations give these bits other meanings. */
    private static int feeFlags(final Operation operation, final int flags) {
        return Fields.of(operation).has(Field.INCLUDES_FEES) ? flags & Field.INCLUDES_FEES.flags() : 0;
    }

    /** First fault of an extension, seen alone. A part of the metadata can end inside a character. */
    static FrameFault fault(final Extension type, final UnsafeBuffer buffer, final int offset) {
        if (type == Extension.PARTY) {
            return FrameMemory.getInt(buffer, offset, OrderFrames.SIDE) >>> 1 == 0
                && FrameMemory.getLong(buffer, offset, OrderFrames.ACCOUNT) > 0
                && FrameMemory.getLong(buffer, offset, OrderFrames.SHARE) > 0
                && FrameMemory.isEmptyFrom(buffer, offset, OrderFrames.OWN_RULE + Long.BYTES) ? null : FrameFault.PARTY_OUT_OF_RANGE;
        }
        if (type == Extension.CHANNEL_NUMBER) {
            return ReferenceFrames.hasText(buffer, offset)
                && ReferenceFrames.length(buffer, offset + ReferenceFrames.TEXT, ReferenceFrames.MAX_BYTES)
                    <= OrderFrames.CHANNEL_NUMBER_BYTES ? null : FrameFault.CHANNEL_NUMBER_TEXT;
        }
        if (type != Extension.METADATA) {
            return ReferenceFrames.hasText(buffer, offset) ? null : FrameFault.NUMBER_TEXT;
        }
        final int text = offset + ReferenceFrames.TEXT;
        final int length = ReferenceFrames.length(buffer, text, ReferenceFrames.MAX_BYTES);
        for (int i = 0; i < ReferenceFrames.MAX_BYTES; i++) {
            final int next = buffer.getByte(text + i) & 0xFF;
            if (i < Math.max(1, length) ? next < OrderFrames.END_OF_ITEM : next != 0) {
                return FrameFault.METADATA_TEXT;
            }
        }
        return null;
    }

    /**
     * Finds the end of the extensions of one call.
     *
     * @param first  offset of the first one
     * @param end    end of the batch
     * @return offset behind the last one; -1 = they do not fit
     */
    static int end(final UnsafeBuffer buffer, final int command, final int first, final int end) {
        final Operation operation = Operation.ofNumber(CommandFrame.operation(buffer, command));
        if (operation.layout() != Operation.Layout.ORDER) {
            return -1;
        }
        final int offset = operation == Operation.FIND_ORDER ? first : endOfTerms(operation, buffer, command, first, end);
        if (offset < 0 || OrderFrames.channel(buffer, command) == 0) {
            return offset;
        }
        return isNext(Extension.CHANNEL_NUMBER, buffer, command, offset, end) ? offset + CommandFrame.BYTES : -1;
    }

    private static int endOfTerms(
        final Operation operation, final UnsafeBuffer buffer, final int command, final int number, final int end) {
        if (!Extension.ORDER_NUMBER.isAt(buffer, number)) {
            return -1;
        }
        final boolean isStep = operation != Operation.PAY_ORDER && Fields.of(operation).has(Field.ORDER_NUMBER);
        if (isStep && !isNext(Extension.STEP_NUMBER, buffer, command, number + CommandFrame.BYTES, end)) {
            return -1;
        }
        final int metadata = number + (isStep ? 2 : 1) * CommandFrame.BYTES;
        int offset = metadata;
        for (int bytes = 0; bytes < OrderFrames.METADATA_BYTES && isNext(Extension.METADATA, buffer, command, offset, end);) {
            bytes += ReferenceFrames.MAX_BYTES;
            offset += CommandFrame.BYTES;
        }
        if (offset > metadata && !(Fields.of(operation).has(Field.METADATA) && isMetadata(buffer, metadata, offset))) {
            return -1;
        }
        if ((CommandFrame.flags(buffer, command) & OrderFrames.HAS_PARTIES) == 0) {
            return offset;
        }
        if (isStep) {
            return Field.STEP_PAYEE.lo(buffer, command) == 0 ? endOfSide(OrderFrames.PAYEE, buffer, command, offset, end) : -1;
        }
        final int payees = endOfSide(OrderFrames.PAYER, buffer, command, offset, end);
        return payees < 0 ? -1 : endOfSide(OrderFrames.PAYEE, buffer, command, payees, end);
    }

    /** Metadata has one encoding, so that a repeat is equal on every port: whole pairs of UTF-8, with rising keys. */
    private static boolean isMetadata(final UnsafeBuffer buffer, final int first, final int end) {
        final UnsafeBuffer text = JOINED.get();
        int length = 0;
        for (int at = first + ReferenceFrames.TEXT; at < end; at += CommandFrame.BYTES) {
            text.putBytes(length, buffer, at, ReferenceFrames.MAX_BYTES);
            length += ReferenceFrames.length(buffer, at, ReferenceFrames.MAX_BYTES);
        }
        int lastKey = 0;
        int lastValue = 0;
        int key = 0;
        while (key < length) {
            final int value = behindItem(text, key, length);
            if (value > length || Arrays.compareUnsigned(text.byteArray(), lastKey, lastValue, text.byteArray(), key, value) >= 0) {
                return false;
            }
            lastKey = key;
            lastValue = value;
            key = behindItem(text, value, length);
        }
        return key == length;
    }

    /** Place behind a key or value; beyond the length if it is malformed. */
    private static int behindItem(final UnsafeBuffer text, final int at, final int length) {
        final int end = at + ReferenceFrames.printable(text, at, length - at);
        return (end < length && text.getByte(end) == OrderFrames.END_OF_ITEM ? end : length) + 1;
    }

    /** The shares of each side add up to the amount. */
    private static int endOfSide(final int side, final UnsafeBuffer buffer, final int command, final int first, final int end) {
        final boolean mayHaveRules = side == OrderFrames.PAYEE && CommandFrame.operation(buffer, command) == Operation.PAY_ORDER.number();
        long left = CommandFrame.amount(buffer, command);
        int offset = first;
        while (left > 0 && isNext(Extension.PARTY, buffer, command, offset, end)
            && FrameMemory.getInt(buffer, offset, OrderFrames.SIDE) == side) {
            if (!mayHaveRules && FrameMemory.getLong(buffer, offset, OrderFrames.OWN_RULE) != 0) {
                return -1;
            }
            left -= FrameMemory.getLong(buffer, offset, OrderFrames.SHARE);
            offset += CommandFrame.BYTES;
        }
        return left == 0 && offset > first && offset - first <= OrderFrames.mostParties(side) * CommandFrame.BYTES ? offset : -1;
    }

    private static boolean isNext(final Extension type, final UnsafeBuffer buffer, final int command, final int offset, final int end) {
        return offset < end && type.isAt(buffer, offset)
            && offset - ReferenceFrames.distance(buffer, offset) * CommandFrame.BYTES == command;
    }
}
