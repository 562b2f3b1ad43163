package io.suanpan.replication.member;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.suanpan.replication.driver.Votes;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Timing of this member's part in elections. The first ballot after the loss of a leader is quick: the members stand in the order of their
 * ids behind that leader, and a candidate with a majority waits for no further votes. Later ballots, and those after a start,
 * have Aeron's random delays and the full timeout. Each of them that fails doubles it, because a candidate and then its voters must sync
 * their disks within it. The time to join a new leader grows in the same way. The rules of voting are always Aeron's.
 *
 * <p>A member also waits for its disk, and is silent, when it begins a term. So a young term has a longer heartbeat timeout if this
 * member's disk is slow, or if the terms before it have ended young.
 *
 * <p>The consensus module's thread, which reads these settings anew at each step of an election.
 */
final class Ballots {
    private static final Logger LOG = LoggerFactory.getLogger(Ballots.class);
    /** A quick ballot takes this part of the usual times. */
    private static final int QUICK = 5;
    // Largest factors of the timeouts.
    private static final int LONGEST_BALLOT = 16;
    private static final int LONGEST_JOIN = 4;
    /** Heartbeats become rarer by the same factor, and must still meet the usual timeout. */
    private static final int LONGEST_PATIENCE = 8;
    /** A ballot needs two syncs, one after the other. The rest is a margin. */
    private static final double SYNCS_IN_BALLOT = 2.5;
    /** A term is young for so many of its first heartbeat timeouts. */
    private static final int YOUNG = 2;

    private final ConsensusModule.Context consensus;
    private final Timeouts timeouts;
    private final int members;
    private final IntSupplier lastLeader;
    private final Votes votes;
    private final AtomicLong failed = new AtomicLong();

    private ElectionState state = ElectionState.INIT;
    private boolean isQuick;
    private int ballotFactor = 1;
    private int joinFactor = 1;
    /** Length of the duty cycle that began the ballot, and so synced a vote. */
    private long syncNs;
    /** Heartbeat timeout of the next or the young term. */
    private long patienceNs;
    /** Time since the end of the election; negative = the term is not young. */
    private long ageNs = -1;
    private long lagNs;

    /** Takes the settings of a consensus module before its launch. The last leader is negative while it is unknown. */
    @SuppressWarnings("serial") // nobody stores the generator
    Ballots(final ConsensusModule.Context consensus, final Timeouts timeouts, final int members, final IntSupplier lastLeader,
        final Votes votes) {
        this.votes = votes;
        this.consensus = consensus;
        this.timeouts = timeouts;
        this.members = members;
        this.lastLeader = lastLeader;
        patienceNs = timeouts.heartbeatTimeoutNs();
        consensus.random(new Random() {
            @Override
            public double nextDouble() {
                return delay(super.nextDouble());
            }
        });
    }

    /** Follows the election. Call it after each duty cycle, with the state after it and its length. */
    void onCycle(final ElectionState now, final long cycleNs) {
        adaptPatience(now, cycleNs);
        adaptLag(now, cycleNs);
        if (now == state) {
            if (isQuick && now == ElectionState.CANDIDATE_BALLOT && votes.count() >= members / 2) {
                consensus.electionTimeoutNs(timeouts.electionStatusNs() / QUICK); // the module reads the votes before its timeout
            }
            return;
        }
        if (now != ElectionState.CANDIDATE_BALLOT) {
            votes.clear();
        }
        if (isBallot(now)) {
            syncNs = cycleNs;
        }
        if (now == ElectionState.CLOSED) {
            ballotFactor = 1;
            joinFactor = 1;
            syncNs = 0;
        } else if (isBallot(state) && now == ElectionState.CANVASS) {
            onFailedBallot();
        } else if (isJoining(state) && now == ElectionState.INIT) {
            joinFactor = Math.min(2 * joinFactor, LONGEST_JOIN);
        }
        if (now == ElectionState.CLOSED) {
            isQuick = true;
        } else if (state != ElectionState.CLOSED && now != ElectionState.NOMINATE && now != ElectionState.CANDIDATE_BALLOT) {
            isQuick = false;
        }
        state = now;
        consensus
            .electionTimeoutNs(ballotFactor * timeouts.electionTimeoutNs() / (isQuick && now == ElectionState.CANDIDATE_BALLOT ? QUICK : 1))
            .electionStatusIntervalNs(timeouts.electionStatusNs() / (isQuick ? QUICK : 1))
            .leaderHeartbeatTimeoutNs(
                isJoining(now) ? Math.max(joinFactor * timeouts.heartbeatTimeoutNs(), patienceNs) : timeouts.heartbeatTimeoutNs());
    }

    /** Time by which the clock of the module's timeouts is behind. Aeron has no call that changes the heartbeat timeout. */
    long lagNs() {
        return lagNs;
    }

    /** Number of ballots that have given this member no leader, except quick ones on a fast disk. Any thread. */
    long failed() {
        return failed.get();
    }

    /** Keeps this member from standing, or allows it again. It still votes. */
    void abstains(final boolean value) {
        consensus.appointedLeaderId(value ? (consensus.clusterMemberId() + 1) % members : Aeron.NULL_VALUE);
    }

    private void adaptPatience(final ElectionState now, final long cycleNs) {
        if (state != ElectionState.CLOSED) {
            if (isSyncing(state) || isBallot(now)) {
                raisePatience((long) (SYNCS_IN_BALLOT * cycleNs));
            }
            ageNs = now == ElectionState.CLOSED ? 0 : -1;
        } else if (ageNs >= 0 && now != ElectionState.CLOSED) {
            raisePatience(2 * patienceNs);
        } else if (ageNs >= 0) {
            ageNs += cycleNs;
            if (ageNs > YOUNG * patienceNs) {
                ageNs = -1;
                patienceNs = timeouts.heartbeatTimeoutNs();
            }
        }
    }

    /** The clock runs so slowly that a heartbeat timeout lasts the patience. Then it catches up at twice the speed. */
    private void adaptLag(final ElectionState now, final long cycleNs) {
        if (now == ElectionState.FOLLOWER_CATCHUP || (now == ElectionState.CLOSED && ageNs >= 0)) {
            lagNs += (long) (cycleNs * (1 - (double) timeouts.heartbeatTimeoutNs() / patienceNs));
        } else {
            lagNs = now == ElectionState.CLOSED ? Math.max(0, lagNs - cycleNs) : 0;
        }
    }

    private void raisePatience(final long wantedNs) {
        patienceNs = Math.max(patienceNs, Math.min(wantedNs, LONGEST_PATIENCE * timeouts.heartbeatTimeoutNs()));
    }

    private void onFailedBallot() {
        ballotFactor = Math.min(isQuick ? 1 : 2 * ballotFactor, LONGEST_BALLOT);
        while (ballotFactor * timeouts.electionTimeoutNs() < syncsNs()) {
            ballotFactor *= 2;
        }
        if (isQuick && ballotFactor == 1) {
            return;
        }
        failed.incrementAndGet();
        LOG.warn("A ballot has failed: {} within {} ms. This member took {} ms to sync its vote. The next ballot may take {} ms."
            + " If this repeats, check the disks and the network of all members",
            state == ElectionState.CANDIDATE_BALLOT ? "this member got no majority" : "the candidate did not report a majority",
            ms(consensus.electionTimeoutNs()), ms(syncNs), ms(ballotFactor * timeouts.electionTimeoutNs()));
    }

    /** Time that the disks need for a ballot, if they are as slow as this member's. */
    private long syncsNs() {
        return Math.min((long) (SYNCS_IN_BALLOT * syncNs), LONGEST_BALLOT * timeouts.electionTimeoutNs());
    }

    private static boolean isBallot(final ElectionState state) {
        return state == ElectionState.CANDIDATE_BALLOT || state == ElectionState.FOLLOWER_BALLOT;
    }

    /** Returns true for the last step of an election, in which the module waits for its archive. */
    private static boolean isSyncing(final ElectionState state) {
        return state == ElectionState.LEADER_READY || state == ElectionState.FOLLOWER_READY;
    }

    /** Returns true if a follower waits for a stream of its new leader. Aeron limits that by the heartbeat timeout of its settings. */
    private static boolean isJoining(final ElectionState state) {
        return state == ElectionState.FOLLOWER_LOG_REPLICATION || state == ElectionState.FOLLOWER_CATCHUP_AWAIT
            || state == ElectionState.FOLLOWER_LOG_AWAIT;
    }

    private static long ms(final long ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns);
    }

    /**
     * Multiple of half an election timeout that this member waits before it stands. Nobody knows of a candidate until it has synced its
     * term. So on slow disks, the members stand in their order again, one ballot's syncs apart.
     */
    private double delay(final double random) {
        final int leader = lastLeader.getAsInt();
        final int rank = Math.floorMod(consensus.clusterMemberId() - leader - 1, members);
        if (isQuick && leader >= 0) {
            return (double) rank / members;
        }
        final double turn = 2.0 * syncsNs() / consensus.electionTimeoutNs();
        return rank * turn + random * Math.max(1 - turn, 1.0 / ballotFactor);
    }
}
