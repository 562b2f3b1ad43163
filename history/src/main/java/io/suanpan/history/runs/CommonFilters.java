package io.suanpan.history.runs;

import io.suanpan.history.filters.CommonFilter;
import io.suanpan.history.filters.IdFilter;

/** Chooses the {@link CommonFilter} of each new run. When one is full, another begins. Writer thread. */
public final class CommonFilters {
    private static final int SHARE = 4;

    /** Factor by which a scale model shrinks the runs. */
    final int scale;

    private final long ids;
    private CommonFilter newest;

    /**
     * Starts without a filter.
     *
     * @param mostBytes memory of all filters of the history; each common one takes a quarter of it
     */
    public CommonFilters(final long mostBytes, final int scale) {
        this.scale = scale;
        ids = mostBytes / SHARE;
    }

    /** Whether the memory of all filters is enough for the filter of a run with this number of ids. */
    boolean haveRoomFor(final long entries) {
        return entries * IdFilter.BYTES_PER_ID <= ids * SHARE;
    }

    /** Adds the ids of a segment, before they are sorted. Returns their filter; null = they need none, or are too many. */
    public CommonFilter add(final SegmentIds segment, final IdRange range) {
        if (!range.isScattered() || segment.payments() > 2 * ids) {
            return null;
        }
        final CommonFilter filter = segment.payments() > ids / 2 ? new CommonFilter(segment.payments()) : reserve(segment.payments());
        filter.add(segment.paymentKeys(), segment.payments());
        return filter;
    }

    private CommonFilter reserve(final int keys) {
        if (newest == null || !newest.reserve(keys)) {
            newest = new CommonFilter(ids);
            newest.reserve(keys);
        }
        return newest;
    }
}
