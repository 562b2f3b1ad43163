package io.suanpan.engine.ledger;

import io.suanpan.engine.ledger.books.Books;

/**
 * Search through a table of the ledger, in parts. Run each part on the ledger's thread, between two entries: it takes about
 * 20 microseconds, however large the table is. Changes between two parts may be seen or not. Allocates nothing after
 * construction.
 */
public abstract class TableSearch {
    /** Words of a found row. */
    public static final int ROW = 14;
    /** Index of a row's age, which is never negative: the smaller, the older. */
    public static final int AGE = 0;
    /** Index of the number that orders rows of the same age. */
    public static final int RANK = 1;

    /** Effort of a part. To pass a place costs 1. */
    private static final int EFFORT = 2_048;
    /** Effort of a closer look, which reads other tables. */
    private static final int EFFORT_OF_A_LOOK = 32;

    private final long[] found = new long[EFFORT / EFFORT_OF_A_LOOK * ROW];
    private int count;
    private int place;
    long from;
    long to = Long.MAX_VALUE;

    /**
     * Limits the search to some ages. Rows that are found can nevertheless have another age.
     *
     * @param least the smallest age
     * @param most  the largest age
     */
    public final void limit(final long least, final long most) {
        from = least;
        to = most;
    }

    /**
     * Runs the next part.
     *
     * @param ledger the ledger, the same for all parts
     * @return false = this was the last part
     */
    public final boolean run(final Ledger ledger) {
        final int places = places(ledger.books);
        int effort = 0;
        count = 0;
        while (effort < EFFORT && place < places) {
            if (mayBelong(ledger.books, place)) {
                count += read(ledger.books, place, found, count * ROW) ? 1 : 0;
                effort += EFFORT_OF_A_LOOK;
            }
            effort++;
            place++;
        }
        return place < places;
    }

    /** Number of rows that the last part has found. */
    public final int count() {
        return count;
    }

    /**
     * Copies a row that the last part has found.
     *
     * @param index from 0
     * @return {@value #ROW} words
     */
    public final long[] row(final int index) {
        final long[] row = new long[ROW];
        System.arraycopy(found, index * ROW, row, 0, ROW);
        return row;
    }

    final boolean isWanted(final long age) {
        return age >= from && age <= to;
    }

    /** Places of the table now. */
    abstract int places(Books books);

    /** Whether a place may belong to the result. Reads only the table itself. */
    abstract boolean mayBelong(Books books, int index);

    /** Writes the row of a place, if it belongs to the result. */
    abstract boolean read(Books books, int index, long[] target, int at);
}
