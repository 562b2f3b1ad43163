package io.suanpan.engine.ledger.recall;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.ids.AttemptIds;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each first payment of a batch gets the ids of its other form and its next attempt, and no other frame gets any. */
class PreparedIdsTest {
    private final PreparedIds preparer = new PreparedIds();
    private final FrameIds frameIds = new FrameIds(CommandBatch.MAX_COMMANDS);

    @ParameterizedTest
    @CsvSource({"1, 1", "256, 1", "257, 2", "700, 3", "700, 100"})
    void shouldFindTheOtherFormAndTheNextAttempt(final int orders, final int transferEvery) {
        guess(orders, order -> ReferenceIds.id(order % transferEvery == 0 ? "transfer" : "entry", "A-" + order, 1));
        for (int order = 0; order < orders; order++) {
            assertFalse(frameIds.has(order));
            assertEquals(List.of(ReferenceIds.id(order % transferEvery == 0 ? "entry" : "transfer", "A-" + order, 1),
                ReferenceIds.id("entry", "A-" + order, 2)), ids(frameIds, orders + order));
        }
    }

    @Test
    void shouldEmptyThePlacesOfIdsThatCannotFollowFromAReference() {
        guess(300, order -> ReferenceIds.id("entry", "A-" + order, 1));
        guess(300, order -> order % 3 == 0 ? new Id128(0, 1 + order) : ReferenceIds.id("entry", "A-" + order, 1));
        for (int order = 0; order < 300; order++) {
            assertEquals(order % 3 != 0, frameIds.has(300 + order));
        }
    }

    @Test
    void shouldContinueAtTheFirstPlaceOfARing() {
        guess(2, order -> ReferenceIds.id("entry", "A-" + order, 1));
        final FrameIds ring = new FrameIds(4);
        ring.replace(3, 2, frameIds, 2);
        assertEquals(List.of(ids(frameIds, 2), ids(frameIds, 3)), List.of(ids(ring, 3), ids(ring, 0)));
        ring.replace(3, 2, null, 0);
        assertFalse(ring.has(3) || ring.has(0));
    }

    private void guess(final int orders, final IntFunction<Id128> ids) {
        final CommandBatch batch = CommandBatch.onHeap(2 * orders);
        for (int order = 0; order < orders; order++) {
            Command.of(Operation.TRANSFER).id(ids.apply(order)).merchantReference("A-" + order).build().encode(batch);
        }
        for (int order = 0; order < orders; order++) {
            batch.reference(order, "A-" + order);
        }
        preparer.prepare(new FrameWindow(CommandFrame.BYTES).wrap(batch.buffer(), batch.count()), 0, batch.count(), false, frameIds);
    }

    private static List<Id128> ids(final FrameIds places, final int place) {
        return List.of(new Id128(places.hi(place, AttemptIds.OTHER_FORM), places.lo(place, AttemptIds.OTHER_FORM)),
            new Id128(places.hi(place, AttemptIds.NEXT), places.lo(place, AttemptIds.NEXT)));
    }
}
