package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.AttemptIds;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ReferenceFrames;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Source of {@link AttemptIds#guess guessed ids}, with a cache. A member needs them twice on one thread: for its search of the history,
 * and for the rules. The cache compares id and reference, so it never changes a result. Allocates only for its first entry.
 */
final class GuessedIds {
    private static final int ENTRIES = 1 << 10;
    private static final int PLACES = 16 * ENTRIES;
    private static final int TEXT_WORDS = (ReferenceFrames.MAX_BYTES + Long.BYTES - 1) / Long.BYTES;
    /** Words of an entry: the payment's id, its other form, its next attempt, and the reference. */
    private static final int TEXT = 6;
    private static final int ENTRY = TEXT + TEXT_WORDS;

    private final AttemptIds attempts = new AttemptIds();

    private long[] entries;
    /** Newest entry for the low bits of an id. */
    private short[] places;
    private int next;

    /** Guesses the ids for a command. They are valid until the next call. */
    AttemptIds of(final UnsafeBuffer buffer, final int command, final int reference) {
        final long idLo = CommandFrame.idLo(buffer, command);
        final int at = entries == null || !AttemptIds.isFirstPayment(buffer, command) ? -1 : ENTRY * places[(int) idLo & (PLACES - 1)];
        if (at >= 0 && entries[at] == idLo && entries[at + 1] == CommandFrame.idHi(buffer, command) && hasText(at, buffer, reference)) {
            attempts.restore(entries, at + 2);
        } else {
            attempts.guess(buffer, command, reference);
        }
        return attempts;
    }

    /** As {@link #of}, for a {@linkplain AttemptIds#isFirstPayment first payment} whose ids will be needed again soon. */
    AttemptIds keep(final UnsafeBuffer buffer, final int command, final int reference) {
        if (entries == null) {
            entries = new long[ENTRIES * ENTRY];
            places = new short[PLACES];
        }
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
