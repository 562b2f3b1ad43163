package io.suanpan.history.runs;

import io.suanpan.history.blocks.Block;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.filters.CommonFilter;
import io.suanpan.history.filters.FileFilter;
import io.suanpan.history.filters.IdFilter;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.filters.RunFilter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Index of the rows with ordinals above {@code after}, up to {@code last}. Its {@link Entries} are sorted by their hash; of those
 * with the same hash, the newest comes first. Entries above {@code last} belong to rows that no longer count. {@code number} names
 * the blocks.
 *
 * @param entries number of entries in the blocks, including those that no longer count. A run with families can have fewer
 * @param atMs    time at which the newest row was written, or made if that is later; milliseconds since 1970
 * @param filter  filter of the ids; null = it has none, so a search reads the run
 * @param common  filter of the ids of this run and others; null = they are in none
 */
public record Run(
    long number, long after, long last, long entries, RunKeys keys, IdRange ids, long atMs, RunFilter filter, CommonFilter common) {
    /** Words of a stored run. */
    static final int WORDS = 5 + IdRange.WORDS;
    /** The stored number of entries has the kind of keys above it. */
    private static final int KEYS_SHIFT = 60;

    public long rows() {
        return last - after;
    }

    /** False if the run certainly does not have an id. Reads only its filter. */
    public boolean mayHave(final long hi, final long lo, final IdHash hash) {
        return ids.has(hi, lo) && (passes(hash.of(hi, lo)) || (IdHash.isDerived(hi) && mayHaveFamily(hi, hash.ofPayment(hi, lo))));
    }

    /** The same for the entries under the id's own hash. */
    public boolean mayHaveAlone(final long hi, final long lo, final IdHash hash) {
        return ids.has(hi, lo) && passes(hash.of(hi, lo));
    }

    /** The same for all entries of the family of a derived id. */
    public boolean mayHaveFamily(final long hi, final long ofPayment) {
        return keys != RunKeys.OWN && ids.hasTopOf(hi) && passes(ofPayment);
    }

    /** False if the run certainly has no entry with a hash. Reads only its filter. */
    public boolean passes(final long hash) {
        return filter == null || filter.mayHave(keys.filtered(hash));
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

    /** Entries with a hash from one to another, in the order of the run. Some may no longer count. Reads the disk. */
    List<Entries.Entry> read(final BlockFiles files, final long leastHash, final long mostHash) {
        final List<Entries.Entry> found = new ArrayList<>();
        Block block = files.ceiling(number, leastHash, 0);
        while (block != null && Entries.addRange(block.bytes(), leastHash, mostHash, found) && block.ordinal() != RunWriter.LAST_BLOCK) {
            block = files.ceiling(number, found.get(found.size() - 1).hash(), block.ordinal() + 1); // the key of its last entry
        }
        if (block == null) {
            throw missing(files);
        }
        return found;
    }

    private RuntimeException missing(final BlockFiles files) {
        return files.unreadable("the ids of the records " + (after + 1) + " to " + last + " are missing", null);
    }

    public Run with(final RunFilter own, final CommonFilter shared) {
        return new Run(number, after, last, entries, keys, ids, atMs, own, shared);
    }

    /** Memory of the filters, without the common ones that were counted before. */
    long filterBytes(final Set<CommonFilter> counted) {
        return (filter == null ? 0 : filter.bytes()) + (common != null && counted.add(common) ? common.bytes() : 0);
    }

    public Run cutAfter(final long ordinal) {
        return new Run(number, after, Math.min(last, ordinal), entries, keys, ids, atMs, filter, common);
    }

    void store(final LongBuffer buffer) {
        ids.store(buffer.put(number).put(after).put(last).put((long) keys.ordinal() << KEYS_SHIFT | entries));
        buffer.put(atMs);
    }

    static Run load(final LongBuffer stored) {
        final long number = stored.get();
        final long after = stored.get();
        final long last = stored.get();
        final long entries = stored.get();
        return new Run(number, after, last, entries & ((1L << KEYS_SHIFT) - 1), RunKeys.values()[(int) (entries >>> KEYS_SHIFT)],
            IdRange.load(stored), stored.get(), null, null);
    }
}
