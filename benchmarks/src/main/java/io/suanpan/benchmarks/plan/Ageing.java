package io.suanpan.benchmarks.plan;

import io.suanpan.history.index.IndexShape;

/**
 * Price of the books at their greatest age: the time, memory and disk of the index of old ids.
 *
 * @param wish has the days of history, and the kind of their numbers
 */
record Ageing(Wish wish) {
    /** Page cache for each payment whose filter is asked. */
    static final int CACHE_BYTES = 3;
    /** Disk for each payment. */
    static final int INDEX_BYTES = 11;

    /** Assumed shares of the rate of new books, where the index has a core of its own. */
    private static final double RISING_SHARE = 0.9;
    private static final double RANDOM_SHARE = 0.8;
    /** Assumed days whose filters rising numbers ask, because some come late. */
    private static final double LATE_DAYS = 1;

    /** Share of the rate of new books that remains. */
    double share() {
        if (!hasIndex()) {
            return 1;
        }
        return wish.hasRandomNumbers() ? RANDOM_SHARE : RISING_SHARE;
    }

    /** Days whose filters must stay in the page cache, some days after the start. */
    double cachedDays(final double days) {
        if (!hasIndex()) {
            return 0;
        }
        return wish.hasRandomNumbers() ? wish.historyAfter(days) : Math.min(days, LATE_DAYS);
    }

    boolean hasIndex() {
        return wish.dailyPayments() * wish.legs() * wish.historyDays() >= IndexShape.USUAL.eraRows();
    }

    String numbers() {
        return (wish.hasRandomNumbers() ? "random" : "rising") + " order numbers (--numbers)";
    }
}
