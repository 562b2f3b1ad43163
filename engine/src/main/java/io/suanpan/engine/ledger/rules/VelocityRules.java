package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.HoldTable;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.VelocityTable;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Velocity limits: checks and counts the debits of an account, and applies {@code set_velocity}. The used amounts
 * belong to one book date; the first counted debit of another book date sets them to 0.
 */
public final class VelocityRules {
    private static final long COUNTS = 0xFFFF_FFFFL;

    private final Books books;
    private final AccountTable accounts;
    private final VelocityTable velocities;
    private final Evaluation evaluation;

    public VelocityRules(final Books books, final Evaluation evaluation) {
        this.books = books;
        this.accounts = books.accounts;
        this.velocities = books.velocities;
        this.evaluation = evaluation;
    }

    /**
     * Checks a debit against the limits. The count is 1, or 0 if the amount increases a debit that was already counted.
     */
    public ResultCode check(final int debit, final long amount, final int count) {
        return accounts.has(debit, AccountTable.HAS_VELOCITY) ? checkLimited(debit, amount, count) : ResultCode.OK;
    }

    private ResultCode checkLimited(final int debit, final long amount, final int count) {
        final int at = velocities.at(slot(debit));
        final long[] words = velocities.words;
        final boolean today = words[at + VelocityTable.BOOK_DATE] == books.bookDate();
        final long usedAmount = today ? words[at + VelocityTable.USED_AMOUNT] : 0;
        final long usedCount = today ? words[at + VelocityTable.USED_COUNT] : 0;
        final long maxAmount = words[at + VelocityTable.MAX_AMOUNT];
        final long maxCount = words[at + VelocityTable.MAX_COUNT];
        final long left = books.rules().has(RuleChange.VELOCITY_LEAVES_ZERO) ? Math.max(0, maxAmount - usedAmount) : maxAmount - usedAmount;
        if (maxAmount != 0 && amount > left) {
            return evaluation.declined(ResultCode.EXCEEDS_VELOCITY_AMOUNT, amount, left, maxAmount);
        }
        return maxCount != 0 && count != 0 && usedCount + count > maxCount
            ? evaluation.declined(ResultCode.EXCEEDS_VELOCITY_COUNT, amount, 0, maxCount) : ResultCode.OK;
    }

    /** Counts a debit that was checked. */
    public void count(final int debit, final long amount, final int count) {
        if (accounts.has(debit, AccountTable.HAS_VELOCITY)) {
            books.velocityBooks.use(slot(debit), amount, count, books.bookDate());
        }
    }

    /** Notes a new hold whose amount was counted. */
    public void onHold(final int debit, final long sequence) {
        if (accounts.has(debit, AccountTable.HAS_VELOCITY) && firstHold(debit) == 0
            && books.rules().has(RuleChange.LIMIT_KNOWS_ITS_HOLDS)) {
            books.velocityBooks.firstHold(slot(debit), sequence, books.bookDate());
        }
    }

    /** Gives back the part of the limits that the live hold in a slot used in a book date, and does not need. */
    public void giveBack(final int debit, final int hold, final int bookDate, final long amount, final int count) {
        if (accounts.has(debit, AccountTable.HAS_VELOCITY) && bookDate == books.bookDate() && hasCounted(debit, hold)) {
            books.velocityBooks.use(slot(debit), -amount, -count, bookDate);
        }
    }

    /** Applies {@code set_velocity} to an account, if no rule forbids it. */
    public ResultCode apply(final UnsafeBuffer buffer, final int offset, final int row) {
        final long maxAmount = CommandFrame.maxDebitAmount(buffer, offset);
        final long maxCount = CommandFrame.maxDebitCount(buffer, offset) & COUNTS;
        final boolean limited = accounts.has(row, AccountTable.HAS_VELOCITY);
        if ((maxAmount | maxCount) == 0) {
            if (limited) {
                books.velocityBooks.remove(slot(row));
                books.flag(row, AccountTable.HAS_VELOCITY, false);
            }
            return ResultCode.OK;
        }
        if (books.bookDate() == 0 && books.rules().has(RuleChange.LIMIT_NEEDS_DATE)) {
            return ResultCode.DAY_CUT_NEEDED;
        }
        if (limited) {
            books.velocityBooks.limit(slot(row), maxAmount, maxCount, books.bookDate());
            return ResultCode.OK;
        }
        if (velocities.slots.isFull()) {
            return ResultCode.VELOCITIES_EXHAUSTED;
        }
        final int slot = books.velocityBooks.add(AccountTable.ordinal(row), maxAmount, maxCount, books.bookDate());
        books.detail(row, AccountTable.VELOCITY, RecordTable.pair(slot, accounts.key(row)));
        books.flag(row, AccountTable.HAS_VELOCITY, true);
        return ResultCode.OK;
    }

    private int slot(final int row) {
        return (int) accounts.details[row + AccountTable.VELOCITY];
    }

    private boolean hasCounted(final int debit, final int hold) {
        return !books.rules().has(RuleChange.LIMIT_KNOWS_ITS_HOLDS)
            || (firstHold(debit) != 0 && firstHold(debit) <= books.holds.words[books.holds.at(hold) + HoldTable.CREATION]);
    }

    private long firstHold(final int row) {
        return velocities.words[velocities.at(slot(row)) + VelocityTable.FIRST_HOLD];
    }
}
