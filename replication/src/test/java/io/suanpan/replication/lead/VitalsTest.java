package io.suanpan.replication.lead;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.replication.lead.Positions.Place;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VitalsTest {
    private static final long LOOK_MS = 100;

    /** Each message waits some time for its commit. The last column has the seconds of each wait after which it counts as a stall. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # place  | heartbeat timeout, ms | waits, s          | stalls
        LEADER   | 1000                  | 0 0 60            | - - 3
        FOLLOWER | 1000                  | 0 0 60            | - - 3
        OUTSIDE  | 1000                  | 60                | -
        LEADER   | 1000                  | 3 3 3 4 4 5 5 6   | - - - - - - - -
        LEADER   | 1000                  | 600 600           | 3 8
        LEADER   | 500                   | 2 60              | - 3
        LEADER   | 4000                  | 60                | 12
        """)
    void shouldTellAStallFromSlowDisks(final Place place, final long timeoutMs, final String waits, final String stalls) {
        final Vitals vitals = new Vitals(TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        final StringBuilder found = new StringBuilder();
        long end = 0;
        for (final String waitS : waits.split(" ", -1)) {
            long firstNs = 0;
            end++;
            for (long ms = 0; ms <= TimeUnit.SECONDS.toMillis(Long.parseLong(waitS)); ms += LOOK_MS) {
                look(vitals, place, end, end - 1);
                firstNs = firstNs == 0 ? vitals.stalledNs() : firstNs;
            }
            look(vitals, place, end, end);
            assertEquals(0, vitals.stalledNs());
            found.append(' ').append(firstNs == 0 ? "-" : Long.toString(TimeUnit.NANOSECONDS.toSeconds(firstNs)));
        }
        assertEquals(stalls, found.toString().strip());
    }

    private static void look(final Vitals vitals, final Place place, final long received, final long committed) {
        vitals.onLook(TimeUnit.MILLISECONDS.toNanos(LOOK_MS), new Positions(place, 1, 0, received, received, committed, committed));
    }
}
