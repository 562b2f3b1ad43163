package io.suanpan.replication.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.VoteEncoder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.suanpan.replication.driver.Votes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BallotsTest {
    private final ConsensusModule.Context consensus = new ConsensusModule.Context().clusterMemberId(0);
    private int leader = 2;
    private final Votes votes = new Votes();
    private final Ballots ballots = new Ballots(consensus, Timeouts.DEFAULT, 3, () -> leader, votes);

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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # states before the vote                 | vote  | states after it                   | timeout, ms
        CLOSED CANVASS NOMINATE CANDIDATE_BALLOT | TRUE  | CANDIDATE_BALLOT                  | 10
        CLOSED CANVASS NOMINATE                  | TRUE  | CANDIDATE_BALLOT CANDIDATE_BALLOT | 10
        CLOSED CANVASS NOMINATE CANDIDATE_BALLOT | FALSE | CANDIDATE_BALLOT                  | 100
        CLOSED CANVASS NOMINATE CANDIDATE_BALLOT | TRUE  | CANDIDATE_BALLOT LEADER_REPLAY    | 500
        CANVASS NOMINATE CANDIDATE_BALLOT        | TRUE  | CANDIDATE_BALLOT                  | 500
        CLOSED CANVASS                           | TRUE  | NOMINATE CANDIDATE_BALLOT CANDIDATE_BALLOT | 100
        """)
    void shouldEndTheFirstBallotWhenAMajorityHasVoted(final String before, final BooleanType vote, final String after,
        final long timeoutMs) {
        final int first = 2 * DataHeaderFlyweight.HEADER_LENGTH; // a frame with another message comes before the vote
        final DataHeaderFlyweight packet = new DataHeaderFlyweight(ByteBuffer.allocate(256));
        packet.streamId(consensus.consensusStreamId()).frameLength(first);
        final int length = DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH + VoteEncoder.BLOCK_LENGTH;
        packet.putInt(first, length, ByteOrder.LITTLE_ENDIAN);
        new VoteEncoder().wrapAndApplyHeader(packet, first + DataHeaderFlyweight.HEADER_LENGTH, new MessageHeaderEncoder())
            .followerMemberId(1).vote(vote);

        pass(before);
        votes.onData(packet, first + length);
        pass(after);

        assertEquals(timeoutMs, TimeUnit.NANOSECONDS.toMillis(consensus.electionTimeoutNs()));
    }

    @Test
    void shouldDoubleTheBallotWhileItFailsAndBeginAgainAfterAnElection() {
        pass("CLOSED CANVASS NOMINATE CANDIDATE_BALLOT");
        for (final long timeoutMs : new long[] {500, 1_000, 2_000, 4_000, 8_000, 8_000}) {
            pass(timeoutMs == 1_000 ? "CANVASS FOLLOWER_BALLOT" : "CANVASS NOMINATE CANDIDATE_BALLOT");
            assertEquals(timeoutMs, TimeUnit.NANOSECONDS.toMillis(consensus.electionTimeoutNs()));
        }
        assertEquals(5, ballots.failed());
        pass("LEADER_READY CLOSED CANVASS FOLLOWER_BALLOT");
        assertEquals(Timeouts.DEFAULT.electionTimeoutNs(), consensus.electionTimeoutNs());
    }

    @Test
    void shouldLeaveTimeForSlowSyncsAndStandInTurn() {
        pass("CLOSED CANVASS NOMINATE");
        ballots.onCycle(ElectionState.CANDIDATE_BALLOT, TimeUnit.SECONDS.toNanos(1));
        pass("CANVASS");
        assertEquals(4, TimeUnit.NANOSECONDS.toSeconds(consensus.electionTimeoutNs()));
        for (leader = 0; leader < 3; leader++) {
            assertEquals(2.5 * (2 - leader) + 0.125, 2 * consensus.random().nextDouble(), 0.125, "seconds before it stands");
        }
    }

    /** The same setting delays the next candidate, so it is longer only while a follower joins. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        FOLLOWER_LOG_AWAIT                                                                  | 1000
        FOLLOWER_LOG_AWAIT INIT CANVASS                                                     | 1000
        FOLLOWER_LOG_AWAIT INIT CANVASS FOLLOWER_CATCHUP_AWAIT                              | 2000
        FOLLOWER_LOG_AWAIT INIT FOLLOWER_LOG_AWAIT INIT FOLLOWER_LOG_AWAIT                  | 4000
        FOLLOWER_LOG_AWAIT INIT FOLLOWER_LOG_AWAIT CLOSED CLOSED:3000 FOLLOWER_LOG_AWAIT    | 1000
        FOLLOWER_LOG_AWAIT CLOSED CANVASS FOLLOWER_LOG_AWAIT                                | 2000
        """)
    void shouldWaitLongerForTheLeadersStreamAfterEachFailure(final String states, final long timeoutMs) {
        pass(states);
        assertEquals(timeoutMs, TimeUnit.NANOSECONDS.toMillis(consensus.leaderHeartbeatTimeoutNs()));
    }

    /** A number after a state is the length of the duty cycle that has led to it, in ms. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # states                                                                   | lag, ms
        CANVASS FOLLOWER_BALLOT:10 FOLLOWER_READY CLOSED:10 CLOSED:1000            | 0
        CANVASS FOLLOWER_BALLOT:1600 FOLLOWER_READY CLOSED CLOSED:4000             | 3000
        CANVASS FOLLOWER_BALLOT:1600 FOLLOWER_CATCHUP:4000                         | 3000
        LEADER_READY CLOSED:1600                                                   | 1200
        LEADER_READY CLOSED:80000                                                  | 70000
        FOLLOWER_REPLAY FOLLOWER_REPLAY:60000 FOLLOWER_READY CLOSED CLOSED:1000    | 0
        # the clock catches up, and never lags in a ballot
        LEADER_READY CLOSED:1600 CLOSED:8000 CLOSED:1000                           | 6200
        LEADER_READY CLOSED:1600 CLOSED:8000 CLOSED:1000 CLOSED:9000               | 0
        LEADER_READY CLOSED:1600 INIT                                              | 0
        # terms that end young, and one that does not
        FOLLOWER_READY CLOSED INIT:1000 CLOSED CLOSED:2000                         | 1000
        FOLLOWER_READY CLOSED INIT:1000 CLOSED INIT:2000 CLOSED CLOSED:4000        | 3000
        FOLLOWER_READY CLOSED INIT CLOSED CLOSED:5000 INIT CLOSED CLOSED:1000      | 0
        """)
    void shouldSlowTheTimeoutsOnlyInAYoungTermOnSlowDisks(final String states, final long lagMs) {
        pass(states);
        assertEquals(lagMs, TimeUnit.NANOSECONDS.toMillis(ballots.lagNs()));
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
        for (final String step : states.split(" ", -1)) {
            final String[] parts = (step + ":0").split(":", -1);
            ballots.onCycle(ElectionState.valueOf(parts[0]), TimeUnit.MILLISECONDS.toNanos(Long.parseLong(parts[1])));
        }
    }
}
