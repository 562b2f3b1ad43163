package io.suanpan.node.cluster;

import java.util.HashMap;
import java.util.Map;

/**
 * Snapshot of a cluster, from the request until the leader has it. A leader that steps down forgets the request, unless
 * it is already in the log. Therefore the next leader gets the request once more, if it has not taken a snapshot
 * meanwhile.
 */
public final class ClusterSnapshot {
    private final ClusterNodes cluster;
    /** Snapshots of each member at the first request, or when it was first seen after that. */
    private final Map<Integer, Long> before = new HashMap<>();
    private long askedTerm = Long.MIN_VALUE;
    private String awaited = "a leader";

    /** Creates a snapshot of these nodes. */
    public ClusterSnapshot(final ClusterNodes cluster) {
        this.cluster = cluster;
    }

    /**
     * Requests a snapshot and waits for it.
     *
     * @param deadline time limit of the subcommand
     * @return the leader that has the snapshot
     * @throws NoAnswerException    if there is no snapshot in time
     * @throws InterruptedException if the thread is interrupted
     */
    public MemberReport take(final Deadline deadline) throws InterruptedException {
        cluster.leader(deadline);
        return deadline.await(() -> awaited,
            "The snapshot may still come. Before you ask again, check suanpan cluster status and the leader's log.",
            this::look);
    }

    private MemberReport look() {
        final ClusterReport report = cluster.ask();
        // A restarted member counts from 0.
        report.nodes().stream().filter(node -> node.fault() == null)
            .forEach(node -> before.merge(node.member(), node.snapshots(), Math::min));
        final MemberReport leader = report.leader();
        if (leader == null) {
            awaited = "a leader";
            return null;
        }
        awaited = "member " + leader.member() + " to take the snapshot";
        if (askedTerm == Long.MIN_VALUE) { // a snapshot that began before the request lacks the newest commands
            report.nodes().stream().filter(node -> node.fault() == null).forEach(node -> before.put(node.member(), node.snapshots()));
        } else if (leader.snapshots() > before.get(leader.member())) {
            return leader;
        }
        if (leader.term() != askedTerm && cluster.requestSnapshot(leader)) {
            askedTerm = leader.term();
        }
        return null;
    }
}
