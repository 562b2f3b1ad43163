package io.suanpan.history;

import java.nio.ByteBuffer;
import org.rocksdb.RocksDBException;

/** Writes entries, which come in order, as one run with its filter. Writer thread. */
final class RunWriter implements AutoCloseable {
    /** Bytes of the largest block. */
    static final int BLOCK_BYTES = Math.max(IdFilter.PART_BYTES, Columns.mostBytes(Run.BLOCK, Run.ENTRY));

    /** Number of entries that go through each step together, so that the processor waits less often for memory. */
    private static final int BATCH = 16 * Run.BLOCK;

    private final BlockWriter file;
    private final long number;
    private final IdFilter filter;
    private final CommonFilter common;
    private final long[] words = new long[BATCH * Run.ENTRY];
    private final long[] hashes = new long[BATCH];
    private final ByteBuffer block;
    private final Columns columns;
    private int used;
    private final long entries;
    private long written;
    private long middle;
    private long minHi;
    private long minLo;
    private long maxHi;
    private long maxLo;

    /**
     * Begins a run.
     *
     * @param common filter to which the ids are added; null = none
     * @param block  memory of {@link #BLOCK_BYTES}, used only during a call
     */
    RunWriter(final BlockWriter file, final long number, final long entries, final CommonFilter common, final ByteBuffer block) {
        this.block = block;
        this.columns = new Columns(block, Run.ENTRY);
        this.file = file;
        this.number = number;
        this.entries = entries;
        this.filter = new IdFilter(entries);
        this.common = common;
    }

    void add(final long hi, final long lo, final long ordinal) throws RocksDBException {
        if (used == words.length) {
            writeBatch();
        }
        words[used] = hi;
        words[used + 1] = lo;
        words[used + 2] = ~ordinal;
        used += Run.ENTRY;
    }

    private void writeBatch() throws RocksDBException {
        if (written == 0) {
            minHi = words[0];
            minLo = words[1];
        }
        if (written <= entries / 2) {
            middle = words[0];
        }
        for (int i = 0; i < used / Run.ENTRY; i++) {
            hashes[i] = IdFilter.hash(words[i * Run.ENTRY], words[i * Run.ENTRY + 1]);
        }
        filter.add(words[0], words[1], hashes, used / Run.ENTRY);
        if (common != null) {
            common.add(hashes, used / Run.ENTRY);
        }
        for (int i = 0; i < used; i += Run.BLOCK * Run.ENTRY) {
            final int count = Math.min(Run.BLOCK, (used - i) / Run.ENTRY);
            final ByteBuffer packed = columns.begin(count).add(words, i, Run.ENTRY).finish();
            written += count;
            if (written == entries) {
                // the last block has the largest key, so that a search always finds a block of this run
                file.put(number, -1, -1, -1, packed);
            } else {
                final int last = i + (count - 1) * Run.ENTRY;
                file.put(number, words[last], words[last + 1], words[last + 2], packed);
            }
        }
        maxHi = words[used - Run.ENTRY];
        maxLo = words[used - Run.ENTRY + 1];
        used = 0;
    }

    /** Finishes the file. Returns its path. */
    String finish() throws RocksDBException {
        writeBatch();
        if (written != entries) {
            throw new IllegalStateException(written + " ids came instead of " + entries);
        }
        for (int part = 0; part < filter.parts(); part++) {
            filter.store(part, block);
            file.put(number + 1, 0, 0, part, block);
        }
        return file.finish();
    }

    Run run(final long after, final long last, final long atMs) {
        return new Run(number, after, last, entries, minHi, minLo, maxHi, maxLo, middle, atMs, filter, common);
    }

    /** Reads the filter of a run. */
    static IdFilter filterOf(final Run run, final BlockFiles files) {
        final IdFilter filter = new IdFilter(run.entries());
        for (int part = 0; part < filter.parts(); part++) {
            final Block stored = files.ceiling(run.number() + 1, 0, 0, part);
            if (stored == null || stored.ordinal() != part) {
                throw files.unreadable("the ids of the records " + (run.after() + 1) + " to " + run.last() + " are missing", null);
            }
            filter.load(part, stored.bytes());
        }
        return filter;
    }

    @Override
    public void close() {
        file.close();
    }
}
