package io.suanpan.history.index;

import io.suanpan.history.filters.ReadBuffer;
import java.util.Arrays;

/** Growing list of the entries of {@link KeySource}s, which can write straight into its array. The indexer's thread. */
final class KeyEntries {
    /** For the reads of the sources. */
    final ReadBuffer buffer;
    long[] words = {};
    int size;

    KeyEntries(final ReadBuffer buffer) {
        this.buffer = buffer;
    }

    /** Returns the array, with room for a number of further words. */
    long[] reserve(final int more) {
        if (size + more > words.length) {
            words = Arrays.copyOf(words, 2 * (size + more));
        }
        return words;
    }

    void add(final long entry) {
        reserve(1)[size++] = entry;
    }
}
