package io.suanpan.backoffice.settle.stored;

import java.time.LocalDate;

/**
 * Id of a line in the bank's statements, as notes store it: the day, 16 bits of a hash of that day's lines, and the line's index. With it,
 * statements can be read again and in any order, and a duplicate debit is still detected.
 */
public final class StatementLineId {
    private static final int INDEX_BITS = 26;
    private static final int HASH_BITS = 16;
    private static final long NO_DAY = 1;

    private StatementLineId() {}

    /** Place of the first line of a day, which can be null. */
    public static long first(final LocalDate day, final int hash) {
        return ((day == null ? NO_DAY : day.toEpochDay()) << HASH_BITS | hash >>> HASH_BITS) << INDEX_BITS;
    }

    /** Returns true if two places are known to be of different lines; 0 = no line. */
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
