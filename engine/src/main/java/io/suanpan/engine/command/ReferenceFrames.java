package io.suanpan.engine.command;

import io.suanpan.engine.sbe.ReferenceCommandEncoder;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * References of commands: order numbers, or other texts that the caller knows a payment by. Each has a frame of its own
 * behind all commands of its batch, so that commands without a reference stay as small as they are, and no chain has a
 * reference in it. The reference of a payment belongs to all its legs. {@link DetailFrames} travel in the same way.
 */
public final class ReferenceFrames {
    /** Most bytes of a reference, in UTF-8. */
    public static final int MAX_BYTES = ReferenceCommandEncoder.textLength();
    /** Rule for the text of a reference. */
    public static final String RULE = "must be 1 to " + MAX_BYTES + " bytes of UTF-8 without control characters";

    /** Offset of the text in its frame. The bytes behind it up to {@link #MAX_BYTES} are 0. */
    public static final int TEXT = CommandFrame.HEADER + ReferenceCommandEncoder.textEncodingOffset();

    private static final int DELETE = 0x7F;
    private static final long EACH_BYTE = 0x0101_0101_0101_0101L;

    private ReferenceFrames() {}

    /**
     * Whether a text can be a reference.
     *
     * @param text any text
     * @return false = it breaks the {@link #RULE}
     */
    public static boolean isValid(final String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return bytes.length > 0 && bytes.length <= MAX_BYTES && text.chars().noneMatch(c -> c < ' ' || c == DELETE)
            && new String(bytes, StandardCharsets.UTF_8).equals(text); // half a surrogate pair has no bytes of its own
    }

    /**
     * Reads the text of a reference. Allocates.
     *
     * @param buffer buffer with the frame
     * @param offset start of the frame
     * @return the text
     */
    public static String text(final UnsafeBuffer buffer, final int offset) {
        final byte[] bytes = new byte[length(buffer, offset + TEXT, MAX_BYTES)];
        buffer.getBytes(offset + TEXT, bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Bytes of a text that ends with zeros, or at its limit. */
    public static int length(final UnsafeBuffer buffer, final int at, final int most) {
        int length = 0;
        for (; length + Long.BYTES <= most; length += Long.BYTES) {
            final long zeros = below(buffer.getLong(at + length, ByteOrder.LITTLE_ENDIAN), 1);
            if (zeros != 0) {
                return length + Long.numberOfTrailingZeros(zeros) / Byte.SIZE;
            }
        }
        while (length < most && buffer.getByte(at + length) != 0) {
            length++;
        }
        return length;
    }

    /** Sets the top bit of the lowest byte of a word that is below a limit of at most 128; 0 = no byte is. */
    private static long below(final long word, final int limit) {
        return (word - EACH_BYTE * limit) & ~word & (EACH_BYTE << 7);
    }

    /**
     * Number of commands back to the one that a reference belongs to.
     *
     * @param buffer buffer with the frame
     * @param offset start of the frame
     * @return from 1
     */
    public static int distance(final UnsafeBuffer buffer, final int offset) {
        return CommandFrame.flags(buffer, offset) >>> 1;
    }

    /** Sets the {@linkplain #distance distance} of a frame that has moved. */
    public static void distance(final UnsafeBuffer buffer, final int offset, final int distance) {
        buffer.putShort(offset + CommandFrame.FLAGS, (short) (distance << 1), ByteOrder.LITTLE_ENDIAN);
    }

    /** First fault of a frame, seen alone; null = it is well-formed. */
    static FrameFault fault(final UnsafeBuffer buffer, final int offset) {
        if (DetailFrames.kind(buffer, offset) == DetailFrames.BOUNDS) {
            return Bounds.isValid(buffer, offset) ? null : FrameFault.DETAIL_OUT_OF_RANGE;
        }
        if ((CommandFrame.flags(buffer, offset) & TransferFlags.LINKED) != 0 || distance(buffer, offset) == 0) {
            return FrameFault.UNKNOWN_FLAG;
        }
        if (DetailFrames.kind(buffer, offset) != 0) {
            return DetailFrames.isValid(buffer, offset) ? null : FrameFault.DETAIL_OUT_OF_RANGE;
        }
        return hasText(buffer, offset) ? null : FrameFault.RESERVED_NOT_ZERO;
    }

    /** Whether a frame has a text without control characters, and zeros behind it. The text begins in the upper half of a word. */
    private static boolean hasText(final UnsafeBuffer buffer, final int offset) {
        long word = (long) FrameMemory.getInt(buffer, offset, TEXT) << Integer.SIZE | (EACH_BYTE * ' ') >>> Integer.SIZE;
        int next = TEXT + Integer.BYTES;
        for (; controls(word) == 0 && next < TEXT + MAX_BYTES; next += Long.BYTES) {
            word = FrameMemory.getLong(buffer, offset, next);
        }
        long rest = word & -(Long.lowestOneBit(controls(word)) >>> 7);
        for (; next < TEXT + MAX_BYTES; next += Long.BYTES) {
            rest |= FrameMemory.getLong(buffer, offset, next);
        }
        return rest == 0 && FrameMemory.getByte(buffer, offset, TEXT) != 0;
    }

    /** As {@link #below}, for the first control character or zero. */
    private static long controls(final long word) {
        return below(word, ' ') | below(word ^ (EACH_BYTE * DELETE), 1);
    }

    /**
     * Whether the references and details of a batch are its last frames, each for a command that expects one. Only bounds may follow.
     *
     * @param buffer     buffer with well-formed frames
     * @param start      start of the batch
     * @param end        its end
     * @param references number of references in it
     * @return true = the ledger can apply the batch
     */
    public static boolean fit(final UnsafeBuffer buffer, final int start, final int end, final int references) {
        final int behind = end - references * CommandFrame.BYTES;
        int bounds = end;
        while (bounds > behind && Bounds.areIn(buffer, bounds - CommandFrame.BYTES)) {
            bounds -= CommandFrame.BYTES;
        }
        return behind > start && end - bounds <= Bounds.MOST_FRAMES * CommandFrame.BYTES && belong(buffer, start, behind, bounds);
    }

    /** Whether each frame behind the commands belongs to one of them. */
    private static boolean belong(final UnsafeBuffer buffer, final int start, final int behind, final int end) {
        int lastWithText = start - 1;
        int lastWithDetails = start - 1;
        int offset = behind;
        while (offset < end) {
            final int command = offset - distance(buffer, offset) * CommandFrame.BYTES;
            if (CommandFrame.operation(buffer, offset) != Operation.REFERENCE.number() || command >= behind) {
                return false;
            }
            if (DetailFrames.kind(buffer, offset) == 0) {
                offset = command > lastWithText && expects(buffer, command) ? offset + CommandFrame.BYTES : -1;
                lastWithText = command;
            } else {
                offset = command > lastWithDetails ? DetailFrames.end(buffer, command, offset, end) : -1;
                lastWithDetails = command;
            }
            if (offset < 0) {
                return false;
            }
        }
        return true;
    }

    /** Whether the operation with this number can have a reference. */
    static boolean isFor(final int number) {
        final Operation operation = Operation.ofNumber(number);
        return operation != null && operation.fields().has(Field.REFERENCE);
    }

    private static boolean expects(final UnsafeBuffer buffer, final int offset) {
        final int operation = CommandFrame.operation(buffer, offset);
        return Operation.namesRecord(operation) && !Operation.isRead(operation)
            && (CommandFrame.flags(buffer, offset) & TransferFlags.HAS_REFERENCE) != 0;
    }

    /**
     * Number of commands that share the reference of one of them.
     *
     * @param commands frames of a whole batch
     * @param first    index of the command that the reference belongs to
     * @return number of its legs, if it is the first leg of a payment; otherwise 1
     */
    public static int commands(final FrameWindow commands, final int first) {
        final UnsafeBuffer buffer = commands.buffer();
        final long idHi = CommandFrame.idHi(buffer, commands.offset(first));
        final long idLo = CommandFrame.idLo(buffer, commands.offset(first));
        int legs = 1;
        while (first + legs < commands.count()
            && (CommandFrame.flags(buffer, commands.offset(first + legs - 1)) & TransferFlags.LINKED) != 0
            && CommandFrame.idHi(buffer, commands.offset(first + legs)) == LegIds.legHi(idHi, idLo, legs + 1)
            && CommandFrame.idLo(buffer, commands.offset(first + legs)) == LegIds.legLo(idHi, idLo, legs + 1)) {
            legs++;
        }
        return legs;
    }

    /**
     * References of all commands in a journal entry, for programs that read journals. Allocates.
     *
     * @param commands whole batches, numbered
     * @return texts by the sequences of their commands
     */
    public static Map<Long, String> bySequence(final FrameWindow commands) {
        Map<Long, String> references = Map.of();
        final UnsafeBuffer buffer = commands.buffer();
        for (int i = 0; i < commands.count(); i++) {
            final int offset = commands.offset(i);
            if (CommandFrame.operation(buffer, offset) == Operation.REFERENCE.number() && DetailFrames.kind(buffer, offset) == 0) {
                references = references.isEmpty() ? new HashMap<>() : references;
                final int first = i - distance(buffer, offset);
                final String text = text(buffer, offset);
                for (int leg = commands(commands, first); leg > 0; leg--) {
                    references.put(CommandFrame.sequence(buffer, commands.offset(first + leg - 1)), text);
                }
            }
        }
        return references;
    }
}
