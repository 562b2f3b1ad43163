package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.AttemptIds;

/**
 * {@linkplain AttemptIds#guess Guessed ids} of first payments, each at the place of its reference among some frames. They travel beside
 * a batch, so that the rules need not hash what the search of the history has hashed. An empty place only costs that time. In a
 * cluster, a place can also have a {@linkplain Findings finding}.
 *
 * <p>The owner of a frame owns its place. Allocates nothing after construction.
 */
public final class FrameGuesses {
    /** Ids of a place: {@link AttemptIds#OTHER_FORM} and {@link AttemptIds#NEXT}. */
    public static final int IDS = 2;

    private static final int WORDS = 2 * IDS;

    private static final int HAS_IDS = Integer.MIN_VALUE;

    private final long[] words;
    /** For each place: its finding, and {@link #HAS_IDS}. */
    private final int[] marks;

    /** Creates empty places for a number of frames. */
    public FrameGuesses(final int frames) {
        words = new long[WORDS * frames];
        marks = new int[frames];
    }

    /**
     * Replaces a number of places, and continues at the first one after the last.
     *
     * @param source has what they get; null = they become empty
     * @param from   its first place that is taken
     */
    public void replace(final int first, final int count, final FrameGuesses source, final int from) {
        int place = first;
        for (int i = from; i < from + count; i++) {
            marks[place] = source == null ? 0 : source.marks[i];
            if (has(place)) {
                System.arraycopy(source.words, WORDS * i, words, WORDS * place, WORDS);
            }
            place = place + 1 == marks.length ? 0 : place + 1;
        }
    }

    /** Whether a place has ids. */
    public boolean has(final int place) {
        return (marks[place] & HAS_IDS) != 0;
    }

    /** Gives an empty place a finding. */
    public void finding(final int place, final int finding) {
        marks[place] = finding & ~HAS_IDS;
    }

    /** Finding of a place; {@link Findings#NONE} = it has none. */
    int finding(final int place) {
        return marks[place] & ~HAS_IDS;
    }

    /** Low half of one of a place's ids. */
    public long lo(final int place, final int which) {
        return words[WORDS * place + 2 * which];
    }

    /** High half of one of a place's ids. */
    public long hi(final int place, final int which) {
        return words[WORDS * place + 2 * which + 1];
    }

    void put(final int place, final int which, final long lo, final long hi) {
        marks[place] |= HAS_IDS;
        words[WORDS * place + 2 * which] = lo;
        words[WORDS * place + 2 * which + 1] = hi;
    }
}
