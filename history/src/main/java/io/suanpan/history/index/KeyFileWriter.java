package io.suanpan.history.index;

import io.suanpan.history.filters.ReadBuffer;
import io.suanpan.history.runs.IdRange;
import java.io.IOException;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Writer of a {@link KeyFile} from new keys or from other files. It takes a small range of keys at a time, and distributes their entries
 * to buckets. A bucket has no order, so no entries are compared. The indexer's thread.
 */
final class KeyFileWriter {
    private static final int LINE = KeyFilter.LINE;
    /** Lines whose entries fit into the processor's cache. */
    private static final int STEP_LINES = 1 << 10;

    private final KeyEntries entries;
    private final long[] filter = new long[STEP_LINES * LINE];
    /** For each line of a step: the number of its entries; later the place of its last entry so far. */
    private final int[] ends = new int[STEP_LINES];
    private long[] buckets = new long[0];

    private IndexOutput output;
    private int lines;
    /** Places in the file. */
    private int nextLine;
    private int nextBucket;

    KeyFileWriter(final ReadBuffer buffer) {
        entries = new KeyEntries(buffer);
    }

    void write(final IndexOutput target, final List<? extends KeySource> sources) throws IOException {
        final int[] sizes = Section.ALL.stream().mapToLong(section -> sources.stream().mapToLong(s -> s.keys(section, target.name)).sum())
            .mapToInt(keys -> (int) ((keys + KeyFilter.KEYS_A_LINE - 1) / KeyFilter.KEYS_A_LINE)).toArray();
        final long[] header = new long[KeyFile.HEADER_WORDS];
        output = target;
        nextLine = header.length;
        nextBucket = nextLine + LINE * Arrays.stream(sizes).sum();
        for (final Section section : Section.ALL) {
            lines = sizes[section.ordinal()];
            if (lines > 0) {
                final List<? extends KeySource> used = sources.stream().filter(source -> source.keys(section, target.name) > 0).toList();
                final IdRange ids = used.stream().map(source -> source.ids(section)).reduce(IdRange::and).orElseThrow();
                final LongBuffer words = LongBuffer.wrap(header).position(1 + section.ordinal() * KeyFile.SECTION_WORDS);
                words.put(nextLine).put(lines);
                words.put(writeSection(section, used)).put(ids.minHi()).put(ids.minLo()).put(ids.maxHi()).put(ids.maxLo());
            }
        }
        IndexFile.seal(header, 0, header.length - 1, output.seed, nextBucket);
        output.write(0, header, header.length);
    }

    /** Returns about the number of different keys. */
    private long writeSection(final Section section, final List<? extends KeySource> sources) throws IOException {
        long keys = 0;
        for (int first = 0; first < lines; first += STEP_LINES) {
            final int count = Math.min(STEP_LINES, lines - first);
            entries.size = 0;
            for (final KeySource source : sources) {
                source.gather(section, firstKeyOf(first), firstKeyOf(first + count), output.name.after(), entries);
            }
            distribute(first, count);
            keys += fillLines(count);
            output.write(nextLine, filter, count * LINE);
            output.write(nextBucket, buckets, count + entries.size);
            nextLine += count * LINE;
            nextBucket += count + entries.size;
        }
        return keys;
    }

    /** Least key of a line or of a later one. */
    private long firstKeyOf(final int line) {
        long low = output.name.firstKey();
        long high = output.name.endKey();
        while (low < high) {
            final long middle = (low + high) >>> 1;
            if (KeyFilter.number(middle, output.name.bits(), lines) < line) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private void distribute(final int first, final int count) {
        final int bits = output.name.bits();
        final int size = entries.size;
        if (buckets.length < count + size) {
            buckets = new long[2 * (count + size)];
        }
        Arrays.fill(ends, 0, count, 0);
        for (int i = 0; i < size; i++) {
            ends[KeyFilter.number(entries.words[i] >>> KeySource.ERA_BITS, bits, lines) - first]++;
        }
        for (int line = 0, bucket = 0; line < count; line++) {
            final int length = 1 + ends[line];
            ends[line] = bucket;
            bucket += length;
        }
        for (int i = 0; i < size; i++) {
            final long entry = entries.words[i];
            buckets[++ends[KeyFilter.number(entry >>> KeySource.ERA_BITS, bits, lines) - first]] = entry;
        }
    }

    private int fillLines(final int count) {
        int keys = 0;
        for (int line = 0, bucket = 0; line < count; bucket = ends[line++] + 1) {
            keys += KeyFilter.fill(filter, line * LINE, buckets, bucket + 1, ends[line] + 1);
            IndexFile.seal(buckets, bucket, ends[line] - bucket, output.seed + nextBucket + bucket, ends[line] - bucket);
            IndexFile.seal(filter, line * LINE, LINE - 1, output.seed + nextLine + (long) line * LINE, nextBucket + bucket);
        }
        return keys;
    }
}
