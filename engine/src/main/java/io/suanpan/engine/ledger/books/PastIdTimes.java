package io.suanpan.engine.ledger.books;

import io.suanpan.engine.state.StateScalars;
import java.util.Arrays;

/**
 * Times in the ids of all records that are not among the newest ones. An id with another time is certainly new, so the
 * history need not be searched for it.
 *
 * <p>The newest of these times is known to a quarter of the newest records: their ids are collected in stretches, each
 * with its newest time. Ids whose time is far ahead of their record are kept apart, as one range of times. Otherwise a
 * single client with a wrong clock would make all later ids look old.
 *
 * <p>A chain that is undone leaves its times here. They can only make a new id look old.
 */
final class PastIdTimes {
    static final long NONE = -1;

    private static final int STRETCHES_NEAR = 4;
    private static final int STRETCHES = STRETCHES_NEAR + 1;
    private static final String[] NUMBER = names("stretch");
    private static final String[] NEWEST = names("newest");

    private int size;
    /** Stretch of the last record. It saves a division, and is no part of the state. */
    private long current;
    private final long[] numbers = new long[STRETCHES];
    private final long[] newest = new long[STRETCHES];
    private long before = NONE;
    private long aheadFrom = Long.MAX_VALUE;
    private long aheadTo = NONE;

    /**
     * Knows no ids yet.
     *
     * @param near number of the newest records that do not count
     */
    PastIdTimes(final int near) {
        this.size = stretch(near);
    }

    private static int stretch(final int near) {
        return Math.max(1, (near + STRETCHES_NEAR - 1) / STRETCHES_NEAR);
    }

    /** Begins longer stretches. The times so far count together from now on, which can only make a new id look old. */
    void enlarge(final int near) {
        for (int slot = 0; slot < STRETCHES; slot++) {
            before = Math.max(before, newest[slot]);
            numbers[slot] = 0;
            newest[slot] = 0;
        }
        size = stretch(near);
    }

    private static String[] names(final String name) {
        final String[] names = new String[STRETCHES];
        for (int i = 0; i < STRETCHES; i++) {
            names[i] = "past_ids." + name + '.' + i;
        }
        return names;
    }

    /** Notes the time of a new record's id, which is not far ahead of the record. */
    void add(final long inserted, final long timeNs) {
        if (inserted < current * size || inserted >= (current + 1) * size) {
            current = inserted / size;
        }
        final int slot = (int) (current % STRETCHES);
        if (numbers[slot] != current) {
            before = Math.max(before, newest[slot]);
            numbers[slot] = current;
            newest[slot] = timeNs;
        } else {
            newest[slot] = Math.max(newest[slot], timeNs);
        }
    }

    /** Notes a time that is far ahead of the record. */
    void addAhead(final long timeNs) {
        aheadFrom = Math.min(aheadFrom, timeNs);
        aheadTo = Math.max(aheadTo, timeNs);
    }

    /**
     * Newest time that counts, apart from those far ahead; {@link #NONE} = no record counts.
     *
     * @param lastPast last record that counts; 0 = none does
     */
    long newest(final long lastPast) {
        if (lastPast == 0) {
            return NONE;
        }
        long time = Math.max(0, before);
        for (int slot = 0; slot < STRETCHES; slot++) {
            if (numbers[slot] * size <= lastPast) {
                time = Math.max(time, newest[slot]);
            }
        }
        return time;
    }

    boolean isAhead(final long timeNs) {
        return timeNs >= aheadFrom && timeNs <= aheadTo;
    }

    void note(final StateScalars scalars) {
        scalars.put("past_ids.before", before);
        scalars.put("past_ids.ahead_from", aheadFrom);
        scalars.put("past_ids.ahead_to", aheadTo);
        for (int i = 0; i < STRETCHES; i++) {
            scalars.put(NUMBER[i], numbers[i]);
            scalars.put(NEWEST[i], newest[i]);
        }
    }

    void restore(final StateScalars scalars) {
        before = scalars.get("past_ids.before");
        aheadFrom = scalars.get("past_ids.ahead_from");
        aheadTo = scalars.get("past_ids.ahead_to");
        for (int i = 0; i < STRETCHES; i++) {
            numbers[i] = scalars.get(NUMBER[i]);
            newest[i] = scalars.get(NEWEST[i]);
        }
    }

    /** Three words that describe all ids: the newest time, and the range of the times that were far ahead. */
    long[] summary() {
        return new long[] {newest(Long.MAX_VALUE), aheadFrom, aheadTo};
    }

    /** Continues with nothing but a {@link #summary}. */
    void continueFrom(final long newestNs, final long aheadFromNs, final long aheadToNs) {
        Arrays.fill(numbers, 0);
        Arrays.fill(newest, 0);
        before = newestNs;
        aheadFrom = aheadFromNs;
        aheadTo = aheadToNs;
    }
}
