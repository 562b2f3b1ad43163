package io.suanpan.replication.member;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.suanpan.replication.driver.MemberThreads.Part;
import io.suanpan.replication.lead.Positions.Place;
import io.suanpan.replication.service.LedgerService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;

/** Work that this program adds to each duty cycle of Aeron's consensus module, and the place in the cluster that follows from it. */
final class MemberConsensus {
    private final AtomicLong cycles = new AtomicLong();
    private final AtomicLong cycleNs = new AtomicLong(System.nanoTime());
    private final ConsensusModule.Context consensus;
    private final Timeouts timeouts;
    private final boolean isAlone;
    /** The media driver would give up a consensus module that is silent for longer. */
    private final long longestAwayNs;
    private final LongPredicate areOthersElecting;
    private final ClusterTime clock;
    private final Ballots ballots;
    private final CatchUpEnd catchUpEnd;
    private final JoinWatch joinWatch;

    private boolean abstains;
    private long backNs;
    private volatile boolean givesWay;

    /**
     * Takes the settings of a consensus module before its launch.
     *
     * @param areOthersElecting tells whether the others are still electing the leader after a term
     */
    MemberConsensus(final ConsensusModule.Context consensus, final ClusterMemberContext context, final MemberParts parts,
        final LedgerService service, final LongPredicate areOthersElecting) {
        this.consensus = consensus;
        this.areOthersElecting = areOthersElecting;
        timeouts = context.timeouts();
        isAlone = context.members().size() == 1;
        longestAwayNs = parts.driverClock().silenceNs() * 3 / 4;
        clock = parts.time();
        ballots = new Ballots(consensus, timeouts, context.members().size(), service::leaderMemberId, parts.threads().votes());
        catchUpEnd = new CatchUpEnd(consensus, context.address(), timeouts.heartbeatTimeoutNs(), service::hasBothStreams);
        joinWatch = new JoinWatch(timeouts.imageLivenessNs() + timeouts.heartbeatTimeoutNs(), service::cycles, service::logPosition);
        consensus.clusterTimeConsumerSupplier(unused -> time -> onCycle())
            .idleStrategySupplier(() -> joinWatch.watching(parts.threads().idle(Part.CONSENSUS)));
    }

    /** Place of this member. A module that is silent for a heartbeat timeout has lost it, although it does not know yet. Any thread. */
    Place place(final MemberCounters counters) {
        if (givesWay || (!isAlone && System.nanoTime() - cycleNs.get() > timeouts.heartbeatTimeoutNs())) {
            return Place.OUTSIDE;
        }
        return switch (ElectionState.get(counters.election())) {
            case CLOSED -> counters.role().get() == Cluster.Role.LEADER.code() ? Place.LEADER : Place.FOLLOWER;
            case LEADER_LOG_REPLICATION, LEADER_READY -> Place.ELECTED;
            default -> Place.OUTSIDE;
        };
    }

    /** Duty cycles so far. Any thread. */
    long cycles() {
        return cycles.get();
    }

    /** See {@link Ballots#failed}. Any thread. */
    long failedBallots() {
        return ballots.failed();
    }

    /** See {@link JoinWatch}. Any thread. */
    boolean isStuck() {
        return joinWatch.isStuck();
    }

    /** Begins or ends a silence of the module. A step-down would need the disk. Any thread. */
    void givesWay(final boolean value) {
        givesWay = value;
    }

    private void onCycle() {
        final long nowNs = System.nanoTime();
        final ElectionState state = ElectionState.get(consensus.electionStateCounter());
        ballots.onCycle(state, nowNs - cycleNs.getPlain());
        clock.lagNs(ballots.lagNs());
        cycles.lazySet(cycles.getPlain() + 1);
        cycleNs.lazySet(nowNs);
        joinWatch.onCycle(state, nowNs);
        catchUpEnd.onCycle(state, nowNs);
        if (givesWay) {
            stayAway(nowNs);
            givesWay = false;
            backNs = System.nanoTime();
            abstain(true);
        } else if (abstains && nowNs - backNs > timeouts.heartbeatTimeoutNs()) {
            abstain(false);
        }
    }

    /** After its silence, the module reads the old messages of the election first. They would make it stand, and depose the new leader. */
    private void abstain(final boolean value) {
        abstains = value;
        ballots.abstains(value);
    }

    /** This member may have the longest log, so it would win an election that it comes back to. */
    private void stayAway(final long sinceNs) {
        final long term = consensus.leadershipTermIdCounter().get();
        long awayNs = 0;
        while (givesWay && awayNs < longestAwayNs && (awayNs < timeouts.awayNs() || areOthersElecting.test(term))) {
            LockSupport.parkNanos(timeouts.heartbeatIntervalNs());
            awayNs = System.nanoTime() - sinceNs;
        }
    }
}
