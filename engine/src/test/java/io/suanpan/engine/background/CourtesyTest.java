package io.suanpan.engine.background;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CourtesyTest {
    private static final int STEPS = 1_000;

    /** The simulated clock overflows during each case. */
    private long nowNs = Long.MAX_VALUE - 1_000;
    private int offers;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # who takes the core | step, µs | offer, µs | offers
        nobody               |       20 |         0 |   1000
        a call               |       20 |       100 |   1000
        a batch, long steps  |      200 |      1600 |   1000
        a busy thread        |       20 |      1600 |    100
        two busy threads     |       20 |      3200 |     50
        a crowd              |       20 |     50000 |     10
        a pause of the host  |       20 |  60000000 |     10
        """)
    void shouldOfferLessOftenTheMoreItCosts(final String name, final long stepUs, final long offerUs, final int expected) {
        final Courtesy courtesy = new Courtesy(() -> nowNs, () -> {
            offers++;
            nowNs += TimeUnit.MICROSECONDS.toNanos(offerUs);
        });
        for (int step = 0; step < STEPS; step++) {
            courtesy.giveWay();
            nowNs += TimeUnit.MICROSECONDS.toNanos(stepUs);
        }
        assertEquals(expected, offers, name);
    }
}
