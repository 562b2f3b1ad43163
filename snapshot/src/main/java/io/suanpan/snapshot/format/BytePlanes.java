package io.suanpan.snapshot.format;

import java.nio.ByteBuffer;

/**
 * Rearranges a page of rows, so that it compresses far better. The page is read as rows of 16 words. A <em>plane</em>
 * is one byte of one word in all rows. A plane with one value is stored once, in the <em>head</em>: the first row, and
 * for each word one byte whose bits name the planes that vary. Those follow the head, each in one piece. Not
 * thread-safe.
 */
final class BytePlanes {
    static final int ROW = 16;
    static final int HEAD_BYTES = ROW * (Long.BYTES + 1);

    private static final int MASKS = ROW * Long.BYTES;

    private final byte[] planes;

    BytePlanes(final int pageWords) {
        planes = new byte[pageWords * Long.BYTES];
    }

    /** Bytes of the planes that follow a head. */
    static int bytes(final ByteBuffer head, final int at, final int words) {
        return (Long.bitCount(head.getLong(at + MASKS)) + Long.bitCount(head.getLong(at + MASKS + Long.BYTES))) * (words / ROW);
    }

    /** Writes the head of a page, and its planes to the start of another buffer. */
    void split(final long[] words, final int count, final ByteBuffer head, final int at, final ByteBuffer target) {
        int length = 0;
        for (int column = 0; column < ROW; column++) {
            final long varying = varyingBits(words, column, count);
            int mask = 0;
            for (int plane = 0; plane < Long.BYTES; plane++) {
                if ((byte) (varying >>> (plane * Byte.SIZE)) != 0) {
                    mask |= 1 << plane;
                    gather(words, column, count / ROW, plane * Byte.SIZE, length);
                    length += count / ROW;
                }
            }
            head.putLong(at + column * Long.BYTES, words[column]).put(at + MASKS + column, (byte) mask);
        }
        target.put(0, planes, 0, length);
    }

    /** Makes the words of a page from its head, and from the planes at the start of another buffer. */
    void join(final ByteBuffer head, final int at, final ByteBuffer source, final long[] words, final int count) {
        source.get(0, planes, 0, bytes(head, at, count));
        for (int column = 0; column < ROW; column++) {
            words[column] = head.getLong(at + column * Long.BYTES);
        }
        for (int done = ROW; done < count; done *= 2) {
            System.arraycopy(words, 0, words, done, Math.min(done, count - done));
        }
        int length = 0;
        for (int column = 0; column < ROW; column++) {
            for (int mask = head.get(at + MASKS + column) & 0xFF; mask != 0; mask &= mask - 1) {
                scatter(words, column, count / ROW, Integer.numberOfTrailingZeros(mask) * Byte.SIZE, length);
                length += count / ROW;
            }
        }
    }

    private static long varyingBits(final long[] words, final int column, final int count) {
        long bits = 0;
        for (int i = column; i < count; i += ROW) {
            bits |= words[i] ^ words[column];
        }
        return bits;
    }

    private void gather(final long[] words, final int column, final int rows, final int shift, final int to) {
        final long first = words[column];
        for (int row = 0; row < rows; row++) {
            planes[to + row] = (byte) ((words[row * ROW + column] ^ first) >>> shift);
        }
    }

    private void scatter(final long[] words, final int column, final int rows, final int shift, final int from) {
        for (int row = 0; row < rows; row++) {
            words[row * ROW + column] ^= (planes[from + row] & 0xFFL) << shift;
        }
    }
}
