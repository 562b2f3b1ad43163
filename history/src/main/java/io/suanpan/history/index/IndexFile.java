package io.suanpan.history.index;

import io.suanpan.engine.ledger.books.Mixing;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;

/**
 * Mapped file of the index, which consists of little-endian words and never changes. A wrong "no" would pay an order twice, so each piece
 * that a search reads has a checksum. Any thread.
 */
class IndexFile {
    private static final long ODD = 0x9E37_79B9_7F4A_7C15L;

    final IndexName name;
    final MappedByteBuffer bytes;
    final long seed;
    /** True after a checksum has failed. The indexer then makes the file again. */
    volatile boolean isDamaged;

    IndexFile(final IndexName name, final MappedByteBuffer bytes, final long seed) {
        this.name = name;
        this.bytes = bytes;
        this.seed = seed;
        bytes.order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Adds a word to a sum. A sum begins with the seed plus the place in the file, so that neither zeros nor another piece pass. */
    static long sum(final long before, final long word) {
        return Long.rotateLeft((before ^ word) * ODD, 29);
    }

    /** Word with a value in its low half, and the checksum of a piece and that value in its high half. */
    static long sealed(final long sum, final int value) {
        return Mixing.mix(sum + value) << Integer.SIZE | Integer.toUnsignedLong(value);
    }

    final int words() {
        return bytes.capacity() / Long.BYTES;
    }

    final long word(final int at) {
        return bytes.getLong(at * Long.BYTES);
    }

    /** Checks a piece: a {@link #sealed} word, and a number of words behind it. Notes damage. */
    final boolean verify(final int at, final int count) {
        if (count >= 0 && count < words() - at) {
            long sum = seed + at;
            for (int i = 1; i <= count; i++) {
                sum = sum(sum, word(at + i));
            }
            if (word(at) == sealed(sum, (int) word(at))) {
                return true;
            }
        }
        isDamaged = true;
        return false;
    }

    /** Completes such a piece in an array, for its place in a file. */
    static void seal(final long[] words, final int at, final int count, final long seedAndPlace, final int value) {
        words[at] = sealOf(words, at, count, seedAndPlace, value);
    }

    /** First word that such a piece must have. */
    static long sealOf(final long[] words, final int at, final int count, final long seedAndPlace, final int value) {
        long sum = seedAndPlace;
        for (int i = 1; i <= count; i++) {
            sum = sum(sum, words[at + i]);
        }
        return sealed(sum, value);
    }
}
