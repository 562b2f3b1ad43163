package io.suanpan.replication.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowersTest {
    /** The purge wants to go up to 500. The leader and one follower stand at 900. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # first answer | second answer | slowest | down
        100            | 100           | 900     | [2]
        100            | 101           | 101     | []
        500            | 500           | 500     | []
        """)
    void shouldPassOnlyAFollowerThatStandsBehindThePurge(final long first, final long second, final long slowest, final String down) {
        final Followers left = answer(second).withoutStuck(answer(first), 500);
        assertEquals(slowest + " " + down, left.slowest() + " " + left.down());
    }

    private static Followers answer(final long position) {
        return new Followers(Map.of(0, 900L, 1, 900L, 2, position), List.of());
    }
}
