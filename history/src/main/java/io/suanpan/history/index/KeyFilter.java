package io.suanpan.history.index;

import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.history.runs.IdRange;

/**
 * Bloom filter of one section of a {@link KeyFile}. A key sets one bit in each of seven words of one cache line. The eighth word seals the
 * line, and leads to the bucket with its entries. About one of 1,500 unknown keys passes. Any thread.
 */
final class KeyFilter {
    /** Words of a line. */
    static final int LINE = 8;
    static final int KEYS_A_LINE = 24;

    final long keys;
    final IdRange ids;
    final Pieces pieces;
    private final int first;
    private final int lines;
    private final int partBits;

    KeyFilter(final IndexFile file, final int first, final int lines, final long keys, final IdRange ids) {
        this.first = first;
        this.lines = lines;
        this.keys = keys;
        this.ids = ids;
        this.partBits = file.name.bits();
        pieces = new Pieces(file, first, lines, LINE);
    }

    /** Number of a key's line, which rises with the key. */
    static int number(final long key, final int partBits, final int lines) {
        final long fraction = (key << (Long.SIZE - Section.KEY_BITS + partBits)) >>> Integer.SIZE;
        return (int) ((fraction * lines) >>> Integer.SIZE);
    }

    /**
     * Writes the line of the entries between two indexes. Returns about the number of their different keys. Its words are variables,
     * which a processor keeps in its registers.
     */
    static int fill(final long[] words, final int line, final long[] entries, final int from, final int to) {
        long word1 = 0;
        long word2 = 0;
        long word3 = 0;
        long word4 = 0;
        long word5 = 0;
        long word6 = 0;
        long word7 = 0;
        long sum = 0;
        int keys = 0;
        for (int at = from; at < to; at++) {
            final long bits = Mixing.mix(entries[at] >>> KeySource.ERA_BITS);
            final long before = sum;
            word1 |= 1L << bits;
            word2 |= 1L << (bits >>> 6);
            word3 |= 1L << (bits >>> 12);
            word4 |= 1L << (bits >>> 18);
            word5 |= 1L << (bits >>> 24);
            word6 |= 1L << (bits >>> 30);
            word7 |= 1L << (bits >>> 36);
            sum = word1 + word2 + word3 + word4 + word5 + word6 + word7;
            keys += sum == before ? 0 : 1;
        }
        words[line + 1] = word1;
        words[line + 2] = word2;
        words[line + 3] = word3;
        words[line + 4] = word4;
        words[line + 5] = word5;
        words[line + 6] = word6;
        words[line + 7] = word7;
        return Math.max(keys, Integer.signum(to - from)); // bits can add up to 0, and a section without keys is never asked
    }

    /** Place of a key's line in the file. */
    int lineOf(final long key) {
        return first + LINE * number(key, partBits, lines);
    }

    /** Returns true if the checked copy of a line lets a key pass. */
    static boolean passes(final long[] line, final long key) {
        long bits = Mixing.mix(key);
        long has = 1;
        for (int i = 1; i < LINE; i++, bits >>>= 6) {
            has &= line[i] >>> bits;
        }
        return has != 0;
    }

    /** Place of the bucket of such a line. */
    static int bucketOf(final long[] line) {
        return (int) line[0];
    }
}
