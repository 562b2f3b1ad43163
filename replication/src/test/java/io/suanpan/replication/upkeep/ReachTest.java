package io.suanpan.replication.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member that does not join, in virtual time. A log that begins at -1 is that of a member that does not answer. */
class ReachTest {
    private static final int LAST_S = 100;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # own end | grows until, s | the others' beginnings | verdict
        100       | 0              | 0 100                  | waits
        100       | 0              | 200 200                | fetches after 5 s
        0         | 0              | 200 200                | fetches after 0 s
        # the leader may be the one that has purged
        100       | 0              | 0 200                  | fetches after 20 s
        100       | 30             | 0 200                  | fetches after 50 s
        100       | 100            | 0 900                  | waits
        100       | 0              | 0 0 200 -1             | fetches after 20 s
        # the others are no majority
        100       | 0              | -1 -1                  | waits
        100       | 0              | 100 -1                 | waits
        100       | 0              | 0 200 -1 -1            | fetches after 20 s
        100       | 0              | 200 -1                 | fetches after 5 s
        100       | 30             | 200 -1                 | fetches after 35 s
        """)
    void shouldFetchOnlyWhatNoLeaderSends(final long end, final int growsS, final String beginnings, final String verdict) {
        final List<Long> starts = Stream.of(beginnings.split(" ", -1)).map(Long::valueOf).toList();
        final Reach reach = new Reach(starts.size(), IntStream.range(0, starts.size()).boxed().toList());
        String found = "waits";
        for (int second = 0; second <= LAST_S && found.equals("waits"); second++) {
            if (reach.judge(TimeUnit.SECONDS.toNanos(second), end + Math.min(second, growsS), starts::get) != null) {
                found = "fetches after " + second + " s";
            }
        }
        assertEquals(verdict, found);
    }

    @Test
    void shouldBeginAgainAfterItHasJoined() {
        final Reach reach = new Reach(2, List.of(0, 1));
        reach.judge(0, 100, other -> -1);
        reach.onJoined();
        assertNull(reach.judge(TimeUnit.SECONDS.toNanos(2L * LAST_S), 100, other -> 200));
    }
}
