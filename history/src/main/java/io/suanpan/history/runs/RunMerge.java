package io.suanpan.history.runs;

import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.filters.CommonFilter;
import java.nio.ByteBuffer;
import java.util.List;
import org.rocksdb.RocksDBException;

/**
 * Merge of neighbouring runs into one, in small steps between two segments. A lookup then has fewer runs to search.
 * Writer thread.
 */
public final class RunMerge implements AutoCloseable {
    /** Rows from which on no run is merged again. */
    public static final int LARGEST = 1 << 26;

    /** Growth from one size of runs to the next. */
    private static final int GROWTH = 16;
    /** Newest segments that stay apart. Most retries and refunds name their rows, and a search skips only runs that memory has whole. */
    private static final int APART = 16;
    private static final long SMALLEST = 1 << 6;
    /** Runs that may begin or end in one step. Each reads the disk then, and new rows must not wait for all 256 of a large merge. */
    private static final int RUNS_A_STEP = 32;

    private final List<Run> runs;
    private final BlockFiles files;
    private final MergedEntries entries;
    /** Filter that has the ids of all these runs; null = none. */
    private final CommonFilter common;
    private final RunWriter writer;

    private RunMerge(
        final List<Run> runs, final BlockFiles files, final long number, final CommonFilters filters, final ByteBuffer block)
        throws RocksDBException {
        this.runs = runs;
        this.files = files;
        final CommonFilter first = runs.get(0).common();
        this.common = runs.stream().allMatch(run -> run.common() == first) ? first : null;
        final long most = runs.stream().mapToLong(run -> Math.min(run.rows(), run.entries())).sum();
        this.writer = new RunWriter(files, number, most,
            filters == null ? null : runs.stream().map(Run::keys).reduce(RunKeys::and).orElseThrow(), block);
        this.entries = new MergedEntries(runs, files);
    }

    /**
     * Starts a merge if neighbours together reach the next size. Full segments whose ids contain their time wait for
     * the largest size, and are merged only once, because a lookup finds such ids in few runs anyway. Other ids leave out the
     * size after that of a segment, because the index leads to them.
     *
     * @param segmentRows rows of a full segment
     * @param filters     filters that the merged run may join; null = it needs no filter at all
     * @param block       memory of a block, as in {@link RunWriter}
     * @return null = there is nothing to merge
     */
    public static RunMerge begin(
        final List<Run> runs, final int segmentRows, final BlockFiles files, final long number, final CommonFilters filters,
        final ByteBuffer block) throws RocksDBException {
        final long largest = largest(filters);
        for (long size = SMALLEST; size <= largest; size *= GROWTH) {
            final boolean waits = size > segmentRows && size < largest;
            if (waits && filters != null && size <= (long) GROWTH * segmentRows) {
                continue;
            }
            final List<Run> due = due(size > segmentRows && filters != null ? runs.subList(0, old(runs, segmentRows)) : runs, size, waits);
            if (!due.isEmpty()) {
                return new RunMerge(due, files, number, filters, block);
            }
        }
        return null;
    }

    /**
     * The newest neighbours that together reach a size.
     *
     * @param waits whether runs stay apart if their ids are in order
     */
    private static List<Run> due(final List<Run> runs, final long size, final boolean waits) {
        long rows = 0;
        boolean ordered = waits;
        for (int to = runs.size(), from = to - 1; from >= 0; from--) {
            final Run run = runs.get(from);
            if (run.rows() >= size) {
                to = from;
                rows = 0;
                ordered = waits;
                continue;
            }
            rows += run.rows();
            ordered &= from + 1 == to || Long.compareUnsigned(run.ids().middle(), runs.get(from + 1).ids().middle()) < 0;
            if (!ordered && rows >= size) {
                return runs.subList(from, to);
            }
        }
        return List.of();
    }

    /** Rows from which on a run is not merged again. A merge builds its filter in memory. */
    public static long largest(final CommonFilters filters) {
        final long largest = filters == null ? LARGEST : LARGEST / filters.scale;
        return filters == null || filters.haveRoomFor(largest) ? largest : largest / GROWTH;
    }

    /** Number of the runs before the segments that stay apart. */
    private static int old(final List<Run> runs, final int segmentRows) {
        int old = runs.size();
        while (old > 0 && runs.get(runs.size() - 1).last() - runs.get(old - 1).last() < (long) APART * segmentRows) {
            old--;
        }
        return old;
    }

    /** Merges about this number of entries. Returns whether there is more to do. */
    public boolean step(final long count) throws RocksDBException {
        if (!entries.begin(RUNS_A_STEP)) {
            return true;
        }
        final int mostEnding = entries.ending() + RUNS_A_STEP;
        long left = count;
        while (left > 0 && entries.hasMore() && entries.ending() <= mostEnding) {
            left -= entries.moveTo(writer.room(), left);
        }
        return entries.hasMore() || writer.writeSomeOfFilter();
    }

    /** Finishes the file. Returns its path. */
    public String finish() throws RocksDBException {
        if (entries.ending() != runs.stream().filter(run -> run.entries() > 0).count()) {
            throw files.unreadable("the end of a file of ids is missing, among those of " + (runs.get(0).after() + 1) + " to "
                + runs.get(runs.size() - 1).last(), null);
        }
        return writer.finish();
    }

    public Run merged() {
        final Run youngest = runs.get(runs.size() - 1);
        final Run merged = writer.run(runs.get(0).after(), youngest.last(), IdRange.of(runs), youngest.atMs());
        return common == null ? merged : merged.with(merged.filter(), common);
    }

    /** Numbers of the runs that were merged. */
    public List<Long> inputs() {
        return runs.stream().map(Run::number).toList();
    }

    @Override
    public void close() {
        entries.close();
        writer.close();
    }
}
