package io.suanpan.engine.stages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.log.NoLog;
import io.suanpan.engine.ring.ThreadingMode;
import java.util.List;
import org.junit.jupiter.api.Test;

class EntryIntakeTest {
    private final RingMemory memory = new RingMemory(16, () -> {});
    private final EntryIntake intake = new EntryIntake(memory, new NoLog(), new LedgerHost(1, RowMemory.MAX_PAGE, () -> {}, null),
        new RingSettings(16, 4, 0, 0, ThreadingMode.SHARED, null, () -> 1, List.of(), null, null, null, null));

    private void claimed(final int... counts) {
        for (final int count : counts) {
            final long last = memory.slots.next(count);
            memory.slot(last - count + 1).count = count;
        }
    }

    private int taken(final long first, final long available) {
        return (int) (intake.end(first, available) - first + 1);
    }

    @Test
    void shouldTakeNothingWhereNothingIsThere() {
        assertEquals(0, taken(0, -1));
    }

    /** A batch is published slot by slot: a stage may see the first ones before the last. */
    @Test
    void shouldLeaveABatchOfWhichOnlyAPartIsPublished() {
        claimed(2, 2);
        assertEquals(0, taken(0, 0));
        assertEquals(2, taken(0, 1));
        assertEquals(2, taken(0, 2));
        assertEquals(4, taken(0, 3));
    }

    @Test
    void shouldTakeWholeBatchesUpToTheCap() {
        claimed(1, 3, 1, 5, 1);
        assertEquals(4, taken(0, 10));
        assertEquals(1, taken(4, 10));
        assertEquals(5, taken(5, 10));
        assertEquals(1, taken(10, 10));
    }
}
