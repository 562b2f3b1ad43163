package io.suanpan.history;

/**
 * Filter of the ids of many runs, for ids that are in no order. Such an id may be in every run. This filter answers for
 * all of them with one access to memory. An id that passes it, three of a hundred, is then searched in each run.
 *
 * <p>The writer thread adds ids; any thread asks, for runs that it found in the catalog after their ids were added.
 */
final class CommonFilter {
    /** Ids that are added together, so that the processor waits for many lines of memory at once. */
    private static final int TOGETHER = 64;
    /** Unused words behind the array's header. With them, the bits of one hash lie in one cache line of a large array. */
    private static final int PADDING = 2;

    private final long[] words;
    /** Number of ids that still find room, which is one byte for each. */
    private long room;
    private long touched;

    CommonFilter(final long ids) {
        words = new long[PADDING + IdFilter.words(ids / 2)];
        room = ids;
    }

    /** Reserves room for ids. Returns whether there is enough. */
    boolean reserve(final long ids) {
        if (ids > room) {
            return false;
        }
        room -= ids;
        return true;
    }

    long bytes() {
        return (long) (words.length - PADDING) * Long.BYTES;
    }

    void add(final Entries entries) {
        for (int from = 0; from < entries.size(); from += TOGETHER) {
            final int to = Math.min(entries.size(), from + TOGETHER);
            for (int i = from; i < to; i++) {
                touched += touch(entries.hash(i));
            }
            for (int i = from; i < to; i++) {
                IdFilter.add(words, line(entries.hash(i)), scrambled(entries.hash(i)));
            }
        }
    }

    /** Sum of what was read only to load it. Without this method, the compiler could omit the reading. */
    long touched() {
        return touched;
    }

    /** Reads the memory that a search for a hash needs first. */
    long touch(final long hash) {
        return words[line(hash)];
    }

    boolean mayHave(final long hash) {
        return IdFilter.mayHave(words, line(hash), scrambled(hash));
    }

    /** Leads to other bits than in the filter of a run. With the same bits, a new id that passes that filter would pass this one too. */
    private static long scrambled(final long hash) {
        return hash * 0xD6E8_FEB8_6659_FD93L;
    }

    private int line(final long hash) {
        return PADDING + IdFilter.line(IdFilter.place(hash, 1), words.length - PADDING);
    }
}
