package io.suanpan.benchmarks.cluster;

import io.aeron.cluster.service.Cluster;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.node.cluster.MemberReport;
import io.suanpan.replication.member.ClusterMember;

/**
 * State of a member: role and progress.
 *
 * @param leads    whether it is the leader
 * @param sequence last applied command
 * @param digest   digest of the whole state after that command
 */
record MemberState(boolean leads, long sequence, long digest) {

    /** Of a member in this process. */
    static MemberState of(final ClusterMember member) {
        final LedgerProgress.Reading reading = member.service().progress();
        return new MemberState(
            member.service().role() == Cluster.Role.LEADER, reading.sequence(), reading.digest());
    }

    /** Of a member in its own process. */
    static MemberState of(final MemberReport report) {
        return new MemberState(report.leads(), report.sequence(), Long.parseUnsignedLong(report.digest(), 16));
    }
}
