package io.suanpan.journal.entry;

import io.suanpan.engine.command.CommandFrame;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.MutableDirectBuffer;

/**
 * Packs command frames: stores each frame as its difference from the frame before.
 *
 * <p>A frame consists of 16 little-endian words of 64 bits. Word 14 is the timestamp and word 15 the sequence. The
 * <i>expected</i> value of a word is the same word of the frame before; for words 14 and 15, plus 1. The <i>change</i>
 * of a word is its value XOR its expected value. A packed frame is:
 *
 * <pre>
 *  8 bytes         lengths: 4 bits for each word, the lowest for word 0; each is 0 to 8
 *  0 to 128 bytes  for each word, the low bytes of its change, as many as its length says; the others are 0
 * </pre>
 *
 * <p>An invented frame comes before the first one of an entry: its words are 0, and words 14 and 15 make the first
 * timestamp and sequence of the entry the expected ones. So each entry can be unpacked alone.
 *
 * <p>Unpacked frames are in an array that begins with the frame before them. The JVM reads and writes the words
 * of an array twice as fast as the words of a buffer. Stateless; does not allocate.
 */
final class FramePacking {
    /** Most bytes of a packed frame: the lengths, and all words but the sequence, which always is the expected one. */
    static final int MAX_BYTES = CommandFrame.BYTES;
    /** Bytes that an array of packed frames must have after the last one. */
    static final int SPARE_BYTES = 256;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int TIMESTAMP = 14 * Long.BYTES;
    private static final int SEQUENCE = 15 * Long.BYTES;
    private static final long LOW_BITS = 0x7777_7777_7777_7777L;

    private FramePacking() {}

    /** Writes the invented frame before the first one of an entry. */
    static void begin(final byte[] frames, final long timestamp, final long sequence) {
        Arrays.fill(frames, 0, TIMESTAMP, (byte) 0);
        WORDS.set(frames, TIMESTAMP, timestamp - 1);
        WORDS.set(frames, SEQUENCE, sequence - 1);
    }

    /**
     * Packs frames. Leaves other timestamps and sequences in all but the last, and writes up to 7 bytes behind the packed
     * ones.
     *
     * @return end of the packed frames in the target
     */
    static int pack(final byte[] frames, final int count, final MutableDirectBuffer target, final int start) {
        int end = start;
        for (int i = 1; i <= count; i++) {
            end = packOne(frames, i << CommandFrame.SHIFT, target, end);
        }
        return end;
    }

    private static int packOne(final byte[] frames, final int frame, final MutableDirectBuffer target, final int start) {
        final int before = frame - CommandFrame.BYTES;
        countUp(frames, before + TIMESTAMP);
        countUp(frames, before + SEQUENCE);
        int end = start + Long.BYTES;
        long lengths = 0;
        for (int word = 0; word < CommandFrame.BYTES; word += Long.BYTES) {
            final long change = (long) WORDS.get(frames, frame + word) ^ (long) WORDS.get(frames, before + word);
            if (change != 0) {
                target.putLong(end, change, ByteOrder.LITTLE_ENDIAN);
                final int length = Long.BYTES - (Long.numberOfLeadingZeros(change) >> 3);
                lengths |= (long) length << (word / 2);
                end += length;
            }
        }
        target.putLong(start, lengths, ByteOrder.LITTLE_ENDIAN);
        return end;
    }

    private static void countUp(final byte[] frames, final int word) {
        WORDS.set(frames, word, (long) WORDS.get(frames, word) + 1);
    }

    /**
     * Unpacks frames. Never reads or writes outside the arrays, even if the bytes are damaged.
     *
     * @param packed packed frames from the start of the array, and {@link #SPARE_BYTES}
     * @param limit  end of the packed frames at the latest
     * @return end of the packed frames; -1 = these bytes are not packed frames
     */
    static int unpack(final byte[] packed, final int limit, final byte[] frames, final int count) {
        int end = 0;
        for (int i = 1; i <= count && end >= 0; i++) {
            end = unpackOne(packed, end, frames, i << CommandFrame.SHIFT);
            end = end > limit ? -1 : end;
        }
        return end;
    }

    private static int unpackOne(final byte[] packed, final int start, final byte[] frames, final int frame) {
        final long lengths = (long) WORDS.get(packed, start);
        if ((((lengths & LOW_BITS) + LOW_BITS) & lengths & ~LOW_BITS) != 0) {
            return -1; // one of the lengths is above 8
        }
        int end = start + Long.BYTES;
        System.arraycopy(frames, frame - CommandFrame.BYTES, frames, frame, CommandFrame.BYTES);
        countUp(frames, frame + TIMESTAMP);
        countUp(frames, frame + SEQUENCE);
        for (long rest = lengths; rest != 0;) {
            final int shift = Long.numberOfTrailingZeros(rest) & -4;
            final int length = (int) (rest >>> shift) & 0xF;
            final int word = frame + 2 * shift;
            WORDS.set(frames, word,
                (long) WORDS.get(frames, word) ^ ((long) WORDS.get(packed, end) & (-1L >>> (Long.SIZE - length * Byte.SIZE))));
            end += length;
            rest &= ~(0xFL << shift);
        }
        return end;
    }
}
