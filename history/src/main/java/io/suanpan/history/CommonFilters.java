package io.suanpan.history;

import java.util.List;

/** Chooses the {@link CommonFilter} of each new run. When one is full, another begins. Writer thread. */
final class CommonFilters {
    /** Distance between the first and the last id of a run from which on they are in no order. For UUIDv7 it is 49 days. */
    private static final long SCATTERED = 1L << 48;
    private static final int SHARE = 4;

    private final long ids;
    private CommonFilter newest;

    /**
     * Starts without a filter.
     *
     * @param mostBytes memory of all filters of the history; each common one takes a quarter of it
     */
    CommonFilters(final long mostBytes) {
        ids = mostBytes / SHARE;
    }

    /** Whether the memory of all filters is enough for the filter of a run with this number of ids. */
    boolean haveRoomFor(final long entries) {
        return entries * IdFilter.BYTES_PER_ID <= ids * SHARE;
    }

    /** Filter for the ids of a segment; null = it needs none, because they are close together, or they are too many. */
    CommonFilter reserve(final IdOrder sorted) {
        return reserve(sorted.hi(0), sorted.hi(sorted.size() - 1), sorted.size());
    }

    /** Filter for the ids of some runs; null as for a segment. */
    CommonFilter reserve(final List<Run> runs, final long entries) {
        return reserve(runs.stream().map(Run::minHi).min(Long::compareUnsigned).orElseThrow(),
            runs.stream().map(Run::maxHi).max(Long::compareUnsigned).orElseThrow(), entries);
    }

    private CommonFilter reserve(final long minHi, final long maxHi, final long entries) {
        if (Long.compareUnsigned(maxHi - minHi, SCATTERED) < 0 || entries > ids) {
            return null;
        }
        if (newest == null || !newest.reserve(entries)) {
            newest = new CommonFilter(ids);
            newest.reserve(entries);
        }
        return newest;
    }
}
