package io.suanpan.history.runs;

import java.nio.LongBuffer;
import java.util.List;

/**
 * Smallest and largest id of a run.
 *
 * @param middle high half of an id near the middle; it rises from run to run if ids contain their time
 */
public record IdRange(long minHi, long minLo, long maxHi, long maxLo, long middle) {
    /** Words of a stored range. */
    static final int WORDS = 5;

    /** Distance between the high halves from which on ids are in no order. For UUIDv7 it is 49 days. */
    private static final long SCATTERED = 1L << 48;

    /** Range of all ids of neighbouring runs. */
    static IdRange of(final List<Run> runs) {
        final IdRange all = runs.stream().map(Run::ids).reduce(IdRange::and).orElseThrow();
        return new IdRange(all.minHi, all.minLo, all.maxHi, all.maxLo, runs.get(runs.size() / 2).ids().middle);
    }

    /** Range of the ids of both. */
    public IdRange and(final IdRange other) {
        final IdRange low = compare(other.minHi, other.minLo, minHi, minLo) < 0 ? other : this;
        final IdRange high = compare(other.maxHi, other.maxLo, maxHi, maxLo) > 0 ? other : this;
        return new IdRange(low.minHi, low.minLo, high.maxHi, high.maxLo, middle);
    }

    public boolean has(final long hi, final long lo) {
        return compare(hi, lo, minHi, minLo) >= 0 && compare(hi, lo, maxHi, maxLo) <= 0;
    }

    /** Returns true if it has an id with the same top 48 bits as a high half. */
    boolean hasTopOf(final long hi) {
        return hi >>> Short.SIZE >= minHi >>> Short.SIZE && hi >>> Short.SIZE <= maxHi >>> Short.SIZE;
    }

    /** True if the range is too wide to rule out most new ids. */
    public boolean isScattered() {
        return Long.compareUnsigned(maxHi - minHi, SCATTERED) >= 0;
    }

    void store(final LongBuffer buffer) {
        buffer.put(minHi).put(minLo).put(maxHi).put(maxLo).put(middle);
    }

    static IdRange load(final LongBuffer stored) {
        return new IdRange(stored.get(), stored.get(), stored.get(), stored.get(), stored.get());
    }

    public static int compare(final long hi, final long lo, final long otherHi, final long otherLo) {
        return hi == otherHi ? Long.compareUnsigned(lo, otherLo) : Long.compareUnsigned(hi, otherHi);
    }
}
