package io.suanpan.backoffice.settle.calculation;

/**
 * Conditions of a group of merchants. Amounts are in the smallest unit.
 *
 * @param minimum            least payout; less is carried forward
 * @param reservePpm         millionths of the payments that go to the merchant's reserve
 * @param reserveDays        days after which they are released
 * @param refundsFromReserve whether refunds may overdraw the merchant's account by its reserve
 * @param refundsAdvance     amount by which they may overdraw it beyond that; -1 = not set
 */
public record Terms(String name, Cycle cycle, long minimum, long reservePpm, int reserveDays, boolean refundsFromReserve,
    long refundsAdvance) {
    public static final long MILLION = 1_000_000;

    /** Part of an amount that goes to the reserve, rounded down. */
    long reserveOf(final long payments) {
        return payments / MILLION * reservePpm + payments % MILLION * reservePpm / MILLION;
    }

    /** Returns true if settlement sets the credit limit of the merchant's account. */
    public boolean setsLimit() {
        return refundsFromReserve || refundsAdvance >= 0;
    }

    public long limit(final long reserve) {
        return Math.addExact(Math.max(0, refundsAdvance), refundsFromReserve ? Math.max(0, reserve) : 0);
    }
}
