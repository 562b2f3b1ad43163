package io.suanpan.engine.ledger.books;

import io.suanpan.engine.state.StateScalars;
import io.suanpan.engine.state.StateTable;

/**
 * Current book date, and the newest day-cuts with their sequences, in a ring. Book dates are epoch days; 0 is the time
 * before the first day-cut.
 */
public final class BookDates {
    /** Eleven years of daily cuts. */
    public static final int REMEMBERED = 1 << 12;

    /** Names of the table and of the number of cuts in a state. */
    public static final String NAME = "book_dates";
    public static final String CUTS = "book_dates.cuts";
    private static final int ROW = 2;
    private static final int SEQUENCE = 0;
    private static final int DATE = 1;

    private final UndoLog undo;
    private final long[] words = new long[REMEMBERED * ROW];
    public final StateTable state = new StateTable(NAME, words, 0);
    private long cuts;
    private int current;
    private int first;

    public BookDates(final UndoLog undo) {
        this.undo = undo;
    }

    public void note(final StateScalars scalars) {
        scalars.put(CUTS, cuts);
        scalars.put("book_dates.current", current);
        scalars.put("book_dates.first", first);
    }

    public void restore(final StateScalars scalars) {
        cuts = scalars.get(CUTS, Long.MAX_VALUE);
        current = (int) scalars.get("book_dates.current", Integer.MAX_VALUE);
        first = (int) scalars.get("book_dates.first", Integer.MAX_VALUE);
    }

    public int current() {
        return current;
    }

    /** Whether a book date is over. This includes dates that a day-cut has skipped. */
    public boolean isClosed(final int date) {
        return cuts > 0 && date >= first && date < current;
    }

    /** Moves the book date forward. */
    public void cut(final int date, final long sequence) {
        final int at = place(cuts);
        if (undo.isWanted()) {
            undo.push(UndoLog.CUT, current, state, at, ROW);
        }
        words[at + SEQUENCE] = sequence;
        words[at + DATE] = date;
        first = cuts == 0 ? date : first;
        current = date;
        cuts++;
    }

    /** Undoes the newest day-cut. */
    public void takeBack(final int dateBefore) {
        cuts--;
        current = dateBefore;
        undo.popInto(words, place(cuts), ROW);
    }

    /** Book date at a sequence that was no day-cut; 0 = before all remembered day-cuts. */
    public int at(final long sequence) {
        final long oldest = Math.max(0, cuts - REMEMBERED);
        long low = oldest;
        long high = cuts;
        while (low < high) {
            final long middle = (low + high) >>> 1;
            if (words[place(middle) + SEQUENCE] < sequence) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low == oldest ? 0 : (int) words[place(low - 1) + DATE];
    }

    /** Word of the table that has the sequence of the last of some cuts. */
    public static int wordOfLastSequence(final long cuts) {
        return place(cuts - 1) + SEQUENCE;
    }

    private static int place(final long cut) {
        return ((int) cut & (REMEMBERED - 1)) * ROW;
    }
}
