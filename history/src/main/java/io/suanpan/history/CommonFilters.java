package io.suanpan.history;

/** Chooses the {@link CommonFilter} of each new run. When one is full, another begins. Writer thread. */
final class CommonFilters {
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

    /** Filter for the ids of a run; null = it needs none, because they are close together, or they are too many. */
    CommonFilter reserve(final IdRange range, final long entries) {
        if (!range.isScattered() || entries > 2 * ids) {
            return null;
        }
        if (entries > ids / 2) { // the later runs go on with the one that they have begun
            return new CommonFilter(entries);
        }
        if (newest == null || !newest.reserve(entries)) {
            newest = new CommonFilter(ids);
            newest.reserve(entries);
        }
        return newest;
    }
}
