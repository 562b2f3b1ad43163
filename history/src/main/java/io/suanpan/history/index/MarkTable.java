package io.suanpan.history.index;

import io.suanpan.history.filters.ReadBuffer;
import java.io.IOException;

/**
 * Hash table with the {@link Mark} of each series of one kind. It grows up to a limit. Further series then share some slots, which only
 * causes searches. The indexer's thread.
 */
final class MarkTable {
    private static final int LEAST_SLOTS = 1 << 6;
    /** One slot in 2^6 can be shared. */
    private static final int SHARE_BITS = 6;
    /** Values that are added together, so that the processor waits for their memory at once. */
    private static final int TOGETHER = 64;
    private static final int VALUE_WORDS = 3;

    /** Last row up to which it has all numbers. */
    long last;
    /** Receives the values of reads, so that the compiler does not remove them. */
    long sink;

    private final long mostBytes;
    private final long[] waiting = new long[TOGETHER * VALUE_WORDS];
    private int waitingWords;
    private long[] words = new long[LEAST_SLOTS * Mark.WORDS];
    private int size;
    private boolean isFull;

    MarkTable(final long mostBytes) {
        this.mostBytes = mostBytes;
    }

    /** First slot that can have a tag, in a table of some words. */
    static int home(final long tag, final int tableWords) {
        return ((int) tag * Mark.WORDS) & (tableWords - 1);
    }

    /** Tag under which a full table has a series without a slot of its own. */
    static long shared(final long tag, final int tableWords) {
        return ((tag << SHARE_BITS) & (tableWords / Mark.WORDS - 1)) | 1;
    }

    /** Slot with a tag, or else an empty one. */
    static int find(final long[] table, final long tag) {
        int at = home(tag, table.length);
        while (table[at + Mark.TAG] != tag && table[at + Mark.TAG] != 0) {
            at = (at + Mark.WORDS) & (table.length - 1);
        }
        return at;
    }

    /** Fills an empty table from a file. Returns false, and stays empty, if that is damaged or cannot be read. */
    boolean load(final MarkFile file, final ReadBuffer buffer) {
        final long[] stored = file.readAll(buffer);
        if (stored == null) {
            return false;
        }
        words = stored;
        isFull = file.isFull();
        last = file.name.last();
        for (int at = 0; at < words.length; at += Mark.WORDS) {
            size += words[at + Mark.TAG] == 0 ? 0 : 1;
        }
        return true;
    }

    /** Adds the number at which a series stands. It counts after the next {@link #flush}. */
    void add(final Series series) {
        waiting[waitingWords++] = series.tag;
        waiting[waitingWords++] = series.hi;
        waiting[waitingWords++] = series.lo;
        if (waitingWords == waiting.length) {
            flush();
        }
    }

    void flush() {
        long seen = 0;
        for (int i = 0; i < waitingWords && bytes() > MarkFile.SMALL_BYTES; i += VALUE_WORDS) {
            final int at = home(waiting[i], words.length);
            seen += words[at] + words[at + Mark.WORDS / 2] + words[at + Mark.WORDS - 1];
            seen += isFull ? words[home(shared(waiting[i], words.length), words.length)] : 0;
        }
        sink += seen;
        for (int i = 0; i < waitingWords; i += VALUE_WORDS) {
            final int at = claim(waiting[i]);
            Mark.add(words, at, waiting[i + 1], waiting[i + 2]);
        }
        waitingWords = 0;
    }

    /** It has 2^bits slots. */
    int bits() {
        return Integer.numberOfTrailingZeros(words.length / Mark.WORDS);
    }

    int bytes() {
        return words.length * Long.BYTES;
    }

    boolean isEmpty() {
        return size == 0;
    }

    boolean isFull() {
        return isFull;
    }

    void write(final IndexOutput output) throws IOException {
        for (int at = 0; at < words.length; at += Mark.WORDS) {
            IndexFile.seal(words, at, Mark.WORDS - 1, output.seed + at, (int) words[at]);
        }
        output.write(0, words, words.length);
    }

    private int claim(final long own) {
        if (!isFull && 2 * size * Mark.WORDS >= words.length) {
            grow();
        }
        long tag = own;
        int at = find(words, tag);
        if (words[at + Mark.TAG] == 0 && isFull) {
            tag = shared(own, words.length);
            at = find(words, tag);
        }
        if (words[at + Mark.TAG] == 0) {
            words[at + Mark.TAG] = tag;
            size++;
        }
        return at;
    }

    private void grow() {
        isFull = 2L * bytes() > mostBytes;
        if (!isFull) {
            final long[] smaller = words;
            words = new long[2 * smaller.length];
            for (int at = 0; at < smaller.length; at += Mark.WORDS) {
                if (smaller[at + Mark.TAG] != 0) {
                    System.arraycopy(smaller, at, words, find(words, smaller[at + Mark.TAG]), Mark.WORDS);
                }
            }
        }
    }
}
