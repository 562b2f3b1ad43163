package io.suanpan.node.cluster;

import static io.suanpan.http.Meter.counter;
import static io.suanpan.http.Meter.gauge;

import io.suanpan.http.Meter;
import io.suanpan.node.compose.MemberNode;
import io.suanpan.replication.client.ClientState;
import io.suanpan.replication.client.ClusterClientStatus;
import io.suanpan.replication.member.ClusterMember;
import java.util.List;

/** Metrics of a cluster member. */
public final class MemberMeters {
    private static final double NS_IN_S = 1e9;

    private MemberMeters() {}

    /** Metrics of a member, and of the client behind its ports. */
    public static List<Meter> of(final MemberNode node) {
        final ClusterMember member = node.member();
        final ClusterClientStatus client = node.client().status();
        return List.of(
            gauge("suanpan_cluster_members", "Members in cluster.members.", node.context().members()::size),
            gauge("suanpan_cluster_member_id", "Number of this member.", node.context()::memberId),
            gauge("suanpan_cluster_term", "Leadership term; -1 before the first.", member::term),
            gauge("suanpan_cluster_connected", "1 while this member is connected to a leader.",
                () -> client.state() == ClientState.CONNECTED ? 1 : 0),
            gauge("suanpan_cluster_lag_bytes", "Committed bytes of the log that this member has not applied yet.", member::lagBytes),
            gauge("suanpan_cluster_wait_seconds", "Time for which this member's disk, ledger or consensus module has held up the log now.",
                () -> member.watch().pulse().waitNs() / NS_IN_S),
            counter("suanpan_cluster_gave_way_total", "Times that this member has given up leadership automatically.",
                member.watch()::gaveWay),
            counter("suanpan_cluster_ballots_failed_total", "Ballots that have given this member no leader.", member::failedBallots),
            gauge("suanpan_journal_sequence", "Last sequence in this member's journal.", member::journaled),
            counter("suanpan_cluster_snapshots_total", "Snapshots that the cluster has taken.", member::snapshots),
            counter("suanpan_cluster_snapshots_failed_total",
                "Requests for a snapshot that came to nothing, and snapshots that this member could not finish.",
                () -> member.upkeep().failures() + member.service().failedSnapshots()),
            Meter.flag("suanpan_cluster_log_cut", "1 if this member has started with a log that may lack its end.", member::wasLogCut),
            gauge("suanpan_cluster_log_start", "Position at which this member's log begins.", member.upkeep()::logStart),
            counter("suanpan_cluster_log_write_seconds_total", "Time spent writing the log and snapshots to disk.",
                () -> member.writeNs() / NS_IN_S),
            gauge("suanpan_cluster_log_write_max_seconds", "Longest single write of the log or a snapshot.",
                () -> member.longestWriteNs() / NS_IN_S),
            counter("suanpan_cluster_refused_total", "Refused sessions and requests.", member::refused),
            counter("suanpan_cluster_errors_total", "Errors that Aeron reported.", member::errors),
            counter("suanpan_local_reads_total", "Reads that this member answered from its own state.", node.host().reads()::answered),
            counter("suanpan_local_reads_overloaded_total", "Reads of its own state that were refused as overloaded.",
                node.host().reads()::overloaded),
            counter("suanpan_client_answered_total", "Answered commands of this member's HTTP server.", client::answered),
            counter("suanpan_client_unknown_total", "Commands of this member's HTTP server with an unknown outcome.", client::unknown),
            counter("suanpan_client_resent_total", "Commands of this member's HTTP server that were sent again.", client::resent),
            counter("suanpan_client_elections_total", "Changes of the leader that this member's HTTP server has seen.", client::elections),
            counter("suanpan_client_sessions_total", "Sessions that this member's HTTP server has opened.", client::sessions));
    }
}
