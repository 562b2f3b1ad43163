package io.suanpan.replication.member;

import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.suanpan.replication.driver.DriverCounters;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Counters of a member's consensus module and archive. Any thread, also while the member ends and after that.
 *
 * @param election       state of a running election
 * @param role           role of the consensus module, which the service learns later
 * @param term           newest leadership term that this member knows
 * @param commitPosition end of the agreed part of the log, as far as this member knows
 * @param snapshots      number of snapshots since the start
 * @param control        receives requests to the whole cluster, on the leader
 * @param nodeControl    receives requests to this member
 * @param writeNs        time that the archive has spent writing
 * @param longestWriteNs longest of these writes
 * @param driver         all counters of the media driver
 */
record MemberCounters(
    AtomicCounter election, AtomicCounter role, AtomicCounter term, AtomicCounter commitPosition, AtomicCounter snapshots,
    AtomicCounter control, AtomicCounter nodeControl, AtomicCounter writeNs, AtomicCounter longestWriteNs, DriverCounters driver) {

    static MemberCounters of(final ConsensusModule.Context consensus, final Archive.Context archive) {
        final DriverCounters counters = new DriverCounters(consensus.aeronDirectoryName());
        return new MemberCounters(counters.of(consensus.electionStateCounter()), counters.of(consensus.clusterNodeRoleCounter()),
            counters.of(consensus.leadershipTermIdCounter()), counters.of(consensus.commitPositionCounter()),
            counters.of(consensus.snapshotCounter()),
            counters.of(consensus.controlToggleCounter()), counters.of(consensus.nodeControlToggleCounter()),
            counters.of(archive.totalWriteTimeCounter()), counters.of(archive.maxWriteTimeCounter()), counters);
    }

    /** Whether no election is running. */
    boolean hasJoined() {
        return ElectionState.get(election) == ElectionState.CLOSED;
    }
}
