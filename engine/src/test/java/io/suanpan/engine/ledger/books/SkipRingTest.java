package io.suanpan.engine.ledger.books;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SkipRingTest {
    private static final int ROWS = 100;
    private static final int KEPT = 70;
    private static final int APART_NS = 3;

    /** A search that goes one row too far, or stops one early, only slows most pages. So the pages' own tests can miss it. */
    @Test
    void shouldFindExactlyTheOldestRowAfterEachTime() {
        final SkipRing ring = new SkipRing("rows", KEPT, SkipRing.HEADER);
        int head = 0;
        for (long row = 1; row <= ROWS; row++) {
            head = ring.add(head, 1, row * APART_NS);
        }

        for (long time = 0; time < ROWS * APART_NS; time++) {
            final long row = Math.max(time / APART_NS, ROWS - KEPT) + 1;
            assertEquals(row * APART_NS, ring.words[ring.oldestAfter(ring.at(head), time) + SkipRing.TIMESTAMP], "after " + time);
        }
    }
}
