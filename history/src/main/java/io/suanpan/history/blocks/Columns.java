package io.suanpan.history.blocks;

import io.suanpan.engine.ledger.books.RecordKeys;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Packs rows of words column by column. Each half of a word is a column, because many words hold two numbers. A column stores
 * how far each value lies above a straight line, in as few bits as the largest distance needs. So constants and counters
 * take no bits.
 *
 * <p>Layout, little-endian: the number of rows (4 bytes); the columns, the low half of a word first; 8 zero bytes, so that
 * every value can be read as a whole word. A column begins with a byte that has its number of bits and two flags. Then follow
 * the line's base and its step (4 bytes each, only if the flag is set), and the values, up to a whole byte. A row's value is base
 * + row × step + its bits, modulo 2^32.
 *
 * <p>A number of bits above 32 marks a column whose values differ only in the key of their records. It has 32 bits less, and they count
 * from the key's first bit. Only rules that know keys lead to such a column.
 *
 * <p>The number 63 marks a <em>sparse</em> column, whose base is the value of most rows. Then follow the number of the other rows (1 byte),
 * a bit for each row (1 = it is one of them) up to a whole byte, and a column with only their values. So a few captures among payments
 * widen no column of the payments.
 */
public final class Columns {
    static final int KEY_SHIFT = RecordKeys.SHIFT - Integer.SIZE;
    static final int SPARSE = 63;
    static final int HAS_BASE = 64;
    static final int HAS_STEP = 128;
    static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int MOST_HEADER_BYTES = 1 + 2 * Integer.BYTES;
    /** Two values with this number of bits fit into a word, behind the bits of an open byte. */
    private static final int MOST_PAIRED_BITS = (Long.SIZE - Byte.SIZE) / 2;
    private static final long HALF = 0xFFFF_FFFFL;
    /** Most bits that a sparse column needs beside its values and its bit for each row. */
    private static final int SPARSE_HEADER_BITS = (3 + Integer.BYTES + MOST_HEADER_BYTES) * Byte.SIZE;

    private final ByteBuffer block;
    /** The open table. Small writes are quicker to an array than to a buffer. */
    private final byte[] table;
    private final int[] distances;
    /** The unusual values of a sparse column, and the bits of their rows. */
    private final int[] unusual;
    private final long[] unusualRows;

    private int offset;
    private int rows;
    private int end;

    /** Packs rows with a number of words into a little-endian block. One thread. */
    public Columns(final ByteBuffer block, final int mostRows, final int width) {
        this.block = block;
        this.table = new byte[mostBytes(mostRows, width)];
        this.distances = new int[mostRows];
        this.unusual = new int[mostRows];
        this.unusualRows = new long[Math.ceilDiv(mostRows, Long.SIZE)];
    }

    /** Most bytes that a block can take. */
    public static int mostBytes(final int rows, final int width) {
        return Integer.BYTES + 2 * width * MOST_HEADER_BYTES + (rows * width + 1) * Long.BYTES;
    }

    /** Begins a block. */
    public Columns begin(final int count) {
        return begin(0, count);
    }

    /** Begins a table of its own at an offset of the block. */
    public Columns begin(final int tableOffset, final int count) {
        offset = tableOffset;
        rows = count;
        INTS.set(table, 0, rows);
        end = Integer.BYTES;
        return this;
    }

    /** Adds the next column. */
    public Columns add(final int[] values) {
        if (rows <= 1 || Arrays.equals(values, 0, rows - 1, values, 1, rows)) {
            addConstant(values[0]);
            return this;
        }
        final int step = step(values);
        if (step == 0) {
            addAround(values, 0);
        } else {
            for (int row = 0, line = 0; row < rows; row++, line += step) {
                distances[row] = values[row] - line;
            }
            addAround(distances, step);
        }
        return this;
    }

    /**
     * Adds the next column of up to 256 rows, as a sparse one if that is likely to be smaller.
     *
     * @param differing bits in which the values differ; not 0
     */
    void addMaybeSparse(final int[] values, final int differing) {
        final int bits = Integer.SIZE - Integer.numberOfLeadingZeros(differing);
        final int sample = usualRow(values);
        final int count = sample < 0 ? rows : gatherUnusual(values, values[sample]);
        if ((rows - count) * bits < rows + SPARSE_HEADER_BITS) {
            add(values);
            return;
        }
        header(SPARSE, values[sample], 0);
        table[end++] = (byte) count;
        for (int row = 0; row < rows; row += Long.SIZE) {
            WORDS.set(table, end + row / Byte.SIZE, unusualRows[row / Long.SIZE]);
        }
        end += bytes(rows, 1);
        final int all = rows;
        rows = count;
        add(unusual);
        rows = all;
    }

    /** One of four rows whose value another of them has too, or else is 0; -1 = there is none. */
    private int usualRow(final int[] values) {
        final int quarter = rows / 4;
        int zero = -1;
        for (int one = 0; one < 4; one++) {
            for (int other = one + 1; other < 4; other++) {
                if (values[one * quarter] == values[other * quarter]) {
                    return one * quarter;
                }
            }
            if (values[one * quarter] == 0) {
                zero = one * quarter;
            }
        }
        return zero;
    }

    /** Returns their number. Without a branch, because a processor cannot predict them. */
    private int gatherUnusual(final int[] values, final int usual) {
        int count = 0;
        for (int first = 0; first < rows; first += Long.SIZE) {
            long marks = 0;
            for (int row = first; row < Math.min(rows, first + Long.SIZE); row++) {
                final long differs = -((values[row] ^ usual) & HALF) >>> (Long.SIZE - 1);
                unusual[count] = values[row];
                count += (int) differs;
                marks |= differs << row;
            }
            unusualRows[first / Long.SIZE] = marks;
        }
        return count;
    }

    /** Adds a column whose values are all equal. */
    void addConstant(final int value) {
        header(0, value, 0);
    }

    /** Adds a column from whose values the steps are subtracted already. They can lie on both sides of the first, modulo 2^32. */
    private void addAround(final int[] values, final int step) {
        final int first = values[0];
        int least = 0;
        int most = 0;
        for (int row = 0; row < rows; row++) {
            least = Math.min(least, values[row] - first);
            most = Math.max(most, values[row] - first);
        }
        final int bits = Integer.SIZE - Integer.numberOfLeadingZeros(most - least);
        header(bits, first + least, step);
        write(values, bits, first + least);
    }

    /** Adds a column whose values differ only in their keys. */
    void addKeys(final int[] values) {
        int least = Integer.MAX_VALUE;
        int most = 0;
        for (int row = 0; row < rows; row++) {
            distances[row] = values[row] >>> KEY_SHIFT;
            least = Math.min(least, distances[row]);
            most = Math.max(most, distances[row]);
        }
        final int bits = Integer.SIZE - Integer.numberOfLeadingZeros(most - least);
        header(Integer.SIZE + bits, values[0] + ((least - distances[0]) << KEY_SHIFT), 0);
        write(distances, bits, least);
    }

    /** Step of the line from a column's first value to its last; 0 = the values in between are not near that line. */
    private int step(final int[] values) {
        final int rise = values[rows - 1] - values[0];
        final int step = rise / (rows - 1);
        for (int quarter = 1; quarter < 4; quarter++) {
            final int row = rows * quarter / 4;
            final int distance = values[row] - values[0] - row * step;
            if (Math.abs((long) distance) > Math.abs(rise / 8)) {
                return 0;
            }
        }
        return step;
    }

    private void header(final int bits, final int base, final int step) {
        table[end++] = (byte) (bits | (base == 0 ? 0 : HAS_BASE) | (step == 0 ? 0 : HAS_STEP));
        if (base != 0) {
            INTS.set(table, end, base);
            end += Integer.BYTES;
        }
        if (step != 0) {
            INTS.set(table, end, step);
            end += Integer.BYTES;
        }
    }

    private void write(final int[] values, final int bits, final int base) {
        if (bits == Integer.SIZE) {
            for (int row = 0; row < rows; row++) {
                INTS.set(table, end + row * Integer.BYTES, values[row] - base);
            }
        } else if (bits == Byte.SIZE) {
            for (int row = 0; row < rows; row++) {
                table[end + row] = (byte) (values[row] - base);
            }
        } else if (bits > MOST_PAIRED_BITS) {
            writeSingles(values, 0, bits, base, 0);
        } else if (bits > 0) {
            writeSingles(values, rows & ~1, bits, base, writePairs(values, bits, base));
        }
        end += bytes(rows, bits);
    }

    /** Writes a whole word for each pair, because a processor cannot predict when one is full. Returns the bits of the open byte. */
    private long writePairs(final int[] values, final int bits, final int base) {
        final long second = 1L << bits;
        long open = 0;
        for (int row = 1, bit = end * Byte.SIZE; row < rows; row += 2, bit += 2 * bits) {
            open = put(open, bit, 2 * bits, ((values[row - 1] - base) & HALF) + ((values[row] - base) & HALF) * second);
        }
        return open;
    }

    private void writeSingles(final int[] values, final int first, final int bits, final int base, final long openBefore) {
        long open = openBefore;
        for (int row = first; row < rows; row++) {
            open = put(open, end * Byte.SIZE + row * bits, bits, (values[row] - base) & HALF);
        }
    }

    /** Writes up to 56 bits behind those of an open byte. Returns the bits of the byte that is open then. */
    private long put(final long open, final int bit, final int bits, final long value) {
        final long word = open | value << (bit & 7);
        WORDS.set(table, bit >>> 3, word);
        return word >>> (((bit & 7) + bits) & ~7);
    }

    /** The block, from 0 to its limit. */
    public ByteBuffer finish() {
        WORDS.set(table, end, 0L);
        return block.clear().put(offset, table, 0, end + Long.BYTES).limit(offset + end + Long.BYTES);
    }

    static int bytes(final int rows, final int bits) {
        return (rows * bits + 7) / Byte.SIZE;
    }

    /** Rows of a block. */
    public static int rows(final ByteBuffer block) {
        return block.getInt(0);
    }
}
