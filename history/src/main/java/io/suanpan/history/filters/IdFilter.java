package io.suanpan.history.filters;

import java.nio.ByteBuffer;
import java.util.stream.LongStream;

/**
 * Bloom filter of a run's hashes. Each sets two bits in each of 4 neighbouring words. With 16 bits per id, about two of
 * a thousand unknown ids pass.
 *
 * <p>The place of the words rises with the hash. A run adds its hashes in order, so it fills the filter from front to back.
 */
public final class IdFilter implements RunFilter {
    /** Bytes that the filter has for each id. */
    public static final int BYTES_PER_ID = 2;

    /** Words that hold the bits of one hash. */
    static final int LINE = 4;

    private static final int PART_IDS = 1 << 18;
    private static final int IDS_PER_LINE = LINE * Long.BYTES / BYTES_PER_ID;
    /** Most bytes of a part. */
    public static final int PART_BYTES = PART_IDS * BYTES_PER_ID;
    /** Each {@link #mask}. Only the writer uses it often enough to keep it in the processor's cache. */
    private static final long[] MASKS = LongStream.range(0, 1 << 12).map(IdFilter::mask).toArray();

    private final long[][] parts;
    private final int partWords;

    public IdFilter(final long ids) {
        parts = new long[(int) ((ids + PART_IDS - 1) / PART_IDS)][];
        partWords = words((ids + parts.length - 1) / parts.length);
    }

    /** Words for a number of ids. */
    static int words(final long ids) {
        return (int) ((Math.max(1, ids) + IDS_PER_LINE - 1) / IDS_PER_LINE) * LINE;
    }

    /** Allocates a part when it is needed. All parts of a large filter at once would make the next collection long. */
    private long[] part(final int part) {
        if (parts[part] == null) {
            parts[part] = new long[partWords];
        }
        return parts[part];
    }

    public int parts() {
        return parts.length;
    }

    public void store(final int part, final ByteBuffer buffer) {
        buffer.clear().limit(partWords * Long.BYTES).asLongBuffer().put(part(part));
    }

    public void load(final int part, final ByteBuffer stored) {
        stored.asLongBuffer().get(part(part));
    }

    int partWords() {
        return partWords;
    }

    @Override
    public long bytes() {
        return (long) parts.length * partWords * Long.BYTES;
    }

    /** Adds the first hashes of an array. It is quickest if they are in order. */
    public void add(final long[] hashes, final int count) {
        int next = 0;
        while (next < count) {
            next = addToOnePart(hashes, next, count);
        }
    }

    /** Returns the index of the first hash that belongs to another part. */
    private int addToOnePart(final long[] hashes, final int from, final int to) {
        final long part = place(hashes[from], parts.length) >>> Integer.SIZE;
        final long[] words = part((int) part);
        for (int i = from; i < to; i++) {
            final long hash = hashes[i];
            final long place = place(hash, parts.length);
            if (place >>> Integer.SIZE != part) {
                return i;
            }
            add(words, line(place, words.length), hash);
        }
        return to;
    }

    /** Only after all parts were stored or loaded. */
    @Override
    public boolean mayHave(final long hash) {
        final long place = place(hash, parts.length);
        return mayHave(parts[(int) (place >>> Integer.SIZE)], line(place, partWords), hash);
    }

    @Override
    public long touch(final long hash) {
        final long place = place(hash, parts.length);
        return parts[(int) (place >>> Integer.SIZE)][line(place, partWords)];
    }

    /** Part of a hash in the high half; in the low half its place in that part, as a fraction of 2^32. */
    static long place(final long hash, final int parts) {
        return (hash >>> (IdHash.BITS - Integer.SIZE)) * parts;
    }

    /** First word of a place, in a part with a number of words. */
    static int line(final long place, final int words) {
        return (int) ((Integer.toUnsignedLong((int) place) * (words / LINE)) >>> Integer.SIZE) * LINE;
    }

    static void add(final long[] words, final int line, final long hash) {
        final long bits = bits(hash);
        words[line] |= storedMask(bits);
        words[line + 3] |= storedMask(bits >>> 36);
        words[line + 2] |= storedMask(bits >>> 24);
        words[line + 1] |= storedMask(bits >>> 12);
    }

    private static long storedMask(final long bits) {
        return MASKS[(int) bits & (MASKS.length - 1)];
    }

    /** Has no branch, because a processor cannot predict which word lacks a bit. */
    static boolean mayHave(final long[] words, final int line, final long hash) {
        final long bits = bits(hash);
        return (both(words[line], bits) & both(words[line + 3], bits >>> 36) & both(words[line + 2], bits >>> 24)
            & both(words[line + 1], bits >>> 12) & 1) != 0;
    }

    /** The lowest bit says whether a word has both bits of a {@link #mask}. */
    private static long both(final long word, final long bits) {
        return word >>> bits & word >>> (bits >>> 6);
    }

    /** The two bits of a word that the low 12 bits name; shifts of a long use only the low 6. */
    private static long mask(final long bits) {
        return 1L << bits | 1L << (bits >>> 6);
    }

    /** 12 bits for each word. */
    private static long bits(final long hash) {
        return (hash * 0x9E3779B97F4A7C15L) >>> 16;
    }
}
