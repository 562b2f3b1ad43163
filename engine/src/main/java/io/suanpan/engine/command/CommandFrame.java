package io.suanpan.engine.command;

import io.suanpan.engine.sbe.AccountCommandEncoder;
import io.suanpan.engine.sbe.BookCommandEncoder;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.TransferCommandEncoder;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.KeyFrames;
import io.suanpan.engine.wire.OrderFrames;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the fields of a command frame in place. All operations have the same physical layout. Each method takes a
 * buffer with frames, and the offset at which one of them starts.
 *
 * <p>Offsets come from the schema. This class checks nothing; {@code FrameCheck} checks each frame once, when it enters
 * the engine.
 */
public final class CommandFrame {
    /** Size of every command frame in bytes, including its header. */
    public static final int BYTES = 128;
    /** Binary logarithm of {@link #BYTES}. */
    public static final int SHIFT = 7;
    /** Control bit: last frame of a batch. Every chain ends here at the latest. */
    public static final int END_OF_BATCH = 1;
    /** Control bit: last frame of a journal entry. */
    public static final int END_OF_ENTRY = 2;
    /** Amount that means everything that remains, for capture, release and refund. */
    public static final long ALL = -1L;

    static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    public static final int OPERATION = HEADER + TransferCommandEncoder.operationEncodingOffset();
    static final int CONTROL = HEADER + TransferCommandEncoder.controlEncodingOffset();
    static final int FLAGS = HEADER + TransferCommandEncoder.flagsEncodingOffset();
    public static final int CODE = HEADER + TransferCommandEncoder.codeEncodingOffset();
    public static final int KEY = HEADER + AccountCommandEncoder.keyEncodingOffset();
    public static final int ID_LO = HEADER + TransferCommandEncoder.idLoEncodingOffset();
    public static final int ID_HI = HEADER + TransferCommandEncoder.idHiEncodingOffset();
    static final int DEBIT_ACCOUNT_ID = HEADER + TransferCommandEncoder.debitAccountIdEncodingOffset();
    static final int CREDIT_ACCOUNT_ID = HEADER + TransferCommandEncoder.creditAccountIdEncodingOffset();
    static final int AMOUNT = HEADER + TransferCommandEncoder.amountEncodingOffset();
    static final int CREDIT_LIMIT = HEADER + AccountCommandEncoder.creditLimitEncodingOffset();
    static final int REFERENCE_LO = HEADER + TransferCommandEncoder.referenceLoEncodingOffset();
    static final int REFERENCE_HI = HEADER + TransferCommandEncoder.referenceHiEncodingOffset();
    static final int USER_DATA_128_LO = HEADER + TransferCommandEncoder.userData128LoEncodingOffset();
    static final int USER_DATA_128_HI = HEADER + TransferCommandEncoder.userData128HiEncodingOffset();
    static final int USER_DATA_64 = HEADER + TransferCommandEncoder.userData64EncodingOffset();
    static final int USER_DATA_32 = HEADER + TransferCommandEncoder.userData32EncodingOffset();
    static final int TIMEOUT_S = HEADER + TransferCommandEncoder.timeoutSEncodingOffset();
    static final int LEDGER = HEADER + TransferCommandEncoder.ledgerEncodingOffset();
    static final int OVERCAPTURE_BPS = HEADER + TransferCommandEncoder.overcaptureBpsEncodingOffset();
    static final int MAX_DEBIT_AMOUNT = HEADER + AccountCommandEncoder.maxDebitAmountEncodingOffset();
    static final int MAX_DEBIT_COUNT = HEADER + AccountCommandEncoder.maxDebitCountEncodingOffset();
    static final int FROM_TIMESTAMP = HEADER + BookCommandEncoder.fromTimestampEncodingOffset();
    static final int TO_TIMESTAMP = HEADER + BookCommandEncoder.toTimestampEncodingOffset();
    static final int ROW_LIMIT = HEADER + BookCommandEncoder.rowLimitEncodingOffset();
    static final int BOOK_DATE = HEADER + BookCommandEncoder.bookDateEncodingOffset();
    public static final int TIMESTAMP = HEADER + TransferCommandEncoder.timestampEncodingOffset();
    static final int SEQUENCE = HEADER + TransferCommandEncoder.sequenceEncodingOffset();

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private CommandFrame() {}

    /** Number of the operation: {@link Operation#number()}. */
    public static int operation(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getByte(buffer, offset, OPERATION);
    }

    /** Control bits: {@link #END_OF_BATCH} and {@link #END_OF_ENTRY}. Only the ring sets them, never a caller. */
    public static int control(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getByte(buffer, offset, CONTROL);
    }

    /** Sets the control bits. */
    public static void control(final UnsafeBuffer buffer, final int offset, final int control) {
        buffer.putByte(offset + CONTROL, (byte) control);
    }

    /** Flag bits: {@link TransferFlags} or {@link AccountFlags}. */
    public static int flags(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getShort(buffer, offset, FLAGS);
    }

    static void addFlags(final UnsafeBuffer buffer, final int offset, final int flags) {
        buffer.putShort(offset + FLAGS, (short) (flags(buffer, offset) | flags), ORDER);
    }

    /** Code in the chart of accounts, or of the kind of transfer: 0 to 65,535. */
    public static int code(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getShort(buffer, offset, CODE);
    }

    /** Number of the key with which a command came; 0 = none. */
    public static int key(final UnsafeBuffer buffer, final int offset) {
        return Operation.isOfOperators(operation(buffer, offset)) ? FrameMemory.getShort(buffer, offset, KEY)
            : KeyFrames.author(buffer, offset) & KeyFrames.KEY;
    }

    /** Sets the number of the key that asked, if this is a command of an operator. */
    public static void key(final UnsafeBuffer buffer, final int offset, final int key) {
        if (Operation.isOfOperators(operation(buffer, offset))) {
            buffer.putShort(offset + KEY, (short) key, ORDER);
        }
    }

    /** Low half of the id, unsigned. An account id has only this half. */
    public static long idLo(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, ID_LO);
    }

    /** High half of the id: unsigned. */
    public static long idHi(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, ID_HI);
    }

    /** Account to debit: negative = out of range, 0 = not set. */
    public static long debitAccountId(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, DEBIT_ACCOUNT_ID);
    }

    /** Account to credit: negative = out of range, 0 = not set. */
    public static long creditAccountId(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, CREDIT_ACCOUNT_ID);
    }

    /** Amount in minor units: 0 or more, or {@link #ALL}. */
    public static long amount(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, AMOUNT);
    }

    /** Credit limit of an account, in minor units: 0 or more. */
    public static long creditLimit(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, CREDIT_LIMIT);
    }

    /** Low half of {@code hold_id}, {@code original_id} or {@code previous_id}: unsigned. */
    public static long referenceLo(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, REFERENCE_LO);
    }

    /** High half of {@code hold_id}, {@code original_id} or {@code previous_id}: unsigned. */
    public static long referenceHi(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, REFERENCE_HI);
    }

    /** Whether a command names another record besides its own: its hold, its original, or the attempt before it. */
    public static boolean namesOther(final UnsafeBuffer buffer, final int offset) {
        return Operation.namesRecord(operation(buffer, offset)) && (referenceLo(buffer, offset) | referenceHi(buffer, offset)) != 0;
    }

    /** Low half of {@code user_data_128}: opaque bits. */
    public static long userData128Lo(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, USER_DATA_128_LO);
    }

    /** High half of {@code user_data_128}: opaque bits. */
    public static long userData128Hi(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, USER_DATA_128_HI);
    }

    /** The field {@code user_data_64}: opaque bits. */
    public static long userData64(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, USER_DATA_64);
    }

    /** The field {@code user_data_32}: opaque bits. */
    public static int userData32(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getInt(buffer, offset, USER_DATA_32);
    }

    /** Life of a hold in seconds: unsigned 32-bit, 0 = never expires. */
    public static int timeoutS(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getInt(buffer, offset, TIMEOUT_S);
    }

    /** Ledger of the command: unsigned 32-bit, 0 = not set. */
    public static int ledger(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getInt(buffer, offset, LEDGER);
    }

    /** Basis points that captures may take on top of a hold: 0 to 65,535. */
    public static int overcaptureBps(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getShort(buffer, offset, OVERCAPTURE_BPS);
    }

    /** Most that an account may debit in one book date, in minor units: 0 = no limit. */
    public static long maxDebitAmount(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, MAX_DEBIT_AMOUNT);
    }

    /** Most debits of an account in one book date: unsigned count; 0 = no limit. */
    public static int maxDebitCount(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getInt(buffer, offset, MAX_DEBIT_COUNT);
    }

    /** Start of a statement, inclusive: nanoseconds since 1970; 0 = open. */
    public static long fromTimestamp(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, FROM_TIMESTAMP);
    }

    /** End of a statement, inclusive: nanoseconds since 1970; 0 = open. */
    public static long toTimestamp(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, TO_TIMESTAMP);
    }

    /** Most rows of a page, unsigned. */
    public static int rowLimit(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getInt(buffer, offset, ROW_LIMIT);
    }

    /** Most rows of the page that answers a command; legs do not count. The real number is often much smaller. */
    public static int mostRows(final UnsafeBuffer buffer, final int offset) {
        final Operation operation = Operation.ofNumber(operation(buffer, offset));
        if (operation == null || operation.fields().rows() == null) {
            return 0;
        }
        if (operation == Operation.LOOKUP_RULE) {
            return Fee.MAX_LINES;
        }
        final long limit = operation.fields().has(Field.LIMIT) ? Field.LIMIT.lo(buffer, offset) : RowMemory.MAX_PAGE;
        return (int) Math.min(limit, RowMemory.MAX_PAGE);
    }

    /** Key of the fee rule of a {@code pay} or {@code capture}, see {@link RuleNames}; 0 = none, or another command. */
    public static long ruleKey(final UnsafeBuffer buffer, final int offset) {
        final int operation = operation(buffer, offset);
        if (operation == Operation.PAY_ORDER.number()) {
            return FrameMemory.getLong(buffer, offset, OrderFrames.RULE_KEY);
        }
        return operation == Operation.PAY.number() || operation == Operation.CAPTURE.number()
            ? (timeoutS(buffer, offset) & 0xFFFF_FFFFL) | (long) bookDate(buffer, offset) << Integer.SIZE : 0;
    }

    /** Sets the key of the fee rule of a {@code pay} or {@code capture}. */
    public static void ruleKey(final UnsafeBuffer buffer, final int offset, final long key) {
        if (operation(buffer, offset) == Operation.PAY_ORDER.number()) {
            buffer.putLong(offset + OrderFrames.RULE_KEY, key, ORDER);
            return;
        }
        buffer.putInt(offset + TIMEOUT_S, (int) key, ORDER);
        buffer.putInt(offset + BOOK_DATE, (int) (key >>> Integer.SIZE), ORDER);
    }

    /** Whether a command is a {@code transfer}, {@code hold} or {@code pay}. It names its own accounts, and the attempt before it. */
    public static boolean isPayment(final UnsafeBuffer buffer, final int offset) {
        return Operations.isPayment(operation(buffer, offset));
    }

    /** Whether a command acts on all legs of the payment that it names. */
    public static boolean namesLegs(final UnsafeBuffer buffer, final int offset) {
        final int operation = operation(buffer, offset);
        return operation == Operation.REVERSE.number() || (Operations.isOnRecord(operation)
            && (flags(buffer, offset) & (TransferFlags.WHOLE | TransferFlags.PROPORTIONAL)) != 0);
    }

    /** Most legs that a command can make, under rules with {@link RuleChange#LEGS_AND_FEES}. */
    public static int mostLegs(final UnsafeBuffer buffer, final int offset) {
        final int operation = operation(buffer, offset);
        if (operation == Operation.PAY_ORDER.number()) {
            return (flags(buffer, offset) & OrderFrames.HAS_PARTIES) == 0 ? 1 + Fee.MAX_FEES : Payment.MAX_LEGS;
        }
        if (operation != Operation.PAY.number() && !Operations.isOnRecord(operation)) {
            return Operations.isOnOrder(operation) && !Operation.isRead(operation) ? Payment.MAX_LEGS : 1;
        }
        return namesLegs(buffer, offset) ? Payment.MAX_LEGS : ruleKey(buffer, offset) == 0 ? 1 : 1 + Fee.MAX_FEES;
    }

    /** Book date that a command names: epoch day; 0 = now, if the read allows it. */
    public static int bookDate(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getInt(buffer, offset, BOOK_DATE);
    }

    /** Timestamp of the command: nanoseconds since 1970, strictly increasing from command to command. */
    public static long timestamp(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, TIMESTAMP);
    }

    /** Permanent number of the command: from 1, without gaps. */
    public static long sequence(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getLong(buffer, offset, SEQUENCE);
    }

    /** Numbers and stamps a command, with nanoseconds since 1970 and a sequence from 1. */
    public static void stamp(final UnsafeBuffer buffer, final int offset, final long timestamp, final long sequence) {
        buffer.putLong(offset + TIMESTAMP, timestamp, ORDER);
        buffer.putLong(offset + SEQUENCE, sequence, ORDER);
    }
}
