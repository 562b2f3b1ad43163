package io.suanpan.history.runs;

import io.suanpan.history.blocks.ColumnReader;
import io.suanpan.history.blocks.Columns;
import io.suanpan.history.filters.IdHash;
import java.nio.ByteBuffer;
import java.util.List;

/** Some entries of a {@link Run}, unpacked. An entry is the hash of a row's id, and the row's ordinal. */
public final class Entries {
    /** Entries of a full block. */
    public static final int MOST = 1024;
    /** Words of an entry. */
    static final int WORDS = 2;

    /** Bits of a hash that have a column of their own. The other 32 rise evenly in a block, so they pack well. */
    private static final int LOW_BITS = IdHash.BITS - Integer.SIZE;

    // The columns of a block, in their order.
    private final int[] hashLows;
    private final int[] hashHighs;
    private final int[] ordinalLows;
    private final int[] ordinalHighs;
    private int size;

    record Entry(long hash, long ordinal) {}

    public Entries(final int most) {
        hashLows = new int[most];
        hashHighs = new int[most];
        ordinalLows = new int[most];
        ordinalHighs = new int[most];
    }

    public int size() {
        return size;
    }

    public long hash(final int place) {
        return Integer.toUnsignedLong(hashHighs[place]) << LOW_BITS | hashLows[place];
    }

    public long ordinal(final int place) {
        return (long) ordinalHighs[place] << Integer.SIZE | Integer.toUnsignedLong(ordinalLows[place]);
    }

    /** Sets an entry. It counts as soon as the {@link #size(int) size} covers it. */
    void set(final int place, final long hash, final long ordinal) {
        hashLows[place] = (int) hash & ((1 << LOW_BITS) - 1);
        hashHighs[place] = (int) (hash >>> LOW_BITS);
        ordinalLows[place] = (int) ordinal;
        ordinalHighs[place] = (int) (ordinal >>> Integer.SIZE);
    }

    void size(final int value) {
        size = value;
    }

    ByteBuffer pack(final Columns columns) {
        return columns.begin(size).add(hashLows).add(hashHighs).add(ordinalLows).add(ordinalHighs).finish();
    }

    /** Unpacks as many entries of a block as fit, beginning at {@code first}. */
    public Entries unpack(final ByteBuffer block, final int first) {
        size = Math.min(hashLows.length, Columns.rows(block) - first);
        final ColumnReader columns = new ColumnReader(block, 0);
        columns.next().read(first, size, hashLows);
        columns.next().read(first, size, hashHighs);
        columns.next().read(first, size, ordinalLows);
        columns.next().read(first, size, ordinalHighs);
        return this;
    }

    /**
     * Adds the entries of a block with a hash from one to another. Returns true if its last entry is among them. A binary search, which
     * unpacks only what it compares.
     */
    static boolean addRange(final ByteBuffer block, final long leastHash, final long mostHash, final List<Entry> found) {
        final Entries one = new Entries(1);
        int low = 0;
        int high = Columns.rows(block);
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (one.unpack(block, middle).hash(0) < leastHash) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        for (; high < Columns.rows(block) && one.unpack(block, high).hash(0) <= mostHash; high++) {
            found.add(new Entry(one.hash(0), one.ordinal(0)));
        }
        return high > low && high == Columns.rows(block);
    }
}
