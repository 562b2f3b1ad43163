package io.suanpan.node.cluster;

import io.suanpan.node.snapshots.SnapshotResource;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Nodes of a cluster, as an HTTP client sees them. */
public final class ClusterNodes {
    static final Duration ATTEMPT = Duration.ofSeconds(3);
    private static final Duration REPORT = Duration.ofSeconds(30);
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int STARTING = 503;

    private final NodeClient client = new NodeClient();
    private final List<URI> nodes;

    /**
     * Creates the client.
     *
     * @param nodes HTTP addresses, such as {@code http://127.0.0.1:8711}
     */
    public ClusterNodes(final List<URI> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    /** Asks all nodes at the same time, for a few seconds. */
    public ClusterReport ask() {
        return ask(ATTEMPT);
    }

    /**
     * Asks all nodes at the same time. It asks again while a node is late, and waits longer each time.
     *
     * @param deadline time limit, after which a late node is reported as late
     * @throws InterruptedException if the thread is interrupted
     */
    public ClusterReport ask(final Deadline deadline) throws InterruptedException {
        final ClusterReport[] last = new ClusterReport[1];
        return deadline.await(() -> last[0].late() + " to answer", "", () -> {
            last[0] = ask(ATTEMPT.plusMillis(deadline.elapsedMs()));
            return last[0].late().isEmpty() || deadline.isOver() ? last[0] : null;
        });
    }

    private ClusterReport ask(final Duration limit) {
        final List<CompletableFuture<MemberReport>> answers = nodes.stream().map(node -> ask(node, limit)).toList();
        return new ClusterReport(answers.stream().map(CompletableFuture::join).toList());
    }

    private CompletableFuture<MemberReport> ask(final URI node, final Duration limit) {
        return client.get(node, MemberView.PATH, limit).handle((response, failure) -> failure == null ? report(node, response)
            : MemberReport.silent(node, NodeClient.complaint(failure)));
    }

    static MemberReport report(final URI node, final HttpResponse<String> response) {
        return switch (response.statusCode()) {
            case OK -> MemberReport.read(node, response.body());
            case NOT_FOUND -> MemberReport.silent(node, "is not a member of a cluster");
            case STARTING -> MemberReport.silent(node, "is starting, or waits until it may vote: see its log");
            default -> MemberReport.silent(node, NodeClient.isLocked(response) ? NodeClient.LOCKED : "answers " + response.statusCode());
        };
    }

    /**
     * Waits until there is a leader, and returns it.
     *
     * @throws NoAnswerException    if there is no leader in time, or no node runs
     * @throws InterruptedException if the thread is interrupted
     */
    public MemberReport leader(final Deadline deadline) throws InterruptedException {
        return deadline.await(() -> "a leader", "Nothing was changed. See suanpan cluster status.", () -> {
            final ClusterReport report = ask();
            if (report.nodes().stream().allMatch(MemberReport::isDown)) {
                throw new NoAnswerException(report.fault() + ". Start the cluster, or name its nodes with --nodes", null);
            }
            return report.leader();
        });
    }

    /**
     * Requests a snapshot of the cluster.
     *
     * @param leader the cluster's leader
     * @return false = the node has not begun a snapshot for this request
     */
    boolean requestSnapshot(final MemberReport leader) {
        try {
            return client.post(leader.node(), SnapshotResource.PATH, ATTEMPT).join().statusCode() == SnapshotResource.UNDER_WAY;
        } catch (final CompletionException e) {
            return !(e.getCause() instanceof ConnectException);
        }
    }

    /**
     * Lets a node delete the part of its log that no member needs.
     *
     * @param leader   the cluster's leader
     * @param forced   whether to ignore members that are down
     * @param deadline time limit of the subcommand
     * @return its answer: {@code outcome}, {@code log_start}, {@code files}, and {@code reason} if there is one
     * @throws InterruptedException if the thread is interrupted
     */
    public Map<String, String> requestPurge(final MemberReport leader, final boolean forced, final Deadline deadline)
        throws InterruptedException {
        return post(leader, forced ? MemberActs.FORCED_PURGE : MemberActs.PURGE, deadline, "purge its log");
    }

    /**
     * Asks the leader to step down.
     *
     * @param leader   the cluster's leader
     * @param deadline time limit of the subcommand
     * @return its answer: {@code outcome}, and {@code reason} if there is one
     * @throws InterruptedException if the thread is interrupted
     */
    public Map<String, String> requestStepDown(final MemberReport leader, final Deadline deadline) throws InterruptedException {
        return post(leader, MemberActs.STEP_DOWN, deadline, "agree to step down");
    }

    /** Asks for a snapshot, without waiting for it. Only the leader takes one. */
    public void requestSnapshot() {
        for (final URI node : nodes) {
            final var unused = client.post(node, SnapshotResource.PATH, ATTEMPT);
        }
    }

    /** Tells all nodes that a backup is complete. A node that does not answer goes on showing the backup before. */
    public void reportBackup() {
        nodes.stream().map(node -> client.post(node, MemberActs.BACKUP, REPORT).exceptionally(failure -> null)).toList()
            .forEach(CompletableFuture::join);
    }

    private Map<String, String> post(final MemberReport to, final String path, final Deadline deadline, final String what)
        throws InterruptedException {
        return NodeJson.of(to.node(), client.post(to.node(), path, deadline, () -> "member " + to.member() + " to " + what)).values();
    }
}
