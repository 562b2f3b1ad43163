package io.suanpan.history.segments;

import io.suanpan.history.filters.IdFilter;
import io.suanpan.history.runs.RunGroup;
import io.suanpan.history.runs.RunWriter;
import io.suanpan.history.runs.SegmentIds;

/**
 * Collects the ids of new segments for a {@link RunGroup}. A group begins and ends with a full segment, because smaller ones are merged
 * with their neighbours. Writer thread.
 */
public final class GroupWriter {
    private final int segmentRows;
    private final long groupRows;

    /** Null = no group has begun. */
    private IdFilter filter;
    private long after;

    public GroupWriter(final int segmentRows) {
        this.segmentRows = segmentRows;
        this.groupRows = (long) RunGroup.SEGMENTS * segmentRows;
    }

    /**
     * Takes the next segment. No segment of a group may be left out.
     *
     * @param ids      its ids
     * @param before   ordinal before its first row
     * @param isBorder whether a group may begin or end with it
     * @param run      its run, before its first entry. It gets the group if that is complete
     */
    public void add(final SegmentIds ids, final long before, final boolean isBorder, final RunWriter run) {
        final long shape = groupRows / 2; // one byte for each id: three of a hundred unknown ids pass
        if (before - after > groupRows) {
            filter = null; // no full segment came in time, so these runs are merged
        }
        if (filter == null && isBorder && ids.range().isScattered()) {
            filter = new IdFilter(shape);
            after = before;
        }
        if (filter == null) {
            return;
        }
        run.joinGroup(filter);
        if (isBorder && before + ids.size() - after > groupRows - segmentRows) {
            run.endGroup(new RunGroup(after, shape, null));
            filter = null;
        }
    }
}
