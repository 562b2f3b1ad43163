package io.suanpan.history;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Merge of neighbouring runs into one, in small steps between two segments. A lookup then has fewer runs to search.
 * Writer thread.
 */
final class RunMerge implements AutoCloseable {
    /** Growth from one size of runs to the next. */
    private static final int GROWTH = 16;
    private static final long SMALLEST = 1 << 6;
    private static final long LARGEST = 1 << 26;

    private final List<Run> runs;
    private final List<Source> sources = new ArrayList<>();
    /** Heap of the sources that have more entries: the one with the next entry is at 0, those after i at 2i + 1 and 2i + 2. */
    private final Source[] heap;
    private int size;
    /** Filter that has the ids of all these runs; null = none. */
    private final CommonFilter common;
    private final RunWriter writer;
    private boolean begun;

    private RunMerge(
        final List<Run> runs, final BlockFiles files, final long number, final CommonFilters filters, final ByteBuffer block)
        throws RocksDBException {
        this.runs = runs;
        final CommonFilter first = runs.get(0).common();
        this.common = runs.stream().allMatch(run -> run.common() == first) ? first : null;
        final long entries = runs.stream().mapToLong(Run::rows).sum();
        this.writer = new RunWriter(files.create(), number, entries, common == null ? filters.reserve(runs, entries) : null, block);
        for (final Run run : runs) {
            sources.add(new Source(run, files));
        }
        this.heap = new Source[runs.size()];
    }

    /**
     * Starts a merge if neighbours together reach the next size. Full segments whose ids contain their time wait for
     * the largest size, and are merged only once, because a lookup finds such ids in few runs anyway.
     *
     * @param segmentRows rows of a full segment
     * @param filters     filters that the merged run may join
     * @param block       memory of a block, as in {@link RunWriter}
     * @return null = there is nothing to merge
     */
    static RunMerge begin(
        final List<Run> runs, final int segmentRows, final BlockFiles files, final long number, final CommonFilters filters,
        final ByteBuffer block) throws RocksDBException {
        final long largest = filters.haveRoomFor(LARGEST) ? LARGEST : LARGEST / GROWTH; // a merge builds its filter in memory
        for (long size = SMALLEST; size <= largest; size *= GROWTH) {
            long rows = 0;
            final boolean waits = size > segmentRows && size < largest;
            boolean ordered = waits;
            for (int from = runs.size(), to = from; from > 0;) {
                final Run run = runs.get(--from);
                if (run.rows() >= size) {
                    to = from;
                    rows = 0;
                    ordered = waits;
                    continue;
                }
                rows += run.rows();
                ordered &= from + 1 == to || Long.compareUnsigned(run.middle(), runs.get(from + 1).middle()) < 0;
                if (rows >= size && !ordered) {
                    return new RunMerge(runs.subList(from, to), files, number, filters, block);
                }
            }
        }
        return null;
    }

    /** Merges about this number of entries. Returns whether there are more. */
    boolean step(final long entries) throws RocksDBException {
        if (!begun) {
            begun = true;
            sources.stream().filter(Source::advance).forEach(source -> heap[size++] = source);
            for (int i = size / 2 - 1; i >= 0; i--) {
                sink(i);
            }
        }
        for (long left = entries; left > 0 && size > 0; left--) {
            final Source next = heap[0];
            writer.add(next.hi, next.lo, next.ordinal);
            if (!next.advance()) {
                next.blocks.close(); // it holds the block after the last one, which is a large part of a filter
                heap[0] = heap[--size];
            }
            sink(0);
        }
        return size > 0;
    }

    /** Moves a source down the heap to its place. */
    private void sink(final int from) {
        final Source source = heap[from];
        int at = from;
        for (int next = 2 * at + 1; next < size; next = 2 * at + 1) {
            if (next + 1 < size && heap[next + 1].isBefore(heap[next])) {
                next++;
            }
            if (source.isBefore(heap[next])) {
                break;
            }
            heap[at] = heap[next];
            at = next;
        }
        heap[at] = source;
    }

    /** Finishes the file. Returns its path. */
    String finish() throws RocksDBException {
        return writer.finish();
    }

    Run merged() {
        final Run youngest = runs.get(runs.size() - 1);
        final Run merged = writer.run(runs.get(0).after(), youngest.last(), youngest.atMs());
        return common == null ? merged : merged.with(merged.filter(), common);
    }

    /** Numbers of the runs that were merged. */
    List<Long> inputs() {
        return runs.stream().map(Run::number).toList();
    }

    @Override
    public void close() {
        sources.forEach(source -> source.blocks.close());
        writer.close();
    }

    /** Reads the entries of a run that still count. */
    private static final class Source {
        private final Run run;
        private final BlockFiles files;
        private final RocksIterator blocks;
        private final long[] words = new long[Run.BLOCK * Run.ENTRY];
        private int at;
        private int end;
        private long hi;
        private long lo;
        private long ordinal;

        Source(final Run run, final BlockFiles files) {
            this.run = run;
            this.files = files;
            this.blocks = files.blocksOf(run.number());
        }

        boolean advance() {
            do {
                if (at == end && !read()) {
                    return false;
                }
                hi = words[at];
                lo = words[at + 1];
                ordinal = ~words[at + 2];
                at += Run.ENTRY;
            } while (ordinal > run.last());
            return true;
        }

        private boolean read() {
            final Block block = files.block(blocks, run.number());
            if (block == null) {
                return false;
            }
            final int entries = Columns.rows(block.bytes());
            Columns.unpack(block.bytes(), 0, entries, Run.ENTRY, words);
            at = 0;
            end = entries * Run.ENTRY;
            blocks.next();
            return true;
        }

        boolean isBefore(final Source other) {
            final int ids = Run.compare(hi, lo, other.hi, other.lo);
            return ids < 0 || (ids == 0 && ordinal > other.ordinal);
        }
    }
}
