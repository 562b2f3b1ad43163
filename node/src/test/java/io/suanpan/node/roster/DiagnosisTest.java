package io.suanpan.node.roster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member 0 leads, and member 1 judges it. */
class DiagnosisTest {
    private final Diagnosis diagnosis = new Diagnosis(1);

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # situation                      | missed probes | leader applies | rounds | ill
        healthy                          | 0 0 0         | true           | 9      | false
        one probe a round is chance      | 1 0 0         | true           | 9      | false
        the leader loses packets         | 5 0 0         | true           | 4      | true
        one pause of the leader          | 40 0 0        | true           | 3      | false
        this follower is starved         | 40 0 38       | true           | 9      | false
        the other follower is down       | 5 0 50        | true           | 9      | false
        five members, one of them down   | 5 0 50 0 0    | true           | 4      | true
        five members, two of them down   | 5 0 50 50 0   | true           | 9      | false
        the leader applies nothing       | 0 0 0         | false          | 5      | true
        the leader waits for a moment    | 0 0 0         | false          | 4      | false
        """)
    void shouldFindOnlyALeaderIllThatIsWorseThanAMajority(final String situation, final String missed, final boolean applies,
        final int rounds, final boolean isIll) {
        final int[] counts = Arrays.stream(missed.split(" ")).mapToInt(Integer::parseInt).toArray();
        boolean found = false;
        for (int round = 0; round <= rounds; round++) {
            found = diagnosis.onRound(7, 0, counts, new long[] {applies ? round : 0, 2L * round});
        }
        assertEquals(isIll, found, situation);
        assertFalse(diagnosis.onRound(8, 0, counts, new long[] {0, 99}), "the next term begins anew");
    }

    @Test
    void shouldNotFindAnIdleLeaderIll() {
        for (int round = 0; round < 9; round++) {
            assertFalse(diagnosis.onRound(7, 0, new int[3], new long[] {5, 5, 5}));
        }
    }
}
