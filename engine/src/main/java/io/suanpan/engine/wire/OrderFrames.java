package io.suanpan.engine.wire;

import io.suanpan.engine.sbe.ChannelNumberExtensionEncoder;
import io.suanpan.engine.sbe.MessageHeaderDecoder;
import io.suanpan.engine.sbe.MetadataExtensionEncoder;
import io.suanpan.engine.sbe.OrderCommandEncoder;
import io.suanpan.engine.sbe.OrderResultEncoder;
import io.suanpan.engine.sbe.OrderTermsRowEncoder;
import io.suanpan.engine.sbe.PartyExtensionEncoder;
import io.suanpan.engine.sbe.TransferResultDecoder;
import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;

/** Fields that only the calls on orders and their extensions have. Payer, payee, amount, code and timeout stand as in a transfer. */
public final class OrderFrames {
    /** Flag: the money of a payment or a reversal is only reserved. */
    public static final int AUTHORIZE = 1 << 1;
    /** Flag: the payers and payees are in extensions. */
    public static final int HAS_PARTIES = 1 << 2;
    /** Flag: the refund returns no fees. */
    public static final int KEEP_FEES = 1 << 3;
    /** Flag: the merchant has lost the dispute. */
    public static final int LOST = 1 << 4;
    /** Flag: the merchant has won the dispute. */
    public static final int WON = 1 << 7;
    /** Flag of a fact: its amount includes the fees on top. */
    public static final int INCLUDES_FEES = 1 << 7;
    /** Flag of a fact: its amount is without the fees on top. */
    public static final int EXCLUDES_FEES = 1 << 4;
    /** Flag of a dispute: it can also take what was refunded. */
    public static final int DESPITE_REFUNDS = 1 << 8;
    /** Flag of an outcome: the fee of the dispute comes back. */
    public static final int RETURN_FEE = 1 << 8;
    /** Flag of a payment, capture or refund: the channel has already made it. The records that take its money have it too. */
    public static final int BY_CHANNEL = 1 << 8;
    /** Flag of {@code find_order}: it asks for the first posting of the step. */
    public static final int FINDS_POSTING = 1 << 3;

    public static final int STEP_PAYEE = FrameMemory.HEADER + OrderCommandEncoder.stepPayeeEncodingOffset();
    public static final int CHANNEL = FrameMemory.HEADER + OrderCommandEncoder.channelEncodingOffset();
    public static final int ATTEMPT = FrameMemory.HEADER + OrderCommandEncoder.attemptEncodingOffset();
    public static final int RULE_KEY = FrameMemory.HEADER + OrderCommandEncoder.ruleKeyEncodingOffset();
    public static final int SCOPE = FrameMemory.HEADER + OrderCommandEncoder.scopeEncodingOffset();
    public static final int FEE = FrameMemory.HEADER + OrderCommandEncoder.feeEncodingOffset();
    public static final int SIDE = FrameMemory.HEADER + PartyExtensionEncoder.sideEncodingOffset();
    public static final int ACCOUNT = FrameMemory.HEADER + PartyExtensionEncoder.accountIdEncodingOffset();
    public static final int SHARE = FrameMemory.HEADER + PartyExtensionEncoder.amountEncodingOffset();
    public static final int OWN_RULE = FrameMemory.HEADER + PartyExtensionEncoder.ruleKeyEncodingOffset();

    // Values of SIDE.
    public static final int PAYER = 0;
    public static final int PAYEE = 1;

    public static final int SCOPE_BYTES = OrderCommandEncoder.scopeLength();
    public static final String SCOPE_RULE = "must be 1 to " + SCOPE_BYTES + " bytes of UTF-8 without control characters, or a UUID";
    public static final int METADATA_BYTES = 3 * MetadataExtensionEncoder.textLength();
    /** Byte behind each key and each value of the metadata. */
    public static final char END_OF_ITEM = 31;
    public static final int CHANNEL_NUMBER_BYTES = ChannelNumberExtensionEncoder.textLength();
    public static final String CHANNEL_NUMBER_RULE = "must be 1 to " + CHANNEL_NUMBER_BYTES + " bytes of UTF-8 without control characters";
    public static final int MOST_PAYERS = 10;
    public static final int MOST_PAYEES = 50;
    public static final int MOST_ATTEMPTS = 32;

    /** First of the four bits in the flags of a {@code TransferResult} that have the step of its order. */
    public static final int STEP_SHIFT = 10;
    /** Byte with the role of a posting in the row of a statement. */
    public static final int ROW_ROLE = FrameMemory.HEADER + TransferResultDecoder.BLOCK_LENGTH - 1;
    private static final int STEPS = 15;
    private static final int RECORD_FLAGS = FrameMemory.HEADER + TransferResultDecoder.flagsEncodingOffset();
    private static final int PAYMENT = 1;
    private static final int AUTHORIZATION = 2;

    /** Offsets in an {@code OrderResult} of the two parts of {@code otherFees}. */
    public static final int OTHER_FEES_LO = FrameMemory.HEADER + OrderResultEncoder.legPositionEncodingOffset();
    public static final int OTHER_FEES_HI = FrameMemory.HEADER + OrderResultEncoder.boundEncodingOffset() + 1;
    /** Offset of all of them in an {@code OrderTermsRow}. */
    public static final int OTHER_FEES_OF_ROW = FrameMemory.HEADER + OrderTermsRowEncoder.otherFeesEncodingOffset();

    private OrderFrames() {}

    /** Number of the kind of event that has made a record; 0 = no call on an order has. */
    public static int step(final TransferResultDecoder record) {
        return record.flags() >>> STEP_SHIFT & STEPS;
    }

    /** Returns true if a record is one by which the channel has taken money. */
    public static boolean isByChannel(final TransferResultDecoder record) {
        return step(record) != 0 && (record.flags() & BY_CHANNEL) != 0;
    }

    /** Returns true if the records of a step have the scope, from {@code referenceHi} to {@code userData64}. */
    public static boolean hasScope(final int step) {
        return step == PAYMENT || step == AUTHORIZATION;
    }

    /** Number of the attempt, from 1. */
    public static int attempt(final UnsafeBuffer buffer, final int offset) {
        return Math.max(1, FrameMemory.getShort(buffer, offset, ATTEMPT));
    }

    /** Returns true if a text keeps the {@link #SCOPE_RULE}. */
    public static boolean isScope(final String text) {
        return ReferenceFrames.isValid(text) && Scopes.bytes(text).length <= SCOPE_BYTES;
    }

    /** Returns true if a text keeps the {@link #CHANNEL_NUMBER_RULE}. */
    public static boolean isChannelNumber(final String text) {
        return ReferenceFrames.isValid(text) && text.getBytes(StandardCharsets.UTF_8).length <= CHANNEL_NUMBER_BYTES;
    }

    /** Account of the channel whose number a call has; 0 = it has none. */
    public static long channel(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, CHANNEL);
    }

    /** Most parties of {@link #PAYER} or {@link #PAYEE}. */
    public static int mostParties(final int side) {
        return side == PAYER ? MOST_PAYERS : MOST_PAYEES;
    }

    /** Scope of a call; empty = none. Allocates. */
    public static String scope(final UnsafeBuffer buffer, final int offset) {
        return Scopes.text(buffer, offset + SCOPE);
    }

    /** Scope of a record that {@linkplain #hasScope has one}. Allocates. */
    public static String scope(final TransferResultDecoder record) {
        final UnsafeBuffer text = new UnsafeBuffer(record.buffer(), record.offset() + TransferResultDecoder.referenceHiEncodingOffset(),
            SCOPE_BYTES);
        return Scopes.text(text, 0);
    }

    /** Removes the scope from any result or row that has one. Released clients would take it for user data. */
    public static void clearScope(final UnsafeBuffer buffer, final int offset) {
        if (FrameMemory.getShort(buffer, offset, MessageHeaderDecoder.templateIdEncodingOffset()) == TransferResultDecoder.TEMPLATE_ID
            && hasScope(FrameMemory.getShort(buffer, offset, RECORD_FLAGS) >>> STEP_SHIFT & STEPS)) {
            buffer.setMemory(offset + FrameMemory.HEADER + TransferResultDecoder.referenceHiEncodingOffset(), SCOPE_BYTES, (byte) 0);
        }
    }
}
