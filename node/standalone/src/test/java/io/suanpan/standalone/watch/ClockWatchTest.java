package io.suanpan.standalone.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClockWatchTest {
    private static final long NOON_NS = TimeUnit.HOURS.toNanos(12);
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private final List<String> warnings = new ArrayList<>();
    private long aheadNs;
    private final ClockWatch watch = new ClockWatch(() -> NOON_NS, () -> aheadNs, warnings::add);

    private void look(final long ahead) {
        aheadNs = ahead;
        watch.look();
    }

    @Test
    void shouldSayNothingWhileTheClocksAgree() {
        look(0);
        look(TimeUnit.MILLISECONDS.toNanos(900));
        look(0);
        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldWarnOnceOfEachJump() {
        look(0);
        look(-HOUR_NS);
        look(-HOUR_NS + TimeUnit.MILLISECONDS.toNanos(8));
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).startsWith("The machine's clock says 1970-01-01T13:00:00Z, 3600.0 s ahead of the node's time"
            + " 1970-01-01T12:00:00Z. The clock was set forward"), warnings.get(0));
        look(-2 * HOUR_NS);
        assertEquals(2, warnings.size());
        look(0);
        assertEquals(2, warnings.size(), "set right");
    }

    @Test
    void shouldWarnAtAStartBehindTheJournal() {
        look(HOUR_NS);
        assertTrue(warnings.get(0).startsWith("The machine's clock says 1970-01-01T11:00:00Z, 3600.0 s behind the node's time"
            + " 1970-01-01T12:00:00Z. The clock was set back, or it was ahead when the last commands were journaled."), warnings.get(0));
    }
}
