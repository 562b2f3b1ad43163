package io.suanpan.history.blocks;

import static io.suanpan.engine.ledger.books.RecordTable.ACCOUNTS;
import static io.suanpan.engine.ledger.books.RecordTable.BALANCES;
import static io.suanpan.engine.ledger.books.RecordTable.ID_HI;
import static io.suanpan.engine.ledger.books.RecordTable.ID_LO;
import static io.suanpan.engine.ledger.books.RecordTable.REFERENCE_HI;
import static io.suanpan.engine.ledger.books.RecordTable.ROW;
import static io.suanpan.engine.ledger.books.RecordTable.SEQUENCE;
import static io.suanpan.engine.ledger.books.RecordTable.TIMESTAMP;
import static io.suanpan.engine.ledger.books.RecordTable.UNCONFIRMED;
import static io.suanpan.engine.ledger.books.RecordTable.USER_DATA_128_HI;
import static io.suanpan.engine.ledger.books.RecordTable.USER_DATA_128_LO;
import static io.suanpan.engine.ledger.books.RecordTable.USER_DATA_64;

import io.suanpan.engine.command.LegIds;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Packs the rows of records into a block, and reads them. Packing allocates nothing; one thread.
 *
 * <p>A plain block is one table of {@link Columns}. A block with legs has a table for each of the legs 1 to 5, because equal legs of
 * different payments are more alike than neighbours are. Table 0 has all other rows, so that they widen no column of the payments.
 *
 * <p>A row is a later leg if it follows its earlier legs, and has the id that {@link LegIds} derives. It stores no id. Its time, sequence,
 * and words of scope or user data are differences from the first leg. Its debited account and the balances of that are differences from
 * the account that the first leg credits.
 *
 * <p>Layout with legs, little-endian: the negated number of rows (4 bytes); the offset of each table (4 bytes each, 0 = it has no rows);
 * the table of each row (4 bits each, the lowest first, up to a whole byte); the tables.
 */
public final class RowBlock {
    /** Rows of a full block. */
    public static final int MOST_ROWS = 256;

    /** Legs of a payment that are stored as such. */
    public static final int MOST_LEGS = 5;
    private static final int TABLE_BITS = 4;
    private static final int TABLES = MOST_LEGS + 1;
    private static final int ROWS_A_BYTE = Byte.SIZE / TABLE_BITS;
    private static final int MAP = Integer.BYTES * (1 + TABLES);
    /** First of the words with unconfirmed balances. A table in which they are all 0 has no columns for them. */
    private static final int OPTIONAL = ROW + BALANCES;
    private static final int WIDTH = OPTIONAL + UNCONFIRMED;
    /** First of the four balances of the credited account. Those of the debited one begin at {@code ROW}. */
    private static final int CREDITED = ROW + BALANCES / 2;
    /** Fewer later legs save less than their tables cost. */
    private static final int LEAST_LEGS = 16;

    private final ByteBuffer block;
    private final Columns columns;
    private final RowColumns rowColumns = new RowColumns(MOST_ROWS, WIDTH, OPTIONAL);
    private final byte[] tables = new byte[MOST_ROWS];
    /** For each table: its rows, and how many they are. */
    private final long[][] gathered = new long[TABLES][MOST_ROWS * WIDTH];
    private final int[] sizes = new int[TABLES];

    /** Features that a block may use. Each includes those before it. The rules' version decides, because older builds lack them. */
    public enum Layout {
        PLAIN, LEGS, SPARSE
    }

    /** Packs into little-endian memory of {@link #mostBytes}. */
    public RowBlock(final ByteBuffer block) {
        this.block = block;
        this.columns = new Columns(block, MOST_ROWS, WIDTH);
    }

    /** Most bytes that a block can take. */
    public static int mostBytes() {
        return MAP + MOST_ROWS / ROWS_A_BYTE + TABLES * Columns.mostBytes(MOST_ROWS / TABLES + 1, WIDTH);
    }

    /** Packs rows. The block is valid from 0 to its limit, until its memory is used again. */
    public ByteBuffer pack(final RowView rows, final Layout layout) {
        final boolean withLegs = layout != Layout.PLAIN;
        final int count = rows.count();
        if (!withLegs || gather(rows) < LEAST_LEGS) {
            if (!withLegs || sizes[0] < count) { // otherwise table 0 has all rows already
                gatherPlain(rows);
            }
            return packTable(0, gathered[0], count, layout);
        }
        block.clear().putInt(0, -count);
        int end = MAP;
        for (int row = 0; row < count; row += ROWS_A_BYTE) {
            block.put(end++, (byte) (tables[row] | tables[row + 1] << TABLE_BITS));
        }
        for (int number = 0; number < TABLES; number++) {
            block.putInt(Integer.BYTES * (1 + number), sizes[number] == 0 ? 0 : end);
            if (sizes[number] > 0) {
                end = packTable(end, gathered[number], sizes[number], layout).limit();
            }
        }
        return block;
    }

    /** Rows of a block. */
    public static int rows(final ByteBuffer block) {
        return Math.abs(block.getInt(0));
    }

    /** Reads the row at a place, from 0. Any thread. */
    public static void read(final ByteBuffer block, final int place, final long[] row) {
        if (block.getInt(0) >= 0) {
            new ColumnReader(block, 0).readRow(place, WIDTH, row);
            return;
        }
        final int number = tableOf(block, place);
        int before = 0;
        for (int other = 0; other < place; other++) {
            before += tableOf(block, other) == number ? 1 : 0;
        }
        new ColumnReader(block, block.getInt(Integer.BYTES * (1 + number))).readRow(before, WIDTH, row);
        if (number > 1) {
            final long[] first = new long[WIDTH];
            read(block, place - number + 1, first);
            completeLeg(number, row, 0, first, 0);
        }
    }

    /** Reads all rows, one behind the other. That is much faster than row by row. Any thread. */
    public static void readAll(final ByteBuffer block, final long[] rows) {
        readTables(block, 0, TABLES, (1 << WIDTH) - 1, rows);
    }

    /** As {@link #readAll}, but only the words whose bits are set, and only of the rows whose {@link #leg} is at most 1. */
    public static void readFirstLegs(final ByteBuffer block, final int words, final long[] rows) {
        readTables(block, 0, 2, words, rows);
    }

    /** Adds the same words of the other rows. They must include the id, and no balance. */
    public static void readLaterLegs(final ByteBuffer block, final int words, final long[] rows) {
        readTables(block, 2, TABLES, words, rows);
    }

    /** Leg as which the row at a place is stored, from 1; 0 = it is stored alone. */
    public static int leg(final ByteBuffer block, final int place) {
        return block.getInt(0) >= 0 ? 0 : tableOf(block, place);
    }

    private static void readTables(final ByteBuffer block, final int first, final int end, final int words, final long[] rows) {
        final boolean isPlain = block.getInt(0) >= 0;
        final int count = rows(block);
        final int[] places = new int[count];
        for (int number = first; number < (isPlain ? 1 : end); number++) {
            int size = 0;
            for (int row = 0; row < count; row++) {
                if (isPlain || tableOf(block, row) == number) {
                    places[size++] = row * WIDTH;
                }
            }
            if (size > 0) {
                new ColumnReader(block, isPlain ? 0 : block.getInt(Integer.BYTES * (1 + number))).readRows(places, words, rows);
            }
            for (int i = 0; i < size && number > 1; i++) {
                completeLeg(number, rows, places[i], rows, places[i] - (number - 1) * WIDTH);
            }
        }
    }

    private static void completeLeg(final int number, final long[] leg, final int at, final long[] first, final int firstAt) {
        leg[at + ID_LO] = LegIds.legLo(first[firstAt + ID_HI], first[firstAt + ID_LO], number);
        leg[at + ID_HI] = LegIds.legHi(first[firstAt + ID_HI], first[firstAt + ID_LO], number);
        addFirst(1, leg, at, first, firstAt);
    }

    private ByteBuffer packTable(final int offset, final long[] table, final int count, final Layout layout) {
        return rowColumns.addTo(columns.begin(offset, count), table, count, SEQUENCE, layout == Layout.SPARSE).finish();
    }

    private void gatherPlain(final RowView rows) {
        for (int row = 0; row < rows.count(); row++) {
            rows.copy(row, gathered[0], row * WIDTH);
        }
    }

    /** Copies each row to its table. Returns the number of later legs. It reads the rows in order, so the processor can load ahead. */
    private int gather(final RowView rows) {
        Arrays.fill(tables, (byte) 0);
        Arrays.fill(sizes, 0);
        int row = 0;
        while (row < rows.count()) {
            final int legs = legsFrom(rows, row);
            final int firstAt = copy(rows, row++, legs > 1 ? 1 : 0);
            for (int leg = 2; leg <= legs; leg++) {
                final int at = copy(rows, row++, leg);
                gathered[leg][at + ID_LO] = 0;
                gathered[leg][at + ID_HI] = 0;
                addFirst(-1, gathered[leg], at, gathered[1], firstAt);
            }
        }
        return rows.count() - sizes[0] - sizes[1];
    }

    /** Returns the index of the row in its table. */
    private int copy(final RowView rows, final int row, final int number) {
        final int at = sizes[number]++ * WIDTH;
        tables[row] = (byte) number;
        rows.copy(row, gathered[number], at);
        return at;
    }

    /** Number of the legs that begin at a row and have a table; 1 = no later leg follows it. */
    private static int legsFrom(final RowView rows, final int first) {
        final long lo = rows.word(first, ID_LO);
        final long hi = rows.word(first, ID_HI);
        final int most = Math.min(TABLES - 1, rows.count() - first);
        int legs = 1;
        while (legs < most && isLeg(rows.word(first + legs, ID_HI), rows.word(first + legs, ID_LO), hi, lo, legs + 1)) {
            legs++;
        }
        return legs;
    }

    private static boolean isLeg(final long hi, final long lo, final long firstHi, final long firstLo, final int leg) {
        return LegIds.mayBeLaterLeg(firstHi, hi) && lo == LegIds.legLo(firstHi, firstLo, leg) && hi == LegIds.legHi(firstHi, firstLo, leg);
    }

    /** Adds the words of a first leg to those of a later one, or subtracts them. Loops would cost more than their few steps. */
    private static void addFirst(final int sign, final long[] leg, final int at, final long[] first, final int firstAt) {
        leg[at + ACCOUNTS] += sign * (first[firstAt + ACCOUNTS] >>> Integer.SIZE);
        leg[at + OPTIONAL] += sign * first[firstAt + OPTIONAL + UNCONFIRMED / 2];
        leg[at + ROW + 3] += sign * first[firstAt + CREDITED + 3];
        leg[at + ROW + 2] += sign * first[firstAt + CREDITED + 2];
        leg[at + ROW + 1] += sign * first[firstAt + CREDITED + 1];
        leg[at + ROW] += sign * first[firstAt + CREDITED];
        leg[at + SEQUENCE] += sign * first[firstAt + SEQUENCE];
        leg[at + TIMESTAMP] += sign * first[firstAt + TIMESTAMP];
        leg[at + USER_DATA_64] += sign * first[firstAt + USER_DATA_64];
        leg[at + USER_DATA_128_HI] += sign * first[firstAt + USER_DATA_128_HI];
        leg[at + USER_DATA_128_LO] += sign * first[firstAt + USER_DATA_128_LO];
        leg[at + REFERENCE_HI] += sign * first[firstAt + REFERENCE_HI];
    }

    private static int tableOf(final ByteBuffer block, final int place) {
        return (block.get(MAP + place / ROWS_A_BYTE) >> (place % ROWS_A_BYTE * TABLE_BITS)) & ((1 << TABLE_BITS) - 1);
    }
}
