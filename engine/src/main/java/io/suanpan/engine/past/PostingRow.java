package io.suanpan.engine.past;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.UnconfirmedFrames;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Posting or hold as it was made, with its role and its order, in a stream of such rows. Each row stores only what differs from the one
 * before; {@code docs/reference/protocol.md} has the format. Reused; one thread.
 */
public final class PostingRow {
    // The words up to the timestamp are those of a TransferResult, from its id on.
    static final int ID_LO = 0;
    static final int ID_HI = 1;
    static final int AMOUNT = 2;
    static final int DEBIT = 3;
    static final int CREDIT = 4;
    /** First of five words: the id that it refers to, {@code user_data_128} and {@code user_data_64}. */
    static final int OTHER = 5;
    static final int USER_DATA_32 = 10;
    static final int TERMS = 11;
    static final int KIND = 12;
    static final int TIMESTAMP = 13;
    static final int SEQUENCE = 14;
    /** The role, and above its byte where the order's number stands. */
    static final int ROLE = 15;
    static final int BALANCES = 16;

    private static final int TEXTS = BALANCES + RecordTable.BALANCES;
    /** The three texts have no words. */
    static final int UNCONFIRMED = TEXTS + 3;
    private static final int WORDS = UNCONFIRMED + RecordTable.UNCONFIRMED;
    private static final int SIDE_WORDS = RecordTable.BALANCES / 2;
    private static final int REFERENCE = 0;
    private static final int SCOPE = 1;
    private static final int ORDER = 2;
    private static final long ORDER_IN_REFERENCE = 1 << Byte.SIZE;
    private static final long ORDER_IN_TEXT = 2 << Byte.SIZE;
    private static final int MOST_BYTES = 1_024;
    private static final int FRAME_ID = FrameMemory.HEADER + TransferResultDecoder.idLoEncodingOffset();
    private static final int FRAME_SEQUENCE = FrameMemory.HEADER + TransferResultDecoder.recordSequenceEncodingOffset();
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    final long[] words = new long[WORDS];
    private final String[] texts = {"", "", ""};

    PostingRow() {}

    /** Passes on the rows of a stream. Each is valid during its call. */
    public static void read(final byte[] bytes, final int start, final int length, final Consumer<PostingRow> reader) {
        final PostingRow row = new PostingRow();
        for (int at = start; at < start + length - Long.BYTES;) {
            at = row.readNext(bytes, at);
            reader.accept(row);
        }
    }

    /** Word that ends a stream. */
    public static long witness(final byte[] stream) {
        return (long) LONGS.get(stream, stream.length - Long.BYTES);
    }

    public long debitAccountId() {
        return words[DEBIT];
    }

    public long creditAccountId() {
        return words[CREDIT];
    }

    public int ledger() {
        return (int) words[TERMS];
    }

    /** Epoch day; 0 before the first day-cut. */
    public int bookDate() {
        return (int) (words[KIND] >>> Integer.SIZE);
    }

    /** Number of the command that has made it. */
    public long sequence() {
        return words[SEQUENCE];
    }

    public long timestampNs() {
        return words[TIMESTAMP];
    }

    /** Amount by which it changes the posted balances. */
    public long posted() {
        return switch (Operation.ofNumber((byte) words[KIND])) {
            case HOLD, INCREMENT, RELEASE, CONFIRM, UNCONFIRM -> 0;
            case REVERSE -> (byte) (words[KIND] >>> Byte.SIZE) == Reversed.POSTING.number() ? words[AMOUNT] : 0;
            default -> words[AMOUNT];
        };
    }

    /** Returns true if a chain has gone on after its command. */
    public boolean isLinked() {
        return (words[TERMS] >>> (Integer.SIZE + Character.SIZE) & TransferFlags.LINKED) != 0;
    }

    /** Returns true for a confirm or unconfirm, which moves no money. */
    public boolean isConfirmation() {
        return Operations.isConfirmation((byte) words[KIND]);
    }

    /** Unconfirmed balance of one of its accounts after it. */
    public long unconfirmed(final long account) {
        return words[unconfirmedAt(account)];
    }

    /** Amount by which it has changed that balance. */
    public long unconfirmedChange(final long account) {
        return words[unconfirmedAt(account) + 1];
    }

    /** Empty = none. */
    public String reference() {
        return texts[REFERENCE];
    }

    /** Scope of its order; empty = none. */
    public String scope() {
        return texts[SCOPE];
    }

    /** Null = no call on an order has made it, or the ledger has forgotten the order's payment. */
    public String orderNumber() {
        if (words[ROLE] < ORDER_IN_REFERENCE) {
            return null;
        }
        return texts[words[ROLE] < ORDER_IN_TEXT ? REFERENCE : ORDER];
    }

    /** The row in the statement of one of its accounts. A hold is open, and nothing is refunded. */
    public byte[] statementRow(final long account) {
        final byte[] frame = new byte[RowMemory.ROW_BYTES];
        copy(0, TIMESTAMP + 1, frame, FRAME_ID);
        copy(SEQUENCE, 1, frame, FRAME_SEQUENCE);
        copy(BALANCES + (words[DEBIT] == account ? 0 : SIDE_WORDS), SIDE_WORDS, frame, ResultFrame.BYTES);
        copy(unconfirmedAt(account), RecordTable.UNCONFIRMED / 2, frame, UnconfirmedFrames.ROW_BALANCE);
        frame[OrderFrames.ROW_ROLE] = (byte) words[ROLE];
        return frame;
    }

    /** Sets the texts, after the role. The order's number can be null. */
    void name(final String reference, final String scope, final String order) {
        final boolean hasText = order != null && !order.equals(reference);
        texts[REFERENCE] = reference;
        texts[SCOPE] = scope;
        texts[ORDER] = hasText ? order : "";
        if (order != null) {
            words[ROLE] |= hasText ? ORDER_IN_TEXT : ORDER_IN_REFERENCE;
        }
    }

    private void copy(final int first, final int count, final byte[] frame, final int offset) {
        for (int i = 0; i < count; i++) {
            LONGS.set(frame, offset + i * Long.BYTES, words[first + i]);
        }
    }

    private int unconfirmedAt(final long account) {
        return UNCONFIRMED + (words[DEBIT] == account ? 0 : RecordTable.UNCONFIRMED / 2);
    }

    private int readNext(final byte[] bytes, final int start) {
        int at = start + Integer.BYTES;
        for (int left = (int) INTS.get(bytes, start); left != 0; left &= left - 1) {
            final int field = Integer.numberOfTrailingZeros(left);
            final int size = bytes[at++] & 0xFF;
            if (field < TEXTS || field >= UNCONFIRMED) {
                words[field] ^= ((long) LONGS.get(bytes, at) & (-1L >>> (Long.SIZE - (size & 15) * Byte.SIZE)))
                    << ((size >>> 4) * Byte.SIZE);
                at += size & 15;
            } else {
                texts[field - TEXTS] = size == 0 ? "" : new String(bytes, at, size, StandardCharsets.UTF_8);
                at += size;
            }
        }
        return at;
    }

    /** Writer of streams, one after the other. */
    public static final class Writer {
        private PostingRow last = new PostingRow();
        private byte[] bytes = new byte[2 * MOST_BYTES];
        private int length;

        public void add(final PostingRow row) {
            if (length + MOST_BYTES > bytes.length) {
                bytes = Arrays.copyOf(bytes, 2 * bytes.length);
            }
            int at = length + Integer.BYTES;
            int changed = 0;
            for (int field = 0; field < WORDS; field++) {
                final int end = field < TEXTS || field >= UNCONFIRMED ? putWord(row, field, at) : putText(row, field - TEXTS, at);
                changed |= end == at ? 0 : 1 << field;
                at = end;
            }
            INTS.set(bytes, length, changed);
            length = at;
        }

        /** Writes a word if it has changed. Returns the offset behind it. */
        private int putWord(final PostingRow row, final int word, final int at) {
            final long bits = row.words[word] ^ last.words[word];
            if (bits == 0) {
                return at;
            }
            final int skipped = Long.numberOfTrailingZeros(bits) >>> 3;
            final int size = Long.BYTES - (Long.numberOfLeadingZeros(bits) >>> 3) - skipped;
            bytes[at] = (byte) (skipped << 4 | size);
            LONGS.set(bytes, at + 1, bits >>> (skipped * Byte.SIZE));
            last.words[word] = row.words[word];
            return at + 1 + size;
        }

        private int putText(final PostingRow row, final int text, final int at) {
            if (row.texts[text].equals(last.texts[text])) {
                return at;
            }
            final byte[] utf8 = row.texts[text].getBytes(StandardCharsets.UTF_8);
            bytes[at] = (byte) utf8.length;
            System.arraycopy(utf8, 0, bytes, at + 1, utf8.length);
            last.texts[text] = row.texts[text];
            return at + 1 + utf8.length;
        }

        /** Ends a stream with a word, and returns it. */
        public byte[] finish(final long witness) {
            LONGS.set(bytes, length, witness);
            final byte[] stream = Arrays.copyOf(bytes, length + Long.BYTES);
            last = new PostingRow();
            length = 0;
            return stream;
        }
    }
}
