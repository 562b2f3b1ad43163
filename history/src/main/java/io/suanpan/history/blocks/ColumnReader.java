package io.suanpan.history.blocks;

import static io.suanpan.history.blocks.Columns.HAS_BASE;
import static io.suanpan.history.blocks.Columns.HAS_STEP;
import static io.suanpan.history.blocks.Columns.INTS;
import static io.suanpan.history.blocks.Columns.KEY_SHIFT;
import static io.suanpan.history.blocks.Columns.SPARSE;
import static io.suanpan.history.blocks.Columns.WORDS;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Iterator over the columns of a table that {@link Columns} has packed. One thread. */
public final class ColumnReader {
    private static final int BITS = 63;

    private final byte[] block;
    private final int rows;

    /** Offset of the current column's values. */
    private int start;
    /** Their number. */
    private int stored;
    /** Offset of the bits that mark the rows with a value; 0 = the column is not sparse, so all have one. */
    private int marks;
    private int usual;
    private int bits;
    private int shift;
    private int base;
    private int step;

    /** Begins before the first column of the table at an offset. The block must be on the heap. */
    public ColumnReader(final ByteBuffer block, final int offset) {
        this.block = block.array();
        rows = block.getInt(offset);
        start = block.arrayOffset() + offset + Integer.BYTES;
    }

    /** Moves to the next column. */
    public ColumnReader next() {
        start += Columns.bytes(stored, bits);
        int header = block[start++];
        stored = rows;
        marks = 0;
        if ((header & BITS) == SPARSE) {
            usual = (header & HAS_BASE) == 0 ? 0 : takeInt();
            stored = Byte.toUnsignedInt(block[start++]);
            marks = start;
            start += Columns.bytes(rows, 1);
            header = block[start++];
        }
        base = (header & HAS_BASE) == 0 ? 0 : takeInt();
        step = (header & HAS_STEP) == 0 ? 0 : takeInt();
        shift = (header & BITS) > Integer.SIZE ? KEY_SHIFT : 0;
        bits = (header & BITS) - (shift > 0 ? Integer.SIZE : 0);
        return this;
    }

    /** Value of a row in the current column. */
    public int value(final int row) {
        if (marks == 0) {
            return storedAt(row);
        }
        final long upToRow = marksFrom(row & -Long.SIZE) << ~row;
        if (upToRow >= 0) {
            return usual;
        }
        int place = Long.bitCount(upToRow) - 1;
        for (int first = 0; first + Long.SIZE <= row; first += Long.SIZE) {
            place += Long.bitCount(marksFrom(first));
        }
        return storedAt(place);
    }

    /** Reads the values of some rows in the current column, which must be neither sparse nor one of keys. */
    public void read(final int first, final int count, final int[] values) {
        if (bits == 0 && step == 0) {
            Arrays.fill(values, 0, count, base);
            return;
        }
        final int mask = (int) ((1L << bits) - 1);
        for (int i = 0, bit = first * bits, line = base + first * step; i < count; i++, bit += bits, line += step) {
            values[i] = line + ((int) from(bit) & mask);
        }
    }

    /** Reads the words of a row from the next columns. */
    void readRow(final int row, final int width, final long[] words) {
        for (int word = 0; word < width; word++) {
            final int low = next().value(row);
            words[word] = (long) next().value(row) << Integer.SIZE | Integer.toUnsignedLong(low);
        }
    }

    /** Reads the words whose bits are set from the next columns. Each row goes to its own index of an array. */
    void readRows(final int[] places, final int wanted, final long[] words) {
        for (int word = 0; wanted >>> word != 0; word++) {
            next();
            if ((wanted >>> word & 1) == 0) {
                next();
                continue;
            }
            for (int row = 0; row < rows; row++) {
                words[places[row] + word] = Integer.toUnsignedLong(value(row));
            }
            next();
            for (int row = 0; row < rows && (marks | bits | base | step) != 0; row++) {
                words[places[row] + word] |= (long) value(row) << Integer.SIZE;
            }
        }
    }

    private int storedAt(final int place) {
        if (bits == 0) { // no padding follows a column that is a part of the padding
            return base + place * step;
        }
        return base + place * step + ((int) (from(place * bits) & ((1L << bits) - 1)) << shift);
    }

    private long marksFrom(final int row) {
        return (long) WORDS.get(block, marks + row / Byte.SIZE);
    }

    /** At least 57 bits of the values, from one on. */
    private long from(final int bit) {
        return (long) WORDS.get(block, start + (bit >>> 3)) >>> (bit & 7);
    }

    private int takeInt() {
        start += Integer.BYTES;
        return (int) INTS.get(block, start - Integer.BYTES);
    }
}
