package io.suanpan.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** A limit of 100 commands a second, on a clock that the test moves. */
class RateLimitTest {
    private static final long MS = 1_000_000;

    private final RateLimit limit = new RateLimit(100, 0);

    private int takeAll(final long nowMs) {
        int taken = 0;
        while (limit.take(1, nowMs * MS)) {
            taken++;
        }
        return taken;
    }

    @Test
    void shouldSaveUpOneSecondAtMost() {
        assertEquals(100, takeAll(0));
        assertEquals(25, takeAll(250));
        assertEquals(100, takeAll(3_600_000));
    }

    @Test
    void shouldAcceptALargeBatchAndThenWaitForIt() {
        assertTrue(limit.take(500, 0));
        assertEquals(0, takeAll(4_000));
        assertEquals(1, takeAll(4_010));
    }
}
