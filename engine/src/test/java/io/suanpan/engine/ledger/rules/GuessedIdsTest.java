package io.suanpan.engine.ledger.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.AttemptIds;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceFrames;
import io.suanpan.engine.command.ReferenceIds;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The cache of guessed ids gives the same ids as a calculation, whatever it has seen before. */
class GuessedIdsTest {
    private final GuessedIds guesses = new GuessedIds();

    GuessedIdsTest() {
        guesses.beginCache();
    }

    @Test
    void shouldFindTheOtherFormAndTheNextAttemptOfMoreOrdersThanItKeeps() {
        for (int order = 0; order < 3_000; order++) {
            guesses.keep(frames(id(order), "A-" + order), 0, CommandFrame.BYTES);
        }
        for (int order = 0; order < 3_000; order++) {
            assertEquals(List.of(ReferenceIds.id(order % 2 == 0 ? "transfer" : "entry", "A-" + order, 1),
                ReferenceIds.id("entry", "A-" + order, 2)), guess(id(order), "A-" + order));
        }
    }

    @Test
    void shouldNoticeAnotherReferenceWithTheSameId() {
        final String first = "a".repeat(ReferenceFrames.MAX_BYTES);
        final Id128 id = ReferenceIds.id("entry", first, 1);
        guesses.keep(frames(id, first), 0, CommandFrame.BYTES);
        for (int at = 0; at < first.length(); at++) {
            final String other = first.substring(0, at) + 'b' + first.substring(at + 1);
            assertEquals(ReferenceIds.id("transfer", other, 1), guess(id, other).get(0));
        }
    }

    @Test
    void shouldTakeIdsFromBesideARingUntilTheirPlaceIsEmptied() {
        final UnsafeBuffer ring = frames(id(0), "A-0");
        final FrameGuesses places = new FrameGuesses(2);
        final FrameGuesses sent = new FrameGuesses(2);
        sent.put(0, guesses.of(frames(id(2), "A-2"), 0, CommandFrame.BYTES));
        guesses.ring(ring, places);
        places.replace(1, 2, sent);
        assertEquals(ReferenceIds.id("entry", "A-2", 2).lo(), guesses.of(ring, 0, CommandFrame.BYTES).lo(AttemptIds.NEXT));
        places.replace(1, 2, null);
        assertEquals(ReferenceIds.id("entry", "A-0", 2).lo(), guesses.of(ring, 0, CommandFrame.BYTES).lo(AttemptIds.NEXT));
    }

    private static Id128 id(final int order) {
        return ReferenceIds.id(order % 2 == 0 ? "entry" : "transfer", "A-" + order, 1);
    }

    private List<Id128> guess(final Id128 id, final String reference) {
        final AttemptIds ids = guesses.of(frames(id, reference), 0, CommandFrame.BYTES);
        return List.of(new Id128(ids.hi(AttemptIds.OTHER_FORM), ids.lo(AttemptIds.OTHER_FORM)),
            new Id128(ids.hi(AttemptIds.NEXT), ids.lo(AttemptIds.NEXT)));
    }

    private static UnsafeBuffer frames(final Id128 id, final String reference) {
        final CommandBatch batch = CommandBatch.onHeap(2);
        Command.of(Operation.TRANSFER).id(id).merchantReference(reference).build().encode(batch);
        return batch.reference(0, reference).buffer();
    }
}
