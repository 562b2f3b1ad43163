package io.suanpan.engine.model;

import io.suanpan.engine.command.ResultCode;
import java.math.BigInteger;

/**
 * Velocity limits of an account, and their use.
 *
 * @param maxAmount  minor units a book date, 0 = no limit
 * @param maxCount   debits a book date, 0 = no limit
 * @param usedAmount minor units
 * @param usedCount  debits
 * @param bookDate   that the use belongs to
 * @param firstHold  sequence of the first hold that was counted from version 7 on, 0 = none
 */
record ModelVelocity(long maxAmount, long maxCount, long usedAmount, long usedCount, int bookDate, long firstHold) {
    private static final BigInteger MOST = BigInteger.valueOf(Long.MAX_VALUE);

    /** Same limits on a book date. Amounts that were used on another date do not count. */
    ModelVelocity on(final int today) {
        return bookDate == today ? this : new ModelVelocity(maxAmount, maxCount, 0, 0, today, firstHold);
    }

    ModelVelocity limited(final long amount, final long count) {
        return new ModelVelocity(amount, count, usedAmount, usedCount, bookDate, firstHold);
    }

    /** Limit that a debit would break, or null. */
    ResultCode exceeded(final long amount, final int count, final boolean acceptsZero) {
        if (maxAmount != 0 && !(acceptsZero && amount == 0)
            && sum(usedAmount, amount).compareTo(BigInteger.valueOf(maxAmount)) > 0) {
            return ResultCode.EXCEEDS_VELOCITY_AMOUNT;
        }
        return count != 0 && maxCount != 0 && usedCount + count > maxCount ? ResultCode.EXCEEDS_VELOCITY_COUNT : null;
    }

    ModelVelocity used(final long amount, final int count) {
        return new ModelVelocity(
            maxAmount, maxCount, sum(usedAmount, amount).min(MOST).longValueExact(), usedCount + count, bookDate, firstHold);
    }

    ModelVelocity held(final long sequence) {
        return new ModelVelocity(maxAmount, maxCount, usedAmount, usedCount, bookDate, firstHold == 0 ? sequence : firstHold);
    }

    ModelVelocity givenBack(final long amount, final int count) {
        return new ModelVelocity(
            maxAmount, maxCount, Math.max(0, usedAmount - amount), Math.max(0, usedCount - count), bookDate, firstHold);
    }

    private static BigInteger sum(final long used, final long amount) {
        return BigInteger.valueOf(used).add(BigInteger.valueOf(amount));
    }
}
