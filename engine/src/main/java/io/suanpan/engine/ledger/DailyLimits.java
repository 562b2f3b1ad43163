package io.suanpan.engine.ledger;

import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.VelocityTable;

/**
 * Velocity limits of an account, and their use in the current book date. All 0 for an account without limits.
 *
 * @param maxAmount  minor units; 0 = no limit
 * @param maxCount   debits; 0 = no limit
 * @param usedAmount minor units
 * @param usedCount  debits
 */
public record DailyLimits(long maxAmount, long maxCount, long usedAmount, long usedCount) {
    /** Reads the limits; null = there is no such account. On the ledger's thread, between two entries. */
    public static DailyLimits of(final Ledger ledger, final long accountId) {
        final AccountTable accounts = ledger.books.accounts;
        final int row = accounts.find(accountId);
        if (row == AccountTable.NONE) {
            return null;
        }
        if (!accounts.has(row, AccountTable.HAS_VELOCITY)) {
            return new DailyLimits(0, 0, 0, 0);
        }
        final long[] words = ledger.books.velocities.words;
        final int at = ledger.books.velocities.at((int) accounts.details[row + AccountTable.VELOCITY]);
        final boolean isToday = words[at + VelocityTable.BOOK_DATE] == ledger.bookDate();
        return new DailyLimits(words[at + VelocityTable.MAX_AMOUNT], words[at + VelocityTable.MAX_COUNT],
            isToday ? words[at + VelocityTable.USED_AMOUNT] : 0, isToday ? words[at + VelocityTable.USED_COUNT] : 0);
    }
}
