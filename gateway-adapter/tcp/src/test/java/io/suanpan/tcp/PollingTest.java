package io.suanpan.tcp;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.SelectStrategy;
import org.junit.jupiter.api.Test;

/** An event loop polls only where that has paid the last time, and never for long. */
class PollingTest {
    private static final int READY = 3;
    private static final long SHORT = Polling.SHORT_WAIT_NS - 1;
    private static final long LONG = Polling.SHORT_WAIT_NS;

    private long nowNs = LONG;
    private final Polling polling = new Polling(() -> nowNs);

    private boolean pollsAfterRequest(final long waitedNs) {
        nowNs += waitedNs;
        polling.onRequest();
        return polls();
    }

    private boolean pollsAfterAnswer(final long waitedNs) {
        nowNs += waitedNs;
        polling.onAnswer();
        return polls();
    }

    private boolean polls() {
        return select(false) == READY;
    }

    private int select(final boolean hasTasks) {
        return assertDoesNotThrow(() -> polling.select(() -> READY, hasTasks));
    }

    /** If the loop is told a number without a selection, it fails and pauses for a second. */
    @Test
    void shouldSkipTheSelectionForAnAnswer() {
        assertEquals(READY, select(true));
        pollsAfterRequest(0);
        pollsAfterAnswer(0);
        pollsAfterRequest(0);
        assertEquals(SelectStrategy.CONTINUE, select(true));
    }

    @Test
    void shouldPollForAQuickClientUntilItStops() {
        assertFalse(pollsAfterRequest(0));
        assertFalse(pollsAfterAnswer(SHORT));
        assertTrue(pollsAfterRequest(SHORT));
        assertTrue(pollsAfterAnswer(SHORT));
        nowNs += LONG;
        assertFalse(polls());
    }

    @Test
    void shouldSpinOnItsOwnCoreOnlyWhileItHasAClient() throws Exception {
        polling.onRequest();
        nowNs += Polling.SPIN_NS;
        assertEquals(READY, polling.spin(() -> READY, false));
        polling.onAnswer();
        assertEquals(READY, polling.spin(() -> READY, false));
        nowNs += Polling.SPIN_NS;
        assertEquals(SelectStrategy.SELECT, polling.spin(() -> READY, false));
    }

    @Test
    void shouldSleepBetweenRareRequests() {
        for (int i = 0; i < 3; i++) {
            pollsAfterRequest(LONG);
            assertFalse(pollsAfterAnswer(SHORT));
        }
    }

    @Test
    void shouldSleepWhileASlowDiskWrites() {
        for (int i = 0; i < 3; i++) {
            assertFalse(pollsAfterRequest(SHORT));
            pollsAfterAnswer(LONG);
        }
    }

    @Test
    void shouldSleepWhenRequestsOverlap() {
        pollsAfterRequest(0);
        pollsAfterAnswer(0);
        assertTrue(pollsAfterRequest(0));
        assertFalse(pollsAfterRequest(0));
        assertFalse(pollsAfterAnswer(0));
        assertFalse(pollsAfterAnswer(0));
    }
}
