package io.suanpan.history.index;

import io.suanpan.history.runs.IdRange;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.BufferUtil;

/** Keys of the rows of one scan, outside the heap. They lie in bins by their top bits; a bin is a list of chunks. The indexer's thread. */
final class NewKeys implements KeySource, AutoCloseable {
    private static final int BIN_BITS = 8;
    private static final int BINS = Section.ALL.size() << BIN_BITS;
    private static final int CHUNK = 128;
    private static final int RECENT = 1 << 8;

    private final IndexShape shape;
    private final long salt;
    private final ByteBuffer memory;
    /** For each bin, the place behind its last entry; 0 = it is empty. */
    private final int[] ends = new int[BINS];
    /** For each chunk, the place behind the one before it in its bin; 0 = there is none. */
    private final int[] earlier;
    /** Some of the last entries of each section. The rows of a family are usually close together. */
    private final long[] recent = new long[Section.ALL.size() * RECENT];
    private final int[] counts = new int[Section.ALL.size()];
    /** For each section: the halves of its least id, and of its greatest. */
    private final long[][] ranges = new long[Section.ALL.size()][4];
    private int chunks;

    NewKeys(final IndexShape shape, final long salt) {
        this.shape = shape;
        this.salt = salt;
        earlier = new int[shape.scanRows() / CHUNK + BINS + 1];
        memory = ByteBuffer.allocateDirect(earlier.length * CHUNK * Long.BYTES).order(ByteOrder.nativeOrder());
    }

    void clear() {
        Arrays.fill(ends, 0);
        Arrays.fill(counts, 0);
        Arrays.fill(recent, -1);
        Arrays.setAll(ranges, section -> Section.ALL.get(section).isOfOrders() ? new long[] {0, 0, -1, -1} // not all rows come
            : new long[] {-1, -1, 0, 0});
        chunks = 0;
    }

    void add(final Section section, final long hi, final long lo, final long ordinal) {
        widen(ranges[section.ordinal()], hi, lo);
        final long key = section.key(salt, hi, lo);
        final long entry = key << ERA_BITS | (shape.eraOf(ordinal) & ERA_MASK);
        final int slot = section.ordinal() * RECENT + ((int) key & (RECENT - 1));
        if (recent[slot] == entry) {
            return;
        }
        recent[slot] = entry;
        final int bin = binOf(section, key);
        if (ends[bin] % CHUNK == 0) {
            earlier[chunks] = ends[bin];
            ends[bin] = CHUNK * chunks++;
        }
        memory.putLong(ends[bin]++ * Long.BYTES, entry);
        counts[section.ordinal()]++;
    }

    @Override
    public long keys(final Section section, final IndexName target) {
        return counts[section.ordinal()];
    }

    @Override
    public IdRange ids(final Section section) {
        final long[] range = ranges[section.ordinal()];
        return new IdRange(range[0], range[1], range[2], range[3], 0);
    }

    @Override
    public void gather(final Section section, final long fromKey, final long endKey, final long after, final KeyEntries entries) {
        for (int bin = binOf(section, fromKey); bin <= binOf(section, endKey - 1); bin++) {
            for (int end = ends[bin]; end > 0; end = earlier[(end - 1) / CHUNK]) {
                for (int at = (end - 1) & -CHUNK; at < end; at++) {
                    final long entry = memory.getLong(at * Long.BYTES);
                    if (entry >>> ERA_BITS >= fromKey && entry >>> ERA_BITS < endKey) {
                        entries.add(entry);
                    }
                }
            }
        }
    }

    @Override
    public void close() {
        BufferUtil.free(memory);
    }

    private static int binOf(final Section section, final long key) {
        return section.ordinal() << BIN_BITS | (int) (key >>> (Section.KEY_BITS - BIN_BITS));
    }

    private static void widen(final long[] range, final long hi, final long lo) {
        if (IdRange.compare(hi, lo, range[0], range[1]) < 0) {
            range[0] = hi;
            range[1] = lo;
        }
        if (IdRange.compare(hi, lo, range[2], range[3]) > 0) {
            range[2] = hi;
            range[3] = lo;
        }
    }
}
