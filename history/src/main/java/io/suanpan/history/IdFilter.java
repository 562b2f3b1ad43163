package io.suanpan.history;

import java.nio.ByteBuffer;
import java.util.stream.Stream;

/**
 * Bloom filter of a run's ids. Each id sets two bits in each of 4 neighbouring words. With 16 bits per id, about two of
 * a thousand unknown ids pass.
 *
 * <p>The filter has a part for each 2^18 ids. Ids are added in order, so that the current part stays in the processor's
 * cache.
 */
final class IdFilter {
    /** Bytes that the filter has for each id. */
    static final int BYTES_PER_ID = 2;

    private static final int PART_IDS = 1 << 18;
    private static final int LINE = 4;
    private static final int IDS_PER_LINE = LINE * Long.BYTES / BYTES_PER_ID;
    /** Words before the bits: the part's first id. */
    private static final int HEADER = 2;
    /** Most bytes of a part. */
    static final int PART_BYTES = (HEADER + (PART_IDS / IDS_PER_LINE + 1) * LINE) * Long.BYTES;

    private final long[][] parts;
    /** First id of each part, together in memory, because every search reads them. */
    private final long[] firstIds;
    private final long ids;
    private long added;

    IdFilter(final long ids) {
        parts = new long[(int) ((ids + PART_IDS - 1) / PART_IDS)][];
        firstIds = new long[HEADER * parts.length];
        this.ids = ids;
    }

    /** Allocates a part when it is needed. All parts of a large filter at once would make the next collection long. */
    private long[] begin(final int part) {
        parts[part] = words(Math.min(PART_IDS, ids - (long) part * PART_IDS));
        return parts[part];
    }

    /** Memory for a number of ids, behind the header. */
    static long[] words(final long ids) {
        return new long[HEADER + ((int) (ids / IDS_PER_LINE) + 1) * LINE];
    }

    int parts() {
        return parts.length;
    }

    void store(final int part, final ByteBuffer buffer) {
        buffer.clear().limit(parts[part].length * Long.BYTES).asLongBuffer().put(parts[part]);
    }

    void load(final int part, final ByteBuffer stored) {
        stored.asLongBuffer().get(begin(part));
        System.arraycopy(parts[part], 0, firstIds, HEADER * part, HEADER);
    }

    long bytes() {
        return Stream.of(parts).mapToLong(part -> part.length).sum() * Long.BYTES;
    }

    /** Adds the next ids in their order, by the first id and the hashes of all. They must belong to one part. */
    void add(final long hi, final long lo, final long[] hashes, final int count) {
        final int part = (int) (added / PART_IDS);
        if (added % PART_IDS + count > PART_IDS) {
            throw new IllegalArgumentException(count + " ids after " + added + " do not fit into one part");
        }
        if (added % PART_IDS == 0) {
            final long[] words = begin(part);
            words[0] = hi;
            words[1] = lo;
            System.arraycopy(words, 0, firstIds, HEADER * part, HEADER);
        }
        for (int i = 0; i < count; i++) {
            add(parts[part], hashes[i]);
        }
        added += count;
    }

    static void add(final long[] words, final long hash) {
        final int line = line(hash, words);
        final long bits = bits(hash);
        for (int i = 0; i < LINE; i++) {
            words[line + i] |= mask(bits >>> (12 * i));
        }
    }

    boolean mayHave(final long hi, final long lo) {
        return mayHave(partOf(hi, lo), hash(hi, lo));
    }

    static boolean mayHave(final long[] words, final long hash) {
        final int line = line(hash, words);
        long bits = bits(hash);
        for (int i = line; i < line + LINE; i++) {
            if ((~words[i] & mask(bits)) != 0) {
                return false;
            }
            bits >>>= 12;
        }
        return true;
    }

    /** The last part whose first id is not after an id. */
    private long[] partOf(final long hi, final long lo) {
        int least = 0;
        int most = parts.length - 1;
        while (least < most) {
            final int middle = (least + most + 1) / 2;
            if (Run.compare(firstIds[HEADER * middle], firstIds[HEADER * middle + 1], hi, lo) <= 0) {
                least = middle;
            } else {
                most = middle - 1;
            }
        }
        return parts[least];
    }

    /** Reads the line of an id, so that it is loaded before it is needed. */
    static long touch(final long[] words, final long hash) {
        return words[line(hash, words)];
    }

    private static int line(final long hash, final long[] words) {
        return HEADER + (int) (((hash >>> 32) * (words.length / LINE)) >>> 32) * LINE;
    }

    /** The two bits of a word that the low 12 bits name; shifts of a long use only the low 6. */
    private static long mask(final long bits) {
        return 1L << bits | 1L << (bits >>> 6);
    }

    /** 12 bits for each word. */
    private static long bits(final long hash) {
        return (hash * 0x9E3779B97F4A7C15L) >>> 16;
    }

    static long hash(final long hi, final long lo) {
        return mixed(lo + mixed(hi + 0x9E3779B97F4A7C15L));
    }

    /** Finaliser of MurmurHash3. */
    private static long mixed(final long value) {
        long h = (value ^ value >>> 33) * 0xFF51AFD7ED558CCDL;
        h = (h ^ h >>> 33) * 0xC4CEB9FE1A85EC53L;
        return h ^ h >>> 33;
    }
}
