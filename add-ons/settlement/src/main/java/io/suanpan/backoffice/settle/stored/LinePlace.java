package io.suanpan.backoffice.settle.stored;

import java.time.LocalDate;

/**
 * Place of a line in the bank's statements, as notes keep it. It has the day, 16 bits of a hash of the day's lines, and its index. So a
 * statement can be read again, also in another order, and a second debit is still told from the first.
 */
public final class LinePlace {
    private static final int INDEX_BITS = 26;
    private static final int HASH_BITS = 16;
    private static final long NO_DAY = 1;

    private LinePlace() {}

    /** Place of the first line of a day, which can be null. */
    public static long first(final LocalDate day, final int hash) {
        return ((day == null ? NO_DAY : day.toEpochDay()) << HASH_BITS | hash >>> HASH_BITS) << INDEX_BITS;
    }

    /** Whether two places are known to be of different lines; 0 = no line. */
    static boolean areTwo(final long first, final long second) {
        return first != 0 && first != second && (first >>> INDEX_BITS == second >>> INDEX_BITS
            || (day(first) != null && day(second) != null && !day(first).equals(day(second))));
    }

    /** Null = the line is of no daily statement. */
    public static LocalDate day(final long place) {
        final long day = place >>> (HASH_BITS + INDEX_BITS);
        return day <= NO_DAY ? null : LocalDate.ofEpochDay(day);
    }
}
