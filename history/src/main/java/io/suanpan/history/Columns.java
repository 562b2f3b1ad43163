package io.suanpan.history;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Packs rows of words column by column. Each column stores only the low bytes in which its values differ; its base has
 * the others. Columns that are constant cost nothing.
 *
 * <p>Layout, little-endian: rows (4 bytes); base (8) and bytes for a value (1) of each column; the columns; 8 bytes of
 * padding, so that every value can be read as a whole word.
 */
final class Columns {
    private static final int COLUMN_HEADER = 9;

    private final ByteBuffer block;
    private final UnsafeBuffer memory;
    private final long[] differences;
    private int rows;
    private int header;
    private int end;

    /** Packs rows with a number of words into a block. One thread. */
    Columns(final ByteBuffer block, final int width) {
        this.block = block;
        this.memory = new UnsafeBuffer(block);
        this.differences = new long[width];
    }

    /** Most bytes that a block can take. */
    static int mostBytes(final int rows, final int width) {
        return Integer.BYTES + width * COLUMN_HEADER + (rows * width + 1) * Long.BYTES;
    }

    /** Begins a block. */
    Columns begin(final int count) {
        rows = count;
        block.clear().limit(mostBytes(rows, differences.length)).putInt(0, rows); // the limit checks the size
        header = Integer.BYTES;
        end = header + differences.length * COLUMN_HEADER;
        return this;
    }

    /** Adds the next columns of all rows, from a table that has only these columns. */
    Columns add(final long[] words, final int from, final int width) {
        compare(words, from, width);
        for (int column = 0; column < width; column++) {
            final int bytes = (Long.SIZE - Long.numberOfLeadingZeros(differences[column]) + 7) / Byte.SIZE;
            block.putLong(header, words[from + column] & ~mask(bytes)).put(header + Long.BYTES, (byte) bytes);
            header += COLUMN_HEADER;
            if (bytes > 0) {
                write(words, from + column, width, bytes);
            }
        }
        return this;
    }

    /** Finds the bits in which each column differs. Reads row by row, so that the processor can load ahead. */
    private void compare(final long[] words, final int from, final int width) {
        Arrays.fill(differences, 0);
        final int last = from + (rows - 1) * width;
        for (int a = from; a <= last; a += 4 * width) {
            final int b = Math.min(a + width, last);
            final int c = Math.min(b + width, last);
            final int d = Math.min(c + width, last);
            for (int i = 0; i < width; i++) {
                final long first = words[from + i];
                differences[i] |= (words[a + i] ^ first) | (words[b + i] ^ first) | (words[c + i] ^ first) | (words[d + i] ^ first);
            }
        }
    }

    private void write(final long[] words, final int from, final int width, final int bytes) {
        int at = end;
        for (int left = rows, i = from; left > 0; left--, i += width) {
            memory.putLong(at, words[i], ByteOrder.LITTLE_ENDIAN); // the next value overwrites the high bytes
            at += bytes;
        }
        end = at;
    }

    /** The block, from 0 to its limit. */
    ByteBuffer finish() {
        return block.putLong(end, 0).limit(end + Long.BYTES);
    }

    /** The lowest bytes of a word. */
    private static long mask(final int bytes) {
        return bytes == 0 ? 0 : -1L >>> (Long.SIZE - bytes * Byte.SIZE);
    }

    /** Rows of a block. */
    static int rows(final ByteBuffer block) {
        return block.getInt(0);
    }

    /** Unpacks some rows of a block. */
    static void unpack(final ByteBuffer block, final int first, final int rows, final int width, final long[] words) {
        int header = Integer.BYTES;
        int start = header + width * COLUMN_HEADER;
        for (int column = 0; column < width; column++) {
            final long base = block.getLong(header);
            final int bytes = block.get(header + Long.BYTES);
            final long mask = mask(bytes);
            int at = start + first * bytes;
            for (int i = column; i < rows * width; i += width) {
                words[i] = base + (block.getLong(at) & mask);
                at += bytes;
            }
            header += COLUMN_HEADER;
            start += rows(block) * bytes;
        }
    }
}
