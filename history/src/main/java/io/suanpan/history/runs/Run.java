package io.suanpan.history.runs;

import io.suanpan.history.blocks.Block;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.filters.CommonFilter;
import io.suanpan.history.filters.FileFilter;
import io.suanpan.history.filters.IdFilter;
import io.suanpan.history.filters.RunFilter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.Set;

/**
 * Index of the rows with ordinals above {@code after}, up to {@code last}. Its {@link Entries} are sorted by their hash; of those
 * with the same hash, the newest comes first. Entries above {@code last} belong to rows that no longer count. {@code number} names
 * the blocks.
 *
 * @param entries number of entries in the blocks, including those that no longer count
 * @param atMs    time at which the newest row was written, or made if that is later; milliseconds since 1970
 * @param filter  filter of the ids; null = it has none, so a search reads the run
 * @param common  filter of the ids of this run and others; null = they are in none
 */
public record Run(long number, long after, long last, long entries, IdRange ids, long atMs, RunFilter filter, CommonFilter common) {
    /** Words of a stored run. */
    static final int WORDS = 5 + IdRange.WORDS;

    public long rows() {
        return last - after;
    }

    /** False if the run certainly does not have an id. Reads only its filter. */
    public boolean mayHave(final long hi, final long lo, final long hash) {
        return ids.has(hi, lo) && (filter == null || filter.mayHave(hash));
    }

    /** Reads the filter. */
    public IdFilter readFilter(final BlockFiles files) {
        final IdFilter read = new IdFilter(entries);
        for (int part = 0; part < read.parts(); part++) {
            read.load(part, filterPart(files, part));
        }
        return read;
    }

    /** Copies the filter into a temporary file. */
    public FileFilter copyFilter(final BlockFiles files) throws IOException {
        return FileFilter.create(files.temporary(), entries, part -> filterPart(files, part));
    }

    private ByteBuffer filterPart(final BlockFiles files, final int part) {
        final Block stored = files.ceiling(number + 1, 0, part);
        if (stored == null || stored.ordinal() != part) {
            throw missing(files);
        }
        return stored.bytes();
    }

    /** Largest ordinal of a hash, up to a limit; 0 = none. Reads the disk. */
    public long newest(final BlockFiles files, final long hash, final long most) {
        final Block found = files.ceiling(number, hash, ~most);
        if (found == null) {
            throw missing(files);
        }
        return Entries.newest(found.bytes(), hash, most);
    }

    private RuntimeException missing(final BlockFiles files) {
        return files.unreadable("the ids of the records " + (after + 1) + " to " + last + " are missing", null);
    }

    public Run with(final RunFilter own, final CommonFilter shared) {
        return new Run(number, after, last, entries, ids, atMs, own, shared);
    }

    /** Memory of the filters, without the common ones that were counted before. */
    long filterBytes(final Set<CommonFilter> counted) {
        return (filter == null ? 0 : filter.bytes()) + (common != null && counted.add(common) ? common.bytes() : 0);
    }

    public Run cutAfter(final long ordinal) {
        return new Run(number, after, Math.min(last, ordinal), entries, ids, atMs, filter, common);
    }

    void store(final LongBuffer buffer) {
        ids.store(buffer.put(number).put(after).put(last).put(entries));
        buffer.put(atMs);
    }

    static Run load(final LongBuffer stored) {
        return new Run(stored.get(), stored.get(), stored.get(), stored.get(), IdRange.load(stored), stored.get(), null, null);
    }
}
