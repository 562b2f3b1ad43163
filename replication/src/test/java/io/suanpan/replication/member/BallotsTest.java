package io.suanpan.replication.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.aeron.Counter;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BallotsTest {
    private final CountersManager counters = new CountersManager(new UnsafeBuffer(ByteBuffer.allocateDirect(4_096)),
        new UnsafeBuffer(ByteBuffer.allocateDirect(1_024)));
    private final Counter state = new Counter(counters, counters.allocate("election"));
    private final ConsensusModule.Context consensus = new ConsensusModule.Context().clusterMemberId(0).electionStateCounter(state);
    private int leader = 2;
    private final Ballots ballots = new Ballots(consensus, Timeouts.DEFAULT, 3, () -> leader);

    /** After a start, a late voter can have the only whole log. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        CANVASS NOMINATE CANDIDATE_BALLOT                                          | 500
        CLOSED CANVASS NOMINATE CANDIDATE_BALLOT                                   | 100
        CLOSED CANVASS FOLLOWER_BALLOT                                             | 500
        CLOSED CANVASS NOMINATE CANDIDATE_BALLOT CANVASS NOMINATE CANDIDATE_BALLOT | 500
        CLOSED CANVASS FOLLOWER_BALLOT CLOSED CANVASS NOMINATE CANDIDATE_BALLOT    | 100
        """)
    void shouldShortenOnlyTheFirstBallotAfterTheLossOfALeader(final String states, final long timeoutMs) {
        pass(states);
        assertEquals(timeoutMs, TimeUnit.NANOSECONDS.toMillis(consensus.electionTimeoutNs()));
    }

    @Test
    void shouldStandInTheOrderBehindTheLeaderAndLaterAtRandom() {
        pass("CLOSED CANVASS");
        assertEquals(0, consensus.random().nextDouble());
        leader = 1;
        assertEquals(1.0 / 3, consensus.random().nextDouble());
        pass("NOMINATE CANDIDATE_BALLOT CANVASS");
        final double first = consensus.random().nextDouble();
        assertNotEquals(first, consensus.random().nextDouble());
    }

    private void pass(final String states) {
        for (final String name : states.split(" ", -1)) {
            state.set(ElectionState.valueOf(name).code());
            ballots.onCycle();
        }
    }
}
