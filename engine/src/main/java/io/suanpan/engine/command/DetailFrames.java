package io.suanpan.engine.command;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Details of commands that have no room in their own frames: the attempt before a command on a hold or an original, and the
 * lines of a fee rule. A detail travels like a {@linkplain ReferenceFrames reference}. The first byte of its text is its kind,
 * which is a control character, so no reference begins with it.
 */
public final class DetailFrames {
    /** Kind: the id of the frame is the attempt before its command. */
    public static final int PREVIOUS = 1;
    /** Kind: a fee, or a band of the fee before it. */
    public static final int LINE = 2;
    /** Kind: {@link Bounds} of the key that has sent the batch. They belong to no command. */
    public static final int BOUNDS = 3;

    /** Words of a line, as {@link #word} reads them. */
    public static final int WORDS = 7;
    /** Word with the kind in bits 0 to 7, the rounding in 8 to 15, and the code in 16 to 31. */
    public static final int TERMS = 0;
    /** Word with the account that receives the fee. */
    public static final int ACCOUNT = 1;
    /** Word with the least amount of a band; 0 = the line is a fee. */
    public static final int FROM = 2;
    /** Word with the fixed part. */
    public static final int FIXED = 3;
    /** Word with the least fee. */
    public static final int MIN = 4;
    /** Word with the largest fee; 0 = none. */
    public static final int MAX = 5;
    /** Word with the rate in bits 0 to 31, and in 32 to 39 the fee of which this one is a share. */
    public static final int RATE_OF = 6;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private DetailFrames() {}

    /** Kind of a frame of the operation {@code reference}; 0 = it has a text. */
    public static int kind(final UnsafeBuffer buffer, final int offset) {
        final int first = FrameMemory.getByte(buffer, offset, ReferenceFrames.TEXT);
        return first >= PREVIOUS && first <= BOUNDS ? first : 0;
    }

    /** Reads a word of a line. */
    public static long word(final UnsafeBuffer buffer, final int offset, final int word) {
        return word == TERMS ? buffer.getInt(offset + ReferenceFrames.TEXT, ORDER) & 0xFFFF_FFFFL
            : buffer.getLong(offset + CommandFrame.OPERATION + word * Long.BYTES, ORDER);
    }

    /** Writes the words of a line into a frame whose other bytes are 0. */
    public static void line(final UnsafeBuffer buffer, final int offset, final long[] words, final int at) {
        buffer.putInt(offset + ReferenceFrames.TEXT, (int) words[at + TERMS], ORDER);
        for (int word = ACCOUNT; word < WORDS; word++) {
            buffer.putLong(offset + CommandFrame.OPERATION + word * Long.BYTES, words[at + word], ORDER);
        }
    }

    /** Rounding in the word {@link #TERMS} of a fee; null = unknown. */
    public static Rounding rounding(final long terms) {
        return Rounding.ofNumber((int) (terms >>> Byte.SIZE) & 0xFF);
    }

    /** Code in the word {@link #TERMS} of a fee. */
    public static int code(final long terms) {
        return (int) (terms >>> Short.SIZE);
    }

    /** Adds a line to the fees that were read before it. Allocates. */
    public static void read(final UnsafeBuffer buffer, final int offset, final List<Fee> fees) {
        final long[] line = new long[WORDS];
        Arrays.setAll(line, word -> word(buffer, offset, word));
        if (line[FROM] == 0) {
            fees.add(new Fee(line[ACCOUNT], code(line[TERMS]), line[FIXED], (int) line[RATE_OF], line[MIN], line[MAX],
                rounding(line[TERMS]), (int) (line[RATE_OF] >>> Integer.SIZE), List.of()));
        } else {
            final Fee fee = fees.get(fees.size() - 1);
            final FeeBand band = new FeeBand(line[FROM], line[FIXED], (int) line[RATE_OF], line[MIN], line[MAX]);
            fees.set(fees.size() - 1, fee.withBands(Stream.concat(fee.bands().stream(), Stream.of(band)).toList()));
        }
    }

    /** Words of the lines of a rule. */
    static List<long[]> lines(final List<Fee> fees) {
        final List<long[]> lines = new ArrayList<>(Fee.lines(fees));
        for (final Fee fee : fees) {
            lines.add(new long[] {LINE | fee.rounding().number() << Byte.SIZE | (long) fee.code() << Short.SIZE, fee.creditAccountId(), 0,
                fee.fixed(), fee.min(), fee.max(), fee.ratePpm() | (long) fee.of() << Integer.SIZE});
            fee.bands().forEach(band -> lines.add(new long[] {LINE, 0, band.from(), band.fixed(), band.min(), band.max(), band.ratePpm()}));
        }
        return lines;
    }

    /** Whether a detail is well-formed, seen alone. */
    static boolean isValid(final UnsafeBuffer buffer, final int offset) {
        final boolean isLine = kind(buffer, offset) == LINE;
        long reserved = 0;
        for (int at = isLine ? CommandFrame.REFERENCE_HI : CommandFrame.DEBIT_ACCOUNT_ID; at < CommandFrame.TIMESTAMP; at += Long.BYTES) {
            reserved |= buffer.getLong(offset + at, ORDER);
        }
        return reserved == 0 && (isLine ? isValidLine(buffer, offset)
            : word(buffer, offset, TERMS) == PREVIOUS && (CommandFrame.idLo(buffer, offset) | CommandFrame.idHi(buffer, offset)) != 0);
    }

    private static boolean isValidLine(final UnsafeBuffer buffer, final int offset) {
        final long terms = word(buffer, offset, TERMS);
        final long account = word(buffer, offset, ACCOUNT);
        final long from = word(buffer, offset, FROM);
        final long min = word(buffer, offset, MIN);
        final long max = word(buffer, offset, MAX);
        final long rateOf = word(buffer, offset, RATE_OF);
        if ((from | word(buffer, offset, FIXED) | min | max) < 0 || (max != 0 && max < min) || (rateOf & 0xFFFF_FFFFL) > Fee.WHOLE_PPM) {
            return false;
        }
        return from == 0 ? account > 0 && code(terms) != 0 && rounding(terms) != null
            : terms == LINE && account == 0 && rateOf >>> Integer.SIZE == 0;
    }

    /**
     * Finds the end of the details of one command, and checks that they belong to it.
     *
     * @param first offset of the first detail
     * @param end   end of the batch
     * @return offset behind the last one; -1 = they do not fit
     */
    static int end(final UnsafeBuffer buffer, final int command, final int first, final int end) {
        final int operation = CommandFrame.operation(buffer, command);
        if (kind(buffer, first) == PREVIOUS) {
            return operation >= Operation.CAPTURE.number() && operation <= Operation.REVERSE.number() ? first + CommandFrame.BYTES : -1;
        }
        int fees = 0;
        long from = Long.MAX_VALUE;
        int offset = first;
        while (offset < end && CommandFrame.operation(buffer, offset) == Operation.REFERENCE.number() && kind(buffer, offset) == LINE
            && offset - ReferenceFrames.distance(buffer, offset) * CommandFrame.BYTES == command) {
            final long next = word(buffer, offset, FROM);
            if (next == 0 ? word(buffer, offset, RATE_OF) >>> Integer.SIZE > fees : next <= from) {
                return -1;
            }
            fees += next == 0 ? 1 : 0;
            from = next;
            offset += CommandFrame.BYTES;
        }
        return operation == Operation.SET_RULE.number() && fees > 0 && fees <= Fee.MAX_FEES
            && offset - first <= Fee.MAX_LINES * CommandFrame.BYTES ? offset : -1;
    }
}
