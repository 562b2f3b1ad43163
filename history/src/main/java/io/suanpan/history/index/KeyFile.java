package io.suanpan.history.index;

import io.suanpan.history.filters.ReadBuffer;
import io.suanpan.history.runs.IdRange;
import java.io.IOException;
import java.nio.file.Path;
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
    /** Nearly every bucket has fewer words. */
    private static final int USUAL_BUCKET = 48;
    /** More entries than its keys can have in all eras. A damaged count must not exhaust the heap. */
    private static final int LARGEST_BUCKET = 1 << 22;

    /** For each section; null = it is empty. */
    final KeyFilter[] filters = new KeyFilter[Section.ALL.size()];

    private final IndexShape shape;

    KeyFile(final IndexName name, final Path path, final long seed, final IndexShape shape) throws IOException {
        super(name, path, seed);
        this.shape = shape;
        final long[] header = new long[HEADER_WORDS];
        isDamaged = !readPieces(0, HEADER_WORDS, HEADER_WORDS, header, new ReadBuffer()) || (int) header[0] != words();
        for (int section = 0; section < filters.length && !isDamaged; section++) {
            final int at = 1 + section * SECTION_WORDS;
            if (header[at + 2] > 0) {
                filters[section] = new KeyFilter(this, (int) header[at], (int) header[at + 1], header[at + 2],
                    new IdRange(header[at + 3], header[at + 4], header[at + 5], header[at + 6], 0));
            }
        }
    }

    /** Last row up to an ordinal that may have a key, by its bucket; 0 = none; -1 = the bucket is damaged, or cannot be read. */
    long newest(final int bucket, final long key, final long upTo, final ReadBuffer buffer) {
        final int count = readBucket(bucket, buffer);
        if (count < 0) {
            return -1;
        }
        long newest = 0;
        for (int at = count; at > 0; at--) {
            final long entry = buffer.words()[at];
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
        final int first = bucketOf(filter, fromKey, entries.buffer);
        final int last = bucketOf(filter, endKey - 1, entries.buffer);
        final int lastCount = readBucket(last, entries.buffer);
        final int start = entries.size;
        final int end = start + last + 1 + lastCount - first;
        if (lastCount < 0 || !read(first, end - start, entries.reserve(end - start), start, entries.buffer)) {
            throw unreadable();
        }
        final long[] copy = entries.words;
        for (int bucket = start, count; bucket < end; bucket += 1 + count) {
            count = (int) copy[bucket];
            if (count < 0 || count >= end - bucket || !verify(first + bucket - start, copy, bucket, count)) {
                isDamaged = true;
                throw unreadable();
            }
            entries.size = sift(copy, bucket + 1, bucket + 1 + count, entries.size, fromKey, endKey, after);
        }
    }

    @Override
    Stream<Pieces> parts() {
        return Arrays.stream(filters).filter(Objects::nonNull).map(filter -> filter.pieces);
    }

    /** Moves those of some entries to an index that have a key in a range, and a row after an ordinal. Returns their new end. */
    private int sift(
        final long[] entries, final int start, final int end, final int target, final long fromKey, final long endKey, final long after) {
        final long lastEra = shape.eraOf(name.last());
        final long earlierEras = lastEra - (Math.max(after, name.after()) >> shape.eraBits());
        int kept = target;
        for (int at = start; at < end; at++) {
            final long entry = entries[at];
            if (entry >>> ERA_BITS >= fromKey && entry >>> ERA_BITS < endKey && ((lastEra - entry) & ERA_MASK) <= earlierEras) {
                entries[kept++] = entry;
            }
        }
        return kept;
    }

    private IOException unreadable() {
        return new IOException(name.text() + (isDamaged ? " is damaged" : " cannot be read"));
    }

    private int bucketOf(final KeyFilter filter, final long key, final ReadBuffer buffer) throws IOException {
        if (!filter.pieces.read(filter.lineOf(key), buffer)) {
            throw unreadable();
        }
        return KeyFilter.bucketOf(buffer.words());
    }

    /** A bucket is one piece, whose value is the number of its entries. Returns that number; -1 = it is damaged, or cannot be read. */
    private int readBucket(final int bucket, final ReadBuffer buffer) {
        final int usual = Math.min(USUAL_BUCKET, words() - bucket);
        if (!read(bucket, usual, buffer.words(), 0, buffer)) {
            return -1;
        }
        final int count = (int) buffer.words()[0];
        if (count < 0 || count >= Math.min(LARGEST_BUCKET, words() - bucket)) {
            isDamaged = true;
            return -1;
        }
        return (count < usual || read(bucket, 1 + count, buffer.reserve(1 + count), 0, buffer)) && (int) buffer.words()[0] == count
            && verify(bucket, buffer.words(), 0, count) ? count : -1;
    }

    /** Last row of an entry's era. An era that was cut off seems to lie before the file. */
    private long endOf(final long entry) {
        final long last = shape.eraOf(name.last());
        return (last - ((last - entry) & ERA_MASK) + 1) << shape.eraBits();
    }
}
