package io.suanpan.history;

import java.nio.LongBuffer;
import java.util.Set;

/**
 * Sorted ids of the rows with ordinals above {@code after}, up to {@code last}. Each entry has an id and an ordinal.
 * Entries above {@code last} belong to rows that no longer count. {@code number} names the blocks.
 *
 * @param entries number of entries in the blocks, including those that no longer count
 * @param middle  high half of the id in the middle; it rises from run to run if ids contain their time
 * @param atMs    time at which the newest row was written, or made if that is later; milliseconds since 1970
 * @param filter  filter of the ids; null = there was no memory for it
 * @param common  filter of the ids of this run and others; null = they are in none
 */
record Run(long number, long after, long last, long entries, long minHi, long minLo, long maxHi, long maxLo, long middle,
    long atMs, IdFilter filter, CommonFilter common) {
    /** Words of an entry: the id's high half, its low half, ~ordinal. So the newest row of an id comes first. */
    static final int ENTRY = 3;
    /** Words of a stored run. */
    static final int WORDS = 10;
    /** Entries of a block. */
    static final int BLOCK = 512;

    long rows() {
        return last - after;
    }

    /** Whether the run may have an id. Reads only memory. */
    boolean mayHave(final long hi, final long lo) {
        return compare(hi, lo, minHi, minLo) >= 0 && compare(hi, lo, maxHi, maxLo) <= 0 && (filter == null || filter.mayHave(hi, lo));
    }

    Run with(final IdFilter own, final CommonFilter shared) {
        return new Run(number, after, last, entries, minHi, minLo, maxHi, maxLo, middle, atMs, own, shared);
    }

    /** Memory of the filters, without the common ones that were counted before. */
    long filterBytes(final Set<CommonFilter> counted) {
        return (filter == null ? 0 : filter.bytes()) + (common != null && counted.add(common) ? common.bytes() : 0);
    }

    Run cutAfter(final long ordinal) {
        return new Run(number, after, Math.min(last, ordinal), entries, minHi, minLo, maxHi, maxLo, middle, atMs, filter, common);
    }

    void store(final LongBuffer buffer) {
        buffer.put(number).put(after).put(last).put(entries).put(minHi).put(minLo).put(maxHi).put(maxLo)
            .put(middle).put(atMs);
    }

    static Run load(final LongBuffer stored) {
        return new Run(stored.get(), stored.get(), stored.get(), stored.get(), stored.get(), stored.get(),
            stored.get(), stored.get(), stored.get(), stored.get(), null, null);
    }

    static int compare(final long hi, final long lo, final long otherHi, final long otherLo) {
        return hi == otherHi ? Long.compareUnsigned(lo, otherLo) : Long.compareUnsigned(hi, otherHi);
    }
}
