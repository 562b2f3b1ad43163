package io.suanpan.engine.background;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Waits of a pace, by a clock that the test sets. */
class BytePaceTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);

    @Test
    void shouldKeepTheRateAndSaveLittleOfAPause() {
        final BytePace pace = new BytePace(1_000);
        final long startNs = System.nanoTime() + TimeUnit.HOURS.toNanos(1);

        assertEquals(400 * MS, pace.waitNs(500, startNs));
        assertEquals(450 * MS, pace.waitNs(500, startNs + 450 * MS));
        assertEquals(0, pace.waitNs(100, startNs + 60_000 * MS));
        assertEquals(100 * MS, pace.waitNs(100, startNs + 60_000 * MS));
    }

    @Test
    void shouldNeverWaitWithoutALimit() {
        assertEquals(0, new BytePace(BytePace.UNLIMITED).waitNs(Integer.MAX_VALUE, System.nanoTime()));
    }
}
