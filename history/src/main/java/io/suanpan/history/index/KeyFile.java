package io.suanpan.history.index;

import io.suanpan.history.runs.IdRange;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Keys of a range of rows, within a range of keys. The file has a header, the {@link KeyFilter} of each section, and then the buckets of
 * their lines. Any thread.
 */
final class KeyFile extends IndexFile implements KeySource {
    /** Words of a section in the header: its first line, its lines, its keys, and its least and greatest id. */
    static final int SECTION_WORDS = 7;
    /** The header is one piece, whose value is the number of the file's words. */
    static final int HEADER_WORDS = 64;

    /** For each section; null = it is empty. */
    final KeyFilter[] filters = new KeyFilter[Section.ALL.size()];

    private final IndexShape shape;

    KeyFile(final IndexName name, final MappedByteBuffer bytes, final long seed, final IndexShape shape) {
        super(name, bytes, seed);
        this.shape = shape;
        isDamaged = !verify(0, HEADER_WORDS - 1) || (int) word(0) != words();
        for (int section = 0; section < filters.length && !isDamaged; section++) {
            final int at = 1 + section * SECTION_WORDS;
            if (word(at + 2) > 0) {
                filters[section] = new KeyFilter(this, (int) word(at), (int) word(at + 1), word(at + 2),
                    new IdRange(word(at + 3), word(at + 4), word(at + 5), word(at + 6), 0));
            }
        }
    }

    /** Last row up to an ordinal that may have a key, by the bucket of its line; 0 = none. Reads the disk. */
    long newest(final int line, final long key, final long upTo) {
        final int bucket = bucketOf(line);
        if (bucket < 0) {
            return upTo;
        }
        long newest = 0;
        for (int at = bucket + (int) word(bucket); at > bucket; at--) {
            final long entry = word(at);
            if (entry >>> ERA_BITS == key && endOf(entry) - shape.eraRows() < upTo) {
                newest = Math.max(newest, endOf(entry));
            }
        }
        return newest > name.after() ? Math.min(newest, upTo) : 0;
    }

    @Override
    public long keys(final Section section, final IndexName target) {
        final KeyFilter filter = filters[section.ordinal()];
        final double live = Math.min(1, (double) (name.last() - target.after()) / (name.last() - name.after()));
        return filter == null ? 0 : 1 + ((long) (filter.keys * live) >> (target.bits() - name.bits()));
    }

    @Override
    public IdRange ids(final Section section) {
        return filters[section.ordinal()].ids;
    }

    /** The buckets of neighbouring lines follow each other. So it copies them at once, and checks and sifts them in the copy. */
    @Override
    public void gather(final Section section, final long fromKey, final long endKey, final long after, final KeyEntries entries)
        throws IOException {
        final KeyFilter filter = filters[section.ordinal()];
        final int first = bucketOf(filter.lineOf(fromKey));
        final int last = bucketOf(filter.lineOf(endKey - 1));
        if (first < 0 || last < 0) {
            throw damage();
        }
        final int start = entries.size;
        final int end = start + last + 1 + (int) word(last) - first;
        final long[] copy = entries.reserve(end - start);
        bytes.asLongBuffer().get(first, copy, start, end - start);
        for (int bucket = start, count; bucket < end; bucket += 1 + count) {
            count = (int) copy[bucket];
            if (count < 0 || count >= end - bucket || copy[bucket] != sealOf(copy, bucket, count, seed + first + bucket - start, count)) {
                throw damage();
            }
            System.arraycopy(copy, bucket + 1, copy, entries.size, count);
            entries.size += count;
        }
        entries.size = sift(copy, start, entries.size, fromKey, endKey, Math.max(after, name.after()));
    }

    Stream<KeyFilter> filters() {
        return Arrays.stream(filters).filter(Objects::nonNull);
    }

    /** Keeps those of some entries that have a key in a range, and a row after an ordinal. Returns their new end. */
    private int sift(final long[] entries, final int start, final int end, final long fromKey, final long endKey, final long after) {
        int kept = start;
        for (int at = start; at < end; at++) {
            final long entry = entries[at];
            if (entry >>> ERA_BITS >= fromKey && entry >>> ERA_BITS < endKey && endOf(entry) > after) {
                entries[kept++] = entry;
            }
        }
        return kept;
    }

    private IOException damage() {
        isDamaged = true;
        return new IOException(name.text() + " is damaged");
    }

    /** A bucket is one piece, whose value is the number of its entries. Returns its place; -1 = it or its line is damaged. */
    private int bucketOf(final int line) {
        final int bucket = (int) word(line);
        return verify(line, KeyFilter.LINE - 1) && verify(bucket, (int) word(bucket)) ? bucket : -1;
    }

    /** Last row of an entry's era. An era that was cut off seems to lie before the file. */
    private long endOf(final long entry) {
        final long last = shape.eraOf(name.last());
        return (last - ((last - entry) & ERA_MASK) + 1) << shape.eraBits();
    }
}
