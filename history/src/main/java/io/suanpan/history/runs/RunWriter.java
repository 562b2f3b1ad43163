package io.suanpan.history.runs;

import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.blocks.BlockWriter;
import io.suanpan.history.blocks.Columns;
import io.suanpan.history.filters.IdFilter;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.rocksdb.RocksDBException;

/** Writes entries, which come in order, as one run with its filter. Writer thread. */
public final class RunWriter implements AutoCloseable {
    /** Bytes of the largest block. */
    public static final int BLOCK_BYTES = Math.max(IdFilter.PART_BYTES, Columns.mostBytes(Entries.MOST, Entries.WORDS));

    /** Ordinal in the key of the last block of entries. */
    static final long LAST_BLOCK = -1;
    /** The filter of the largest run has 256 parts. New rows must not wait for all of them. */
    private static final int PARTS_A_STEP = 16;

    private final BlockWriter file;
    private final long number;
    private final RunKeys keys;
    /** Null = the run has none. */
    private final IdFilter filter;
    private final Entries open = new Entries(Entries.MOST);
    private final long[] hashes = new long[Entries.MOST];
    private final ByteBuffer block;
    private final Columns columns;
    private final long entries;
    private long written;
    private boolean hasEnded;
    private int writtenParts;

    /**
     * Begins a run.
     *
     * @param entries number of entries, for which the filter is made; there can be fewer
     * @param keys    of a run of rows; null = it is one of references, and has no filter
     * @param block   memory of {@link #BLOCK_BYTES}, used only during a call
     */
    public RunWriter(final BlockFiles files, final long number, final long entries, final RunKeys keys, final ByteBuffer block)
        throws RocksDBException {
        this.keys = Objects.requireNonNullElse(keys, RunKeys.OWN);
        this.block = block;
        this.columns = new Columns(block, Entries.MOST, Entries.WORDS);
        this.number = number;
        this.entries = entries;
        this.filter = keys != null ? new IdFilter(entries) : null;
        this.file = files.create(number);
    }

    /** Entries of the open block, to which the caller must add at least one. Writes the block first if it is full. */
    Entries room() throws RocksDBException {
        if (open.size() == Entries.MOST) {
            writeBlock(open.hash(Entries.MOST - 1), open.ordinal(Entries.MOST - 1));
        }
        return open;
    }

    /** Writes a block under the key of its last entry. The ordinal is inverted, so that the newest comes first. */
    private void writeBlock(final long hash, final long ordinal) throws RocksDBException {
        if (filter != null) {
            addToFilters();
        }
        file.put(number, hash, ~ordinal, open.pack(columns));
        written += open.size();
        open.size(0);
    }

    private void addToFilters() {
        for (int i = 0; i < open.size(); i++) {
            hashes[i] = keys.filtered(open.hash(i));
        }
        filter.add(hashes, open.size());
    }

    /** Writes some parts of the filter, after the last entry. Returns whether there are more. */
    boolean writeSomeOfFilter() throws RocksDBException {
        endEntries();
        writeFilter(writtenParts, writtenParts + PARTS_A_STEP);
        writtenParts += PARTS_A_STEP;
        return filter != null && writtenParts < filter.parts();
    }

    /** Finishes the file. Returns its path. */
    public String finish() throws RocksDBException {
        endEntries();
        writeFilter(writtenParts, Integer.MAX_VALUE);
        return file.finish();
    }

    private void endEntries() throws RocksDBException {
        if (!hasEnded) {
            hasEnded = true;
            writeBlock(-1, ~LAST_BLOCK); // the largest key, so that a search always finds a block of this run
        }
        if (written > entries) {
            throw new IllegalStateException(written + " ids came instead of " + entries);
        }
    }

    private void writeFilter(final int first, final int end) throws RocksDBException {
        for (int part = first; filter != null && part < Math.min(end, filter.parts()); part++) {
            filter.store(part, block);
            file.put(number + 1, 0, part, block);
        }
    }

    /** Describes the finished run. One with a filter must have an entry for each row, unless it has families. */
    public Run run(final long after, final long last, final IdRange ids, final long atMs) {
        if (filter != null && keys == RunKeys.OWN && written != last - after) {
            throw new IllegalStateException(written + " ids came for " + (last - after) + " rows");
        }
        return new Run(number, after, last, filter == null ? written : entries, keys, ids, atMs, filter, null);
    }

    @Override
    public void close() {
        file.close();
    }
}
