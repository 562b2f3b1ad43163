package io.suanpan.engine.command;

import io.suanpan.engine.api.Internal;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.PageResultEncoder;
import io.suanpan.engine.sbe.PostingResultEncoder;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.sbe.TransferResultEncoder;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the fields that all result frames share, in place. Each method takes a buffer with frames, and the offset at
 * which one of them starts. The SBE decoders read the other fields: {@code PostingResult} for commands,
 * {@code AccountResult} and {@code TransferResult} for lookups that found their record.
 */
public final class ResultFrame {
    /** Size of every result frame in bytes, including its header. */
    public static final int BYTES = 176;
    /** Mark: this is the result of an earlier command with the same id. */
    public static final int REPLAYED = 1;
    /** Mark: the frame carries the balances of both accounts after the posting. */
    public static final int BALANCES = 2;
    /** Mark: the command has legs or payees, but the node had no room for their rows. */
    public static final int LEGS_OMITTED = 4;
    /** Mark: the command was a dry run. */
    public static final int DRY_RUN = 8;
    /** Mark of a row: the posting is a part of a sale, and no dispute has marked it. */
    @Internal
    public static final int UNDISPUTED = 16;
    /** Mark of a repeated call: the books have noted its higher attempt, or its number of the channel. */
    @Internal
    public static final int NOTED = 32;
    /** Value of an {@code available} that is not there: the account has no guard, or no amount was declined. */
    public static final long NONE = Long.MIN_VALUE;

    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int TEMPLATE_ID = MessageHeaderEncoder.templateIdEncodingOffset();
    private static final int OPERATION = HEADER + PostingResultEncoder.operationEncodingOffset();
    private static final int RESULT_CODE = HEADER + PostingResultEncoder.resultCodeEncodingOffset();
    private static final int REASON = HEADER + PostingResultEncoder.reasonEncodingOffset();
    private static final int SEQUENCE = HEADER + PostingResultEncoder.sequenceEncodingOffset();
    private static final int TIMESTAMP = HEADER + PostingResultEncoder.timestampEncodingOffset();
    private static final int ID_LO = HEADER + PostingResultEncoder.idLoEncodingOffset();
    private static final int ID_HI = HEADER + PostingResultEncoder.idHiEncodingOffset();
    private static final int MARKS = HEADER + PostingResultEncoder.marksEncodingOffset();
    private static final int LEG = HEADER + PostingResultEncoder.legEncodingOffset();
    private static final int LEGS = HEADER + PostingResultEncoder.legsEncodingOffset();
    private static final int ROW_OF_POSTING = HEADER + PostingResultEncoder.legPositionEncodingOffset();
    private static final int ROW_OF_TRANSFER = HEADER + TransferResultEncoder.ruleLimitEncodingOffset();
    private static final int ROW_OF_PAGE = HEADER + PageResultEncoder.rowPositionEncodingOffset();
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private ResultFrame() {}

    /** Message type of the frame: template id. */
    public static int templateId(final UnsafeBuffer buffer, final int offset) {
        return buffer.getShort(offset + TEMPLATE_ID, ORDER) & 0xFFFF;
    }

    /** Operation of the command: {@link Operation#number()}. */
    public static int operation(final UnsafeBuffer buffer, final int offset) {
        return buffer.getByte(offset + OPERATION) & 0xFF;
    }

    /** Result code: {@link ResultCode#number()}. */
    public static int resultCode(final UnsafeBuffer buffer, final int offset) {
        return buffer.getShort(offset + RESULT_CODE, ORDER) & 0xFFFF;
    }

    /**
     * Result of the first command with this id, for {@code id_already_failed} and {@code declined}:
     * {@link ResultCode#number()}; 0 = none.
     */
    public static int reason(final UnsafeBuffer buffer, final int offset) {
        return buffer.getShort(offset + REASON, ORDER) & 0xFFFF;
    }

    /** Sequence of the command; for a replayed result, that of the first command: from 1. */
    public static long sequence(final UnsafeBuffer buffer, final int offset) {
        return buffer.getLong(offset + SEQUENCE, ORDER);
    }

    /** Timestamp of the command; for a replayed result, that of the first command: nanoseconds since 1970. */
    public static long timestamp(final UnsafeBuffer buffer, final int offset) {
        return buffer.getLong(offset + TIMESTAMP, ORDER);
    }

    /** Account that the command names, or the low half of its id: 0 = it names none. */
    public static long idLo(final UnsafeBuffer buffer, final int offset) {
        return buffer.getLong(offset + ID_LO, ORDER);
    }

    /** High half of the id of a command that names no account: 0 below 2^64. */
    public static long idHi(final UnsafeBuffer buffer, final int offset) {
        return buffer.getLong(offset + ID_HI, ORDER);
    }

    /**
     * Number of the key that has made a record; 0 = none. It stands in a field that a record of this kind does not need, and that no
     * released client takes for an amount.
     */
    public static int key(final TransferResultDecoder record) {
        return record.reason() == 0 ? (int) record.available()
            : record.kind() == Operation.HOLD.number() ? (int) record.referenceLo() : record.overcaptureBps();
    }

    /** Marks of a result, such as {@link #DRY_RUN}. */
    public static int marks(final UnsafeBuffer buffer, final int offset) {
        return buffer.getByte(offset + MARKS);
    }

    /** Adds a mark. */
    public static void mark(final UnsafeBuffer buffer, final int offset, final int mark) {
        buffer.putByte(offset + MARKS, (byte) (marks(buffer, offset) | mark));
    }

    /** Number of the leg that was declined; 0 = none, or the command has only one. */
    public static int leg(final UnsafeBuffer buffer, final int offset) {
        return buffer.getByte(offset + LEG) & 0xFF;
    }

    /** Number of rows with the legs of the command; 0 = it has only one leg and no rule. */
    public static int legs(final UnsafeBuffer buffer, final int offset) {
        return buffer.getByte(offset + LEGS) & 0xFF;
    }

    /** Sets the number of rows with legs. */
    public static void legs(final UnsafeBuffer buffer, final int offset, final int legs) {
        buffer.putByte(offset + LEGS, (byte) legs);
    }

    /** Number of the first row of a page, or the lower 32 bits of that of the first leg. */
    public static long rowPosition(final UnsafeBuffer buffer, final int offset) {
        final int template = templateId(buffer, offset);
        return template == PageResultEncoder.TEMPLATE_ID ? buffer.getLong(offset + ROW_OF_PAGE, ORDER)
            : buffer.getInt(offset + (template == TransferResultEncoder.TEMPLATE_ID ? ROW_OF_TRANSFER : ROW_OF_POSTING), ORDER);
    }

    /** Sets the number of the first row of a page, or of the first leg. */
    public static void rowPosition(final UnsafeBuffer buffer, final int offset, final long position) {
        final int template = templateId(buffer, offset);
        if (template == PageResultEncoder.TEMPLATE_ID) {
            buffer.putLong(offset + ROW_OF_PAGE, position, ORDER);
        } else {
            buffer.putInt(offset + (template == TransferResultEncoder.TEMPLATE_ID ? ROW_OF_TRANSFER : ROW_OF_POSTING), (int) position,
                ORDER);
        }
    }
}
