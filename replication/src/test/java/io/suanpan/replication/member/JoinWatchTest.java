package io.suanpan.replication.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.cluster.ElectionState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinWatchTest {
    private static final long PATIENCE_NS = 3_000;

    private long cycles;
    private long applied;

    /** Each column is the time between two steps of that kind; 0 = never. The module waits for ten times the patience. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # ledger runs | ledger applies | module runs | stuck
        10            | 0              | 0           | true
        0             | 0              | 0           | false
        20000         | 0              | 0           | false
        10            | 2000           | 0           | false
        10            | 0              | 2000        | false
        """)
    void shouldFindOnlyALedgerThatRunsAndAppliesNothing(final long runsNs, final long appliesNs, final long moduleNs,
        final boolean isStuck) {
        final JoinWatch watch = new JoinWatch(PATIENCE_NS, () -> cycles, () -> applied);
        for (long nowNs = 0; nowNs < 10 * PATIENCE_NS; nowNs += 10) {
            cycles = runsNs == 0 ? 0 : nowNs / runsNs;
            applied = appliesNs == 0 ? 0 : nowNs / appliesNs;
            if (moduleNs > 0 && nowNs % moduleNs == 0) {
                watch.onCycle(ElectionState.FOLLOWER_CATCHUP_AWAIT, nowNs);
            }
            watch.onWait(nowNs);
        }
        assertEquals(isStuck, watch.isStuck());
    }
}
