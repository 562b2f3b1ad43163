package io.suanpan.replication.member;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.util.Random;
import java.util.function.IntSupplier;

/**
 * Timing of this member's part in elections. The first ballot after the loss of a leader is quick: the members stand in the order of their
 * ids behind that leader, and a candidate with a majority waits only briefly for further votes. Later ballots, and those after a start,
 * have Aeron's random delays and the full timeout. The rules of voting are always Aeron's.
 *
 * <p>The consensus module's thread, which reads these settings anew at each step of an election.
 */
final class Ballots {
    /** A quick ballot takes this part of the usual times. */
    private static final int QUICK = 5;

    private final ConsensusModule.Context consensus;
    private final Timeouts timeouts;
    private final int members;
    private final IntSupplier lastLeader;

    private ElectionState state = ElectionState.INIT;
    private boolean isQuick;

    /** Takes the settings of a consensus module before its launch. The last leader is negative while it is unknown. */
    @SuppressWarnings("serial") // nobody stores the generator
    Ballots(final ConsensusModule.Context consensus, final Timeouts timeouts, final int members, final IntSupplier lastLeader) {
        this.consensus = consensus;
        this.timeouts = timeouts;
        this.members = members;
        this.lastLeader = lastLeader;
        consensus.random(new Random() {
            @Override
            public double nextDouble() {
                return delay(super.nextDouble());
            }
        });
    }

    /** Follows the election. Call it after each duty cycle. */
    void onCycle() {
        final ElectionState now = ElectionState.get(consensus.electionStateCounter());
        if (now == state) {
            return;
        }
        if (now == ElectionState.CLOSED) {
            isQuick = true;
        } else if (state != ElectionState.CLOSED && now != ElectionState.NOMINATE && now != ElectionState.CANDIDATE_BALLOT) {
            isQuick = false;
        }
        state = now;
        consensus.electionTimeoutNs(timeouts.electionTimeoutNs() / (isQuick && now == ElectionState.CANDIDATE_BALLOT ? QUICK : 1))
            .electionStatusIntervalNs(timeouts.electionStatusNs() / (isQuick ? QUICK : 1));
    }

    /** Share of half an election timeout that this member waits before it stands. */
    private double delay(final double random) {
        final int leader = lastLeader.getAsInt();
        return !isQuick || leader < 0 ? random : (double) Math.floorMod(consensus.clusterMemberId() - leader - 1, members) / members;
    }
}
