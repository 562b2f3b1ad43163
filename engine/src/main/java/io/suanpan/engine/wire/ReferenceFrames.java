package io.suanpan.engine.wire;

import io.suanpan.engine.sbe.ReferenceCommandEncoder;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * References of commands: order numbers, or other texts that the caller knows a payment by. Each has a frame of its own
 * behind all commands of its batch, so that commands without a reference stay as small as they are, and no chain has a
 * reference in it. The reference of a payment belongs to all its legs.
 */
public final class ReferenceFrames {
    /** Most bytes of a reference, in UTF-8. */
    public static final int MAX_BYTES = ReferenceCommandEncoder.textLength();
    /** Rule for the text of a reference. */
    public static final String RULE = "must be 1 to " + MAX_BYTES + " bytes of UTF-8 without control characters";

    /** Offset of the text in its frame. The bytes behind it up to {@link #MAX_BYTES} are 0. */
    public static final int TEXT = FrameMemory.HEADER + ReferenceCommandEncoder.textEncodingOffset();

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
        boolean isAscii = true;
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) == DELETE) {
                return false;
            }
            isAscii &= text.charAt(i) < DELETE;
        }
        if (isAscii) {
            return !text.isEmpty() && text.length() <= MAX_BYTES;
        }
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return bytes.length <= MAX_BYTES && new String(bytes, StandardCharsets.UTF_8).equals(text); // half a surrogate pair has no bytes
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

    /** Bytes of a little-endian word before its first zero. */
    public static int length(final long word) {
        return Long.numberOfTrailingZeros(below(word, 1)) / Byte.SIZE;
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
        return FrameMemory.getShort(buffer, offset, FrameMemory.FLAGS) >>> 1;
    }

    /** Sets the {@linkplain #distance distance} of a frame that has moved. */
    public static void distance(final UnsafeBuffer buffer, final int offset, final int distance) {
        buffer.putShort(offset + FrameMemory.FLAGS, (short) (distance << 1), ByteOrder.LITTLE_ENDIAN);
    }

    /** Whether a frame has a text without control characters, and zeros behind it. The text begins in the upper half of a word. */
    public static boolean hasText(final UnsafeBuffer buffer, final int offset) {
        long word = (long) FrameMemory.getInt(buffer, offset, TEXT) << Integer.SIZE | (EACH_BYTE * ' ') >>> Integer.SIZE;
        int next = TEXT + Integer.BYTES;
        for (; controls(word) == 0 && next < TEXT + MAX_BYTES; next += Long.BYTES) {
            word = buffer.getLong(offset + next, ByteOrder.LITTLE_ENDIAN);
        }
        long rest = word & -(Long.lowestOneBit(controls(word)) >>> 7);
        for (; next < TEXT + MAX_BYTES; next += Long.BYTES) {
            rest |= buffer.getLong(offset + next, ByteOrder.LITTLE_ENDIAN);
        }
        return rest == 0 && FrameMemory.getByte(buffer, offset, TEXT) != 0;
    }

    /** As {@link #below}, for the first control character or zero. */
    private static long controls(final long word) {
        return below(word, ' ') | below(word ^ (EACH_BYTE * DELETE), 1);
    }

    /** Whether a field has UTF-8 without control characters, and zeros behind it. */
    public static boolean isText(final UnsafeBuffer buffer, final int text, final int most) {
        long rest = 0;
        int i = printable(buffer, text, most);
        for (; i + Long.BYTES <= most; i += Long.BYTES) {
            rest |= buffer.getLong(text + i, ByteOrder.LITTLE_ENDIAN);
        }
        for (; i < most; i++) {
            rest |= buffer.getByte(text + i);
        }
        return rest == 0;
    }

    /** As {@link #isText}, for a field of whole words, but false for other characters than ASCII. */
    public static boolean isAscii(final UnsafeBuffer buffer, final int text, final int most) {
        long faults = 0;
        long behind = 0;
        for (int i = 0; i < most; i += Long.BYTES) {
            final long word = buffer.getLong(text + i, ByteOrder.LITTLE_ENDIAN);
            final long end = Long.lowestOneBit(controls(word) | (word & EACH_BYTE << 7)) >>> 7;
            faults |= word & (behind | -end);
            behind |= end == 0 ? 0 : -1;
        }
        return faults == 0;
    }

    /** Number of bytes at the start of a text that are UTF-8 without control characters. */
    public static int printable(final UnsafeBuffer buffer, final int text, final int most) {
        int length = 0;
        while (length < most) {
            final int first = buffer.getByte(text + length);
            final int bytes = first >= 0 ? 1 : Integer.numberOfLeadingZeros(~first << 24);
            if (length + bytes > most || (first < 0 && (bytes < 2 || bytes > 4))) {
                return length;
            }
            int point = first >= 0 ? first : first & 0x7F >> bytes;
            for (int i = 1; i < bytes; i++) {
                final int next = buffer.getByte(text + length + i);
                point = (next & 0xC0) == 0x80 ? point << 6 | (next & 0x3F) : -1;
            }
            if (utf8Bytes(point) != bytes) {
                return length;
            }
            length += bytes;
        }
        return length;
    }

    /** Bytes of a code point in its shortest form; 0 = no text can have it. */
    private static int utf8Bytes(final int point) {
        final boolean isSurrogate = point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
        if (point < ' ' || point == 0x7F || point > Character.MAX_CODE_POINT || isSurrogate) {
            return 0;
        }
        return point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x1_0000 ? 3 : 4;
    }
}
