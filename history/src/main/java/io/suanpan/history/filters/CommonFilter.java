package io.suanpan.history.filters;

/**
 * Filter of the ids of many runs, for ids that are in no order. Such an id may be in every run. This filter answers for
 * all of them with one access to memory. An id that passes it, up to three of a hundred, is then searched in each run.
 *
 * <p>New segments add one {@linkplain IdHash#ofPayment key for all legs of a payment}.
 *
 * <p>The writer thread adds keys; any thread asks, for runs that it found in the catalog after their keys were added.
 */
public final class CommonFilter {
    /** Keys that are added together, so that the processor waits for many lines of memory at once. */
    private static final int TOGETHER = 256;
    /** Unused words behind the array's header. With them, the bits of one key lie in one cache line of a large array. */
    private static final int PADDING = 2;

    private final long[] words;
    private final int[] lines = new int[TOGETHER];
    /** Number of keys that still find room, which is one byte for each. */
    private long room;
    private long touched;

    public CommonFilter(final long keys) {
        words = new long[PADDING + IdFilter.words(keys / 2)];
        room = keys;
    }

    /** Reserves room for keys. Returns whether there is enough. */
    public boolean reserve(final long keys) {
        if (keys > room) {
            return false;
        }
        room -= keys;
        return true;
    }

    public long bytes() {
        return (long) (words.length - PADDING) * Long.BYTES;
    }

    /** Adds the first keys of an array. A loop either calculates or reads. */
    public void add(final long[] keys, final int count) {
        for (int from = 0; from < count; from += TOGETHER) {
            final int size = Math.min(count - from, TOGETHER);
            for (int i = 0; i < size; i++) {
                lines[i] = line(keys[from + i]);
            }
            long seen = 0;
            for (int i = 0; i < size; i++) {
                seen += words[lines[i]];
            }
            touched += seen;
            for (int i = 0; i < size; i++) {
                IdFilter.add(words, lines[i], scrambled(keys[from + i]));
            }
        }
    }

    /** Sum of what was read only to load it. Without this method, the compiler could omit the reading. */
    long touched() {
        return touched;
    }

    /** Place of the bits of a key. */
    public int line(final long key) {
        return PADDING + IdFilter.line(IdFilter.place(key, 1), words.length - PADDING);
    }

    /** Reads the memory of a {@link #line}. */
    public long touch(final int line) {
        return words[line];
    }

    public boolean mayHave(final long key) {
        return mayHave(key, line(key));
    }

    public boolean mayHave(final long key, final int line) {
        return IdFilter.mayHave(words, line, scrambled(key));
    }

    /** Leads to other bits than in the filter of a run. With the same bits, a new id that passes that filter would pass this one too. */
    private static long scrambled(final long key) {
        return key * 0xD6E8_FEB8_6659_FD93L;
    }
}
