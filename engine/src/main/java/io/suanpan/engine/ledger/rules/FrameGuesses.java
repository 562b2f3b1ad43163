package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.AttemptIds;
import java.util.Arrays;

/**
 * {@linkplain AttemptIds#guess Guessed ids} of first payments, each at the place of its reference among some frames. They travel beside
 * a batch, so that the ledger's thread need not hash what the submitting thread has hashed. An empty place only costs that time.
 *
 * <p>The owner of a frame owns its place. Allocates nothing after construction.
 */
public final class FrameGuesses {
    private static final int WORDS = AttemptIds.SAVED;

    private final long[] words;

    /** Creates empty places for a number of frames. */
    public FrameGuesses(final int frames) {
        words = new long[WORDS * frames];
    }

    /**
     * Replaces a number of places, and continues at the first one after the last.
     *
     * @param source has what they get, from its first place; null = they become empty
     */
    public void replace(final int first, final int count, final FrameGuesses source) {
        final int at = WORDS * first;
        final int untilEnd = Math.min(WORDS * count, words.length - at);
        final int rest = WORDS * count - untilEnd;
        if (source == null) {
            Arrays.fill(words, at, at + untilEnd, 0);
            Arrays.fill(words, 0, rest, 0);
        } else {
            System.arraycopy(source.words, 0, words, at, untilEnd);
            System.arraycopy(source.words, untilEnd, words, 0, rest);
        }
    }

    /** Notes the ids of a first payment. */
    public void put(final int place, final AttemptIds ids) {
        ids.save(words, WORDS * place);
    }

    /** Gives the ids of a place to an object. Returns false if the place is empty. */
    boolean restore(final int place, final AttemptIds ids) {
        if (words[WORDS * place] == 0) { // a derived id has the bits of its variant there
            return false;
        }
        ids.restore(words, WORDS * place);
        return true;
    }
}
