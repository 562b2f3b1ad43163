package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.AttemptIds;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ReferenceFrames;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Source of {@link AttemptIds#guess guessed ids} that hashes each reference once. A ring brings them {@linkplain FrameGuesses with its
 * frames}. A member needs them twice on one thread, for its search of the history and for the rules, so it has a cache. The cache compares
 * id and reference, so it never changes a result. Allocates only in {@link #beginCache}.
 */
final class GuessedIds {
    private static final int ENTRIES = 1 << 10;
    private static final int PLACES = 16 * ENTRIES;
    private static final int TEXT_WORDS = (ReferenceFrames.MAX_BYTES + Long.BYTES - 1) / Long.BYTES;
    /** Words of an entry: the payment's id, its other form, its next attempt, and the reference. */
    private static final int TEXT = 2 + AttemptIds.SAVED;
    private static final int ENTRY = TEXT + TEXT_WORDS;

    private final AttemptIds attempts = new AttemptIds();

    /** Memory of a ring's frames, and their ids; null = there is no ring. */
    private UnsafeBuffer frames;
    private FrameGuesses ofFrames;
    private long[] entries;
    /** Newest entry for the low bits of an id. */
    private short[] places;
    private int next;

    /** Takes the ids for the references in a ring's memory from the places beside them. */
    void ring(final UnsafeBuffer memory, final FrameGuesses guesses) {
        frames = memory;
        ofFrames = guesses;
    }

    /** Allocates the cache. */
    void beginCache() {
        entries = new long[ENTRIES * ENTRY];
        places = new short[PLACES];
    }

    /** Guesses the ids for a command. They are valid until the next call. */
    @SuppressWarnings("ReferenceEquality") // the places belong to one memory, not to equal bytes
    AttemptIds of(final UnsafeBuffer buffer, final int command, final int reference) {
        final boolean isKnown = AttemptIds.isFirstPayment(buffer, command)
            && (buffer == frames ? ofFrames.restore(reference >> CommandFrame.SHIFT, attempts) : restore(buffer, command, reference));
        if (!isKnown) {
            attempts.guess(buffer, command, reference);
        }
        return attempts;
    }

    /** As {@link #of}, for a {@linkplain AttemptIds#isFirstPayment first payment} whose ids will be needed again soon. Needs the cache. */
    AttemptIds keep(final UnsafeBuffer buffer, final int command, final int reference) {
        attempts.guess(buffer, command, reference);
        final int at = ENTRY * next;
        entries[at] = CommandFrame.idLo(buffer, command);
        entries[at + 1] = CommandFrame.idHi(buffer, command);
        attempts.save(entries, at + 2);
        for (int word = 0; word < TEXT_WORDS; word++) {
            entries[at + TEXT + word] = word(buffer, reference, word);
        }
        places[(int) entries[at] & (PLACES - 1)] = (short) next;
        next = (next + 1) % ENTRIES;
        return attempts;
    }

    private boolean restore(final UnsafeBuffer buffer, final int command, final int reference) {
        final long idLo = CommandFrame.idLo(buffer, command);
        final int at = entries == null ? -1 : ENTRY * places[(int) idLo & (PLACES - 1)];
        if (at < 0 || entries[at] != idLo || entries[at + 1] != CommandFrame.idHi(buffer, command) || !hasText(at, buffer, reference)) {
            return false;
        }
        attempts.restore(entries, at + 2);
        return true;
    }

    private boolean hasText(final int at, final UnsafeBuffer buffer, final int reference) {
        long differences = 0;
        for (int word = 0; word < TEXT_WORDS; word++) {
            differences |= entries[at + TEXT + word] ^ word(buffer, reference, word);
        }
        return differences == 0;
    }

    /** The last word overlaps the one before it, so that it ends with the text. */
    private static long word(final UnsafeBuffer buffer, final int reference, final int word) {
        return buffer.getLong(reference + ReferenceFrames.TEXT + Math.min(word * Long.BYTES, ReferenceFrames.MAX_BYTES - Long.BYTES));
    }
}
