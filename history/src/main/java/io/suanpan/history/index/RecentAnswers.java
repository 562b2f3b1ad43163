package io.suanpan.history.index;

import java.util.Arrays;

/** Last answers of the layers about families of orders. A call asks the same for each id of its order. One thread; allocates nothing. */
final class RecentAnswers {
    private static final int KEPT = 4;
    private static final int WORDS = 4;

    /** For each: its key with its section, the two rows between which it has searched, and the answer. */
    private final long[] words = new long[KEPT * WORDS];
    private Layers layers;
    private int next;

    /** Returns -1 if it has no answer. */
    @SuppressWarnings("ReferenceEquality") // every change makes new layers
    long get(final Layers of, final long key, final long after, final long upTo) {
        if (layers != of) {
            layers = of;
            Arrays.fill(words, -1);
        }
        for (int at = 0; at < words.length; at += WORDS) {
            if (words[at] == key && words[at + 1] == after && words[at + 2] == upTo) {
                return words[at + 3];
            }
        }
        return -1;
    }

    /** Keeps the answer that the last {@link #get} has lacked. */
    void put(final long key, final long after, final long upTo, final long answer) {
        words[next] = key;
        words[next + 1] = after;
        words[next + 2] = upTo;
        words[next + 3] = answer;
        next = (next + WORDS) % words.length;
    }
}
