package io.suanpan.node.cli.cluster;

import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.cli.WaitOption;
import io.suanpan.node.cluster.ClusterNodes;
import io.suanpan.node.cluster.ClusterReport;
import io.suanpan.node.cluster.Deadline;
import io.suanpan.node.cluster.MemberReport;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code suanpan cluster step-down}: lets the leader step down, so that another member is elected. */
@Command(name = "step-down", description = "Makes the leader step down, so that another member becomes the leader.",
    footer = {"", "Commands wait until the election is over; none is lost. The cluster chooses the new leader.",
        "Exit code 1 if there is no quorum without the old leader, or if the old leader does not rejoin in time."})
public final class ClusterStepDownVerb extends Verb {
    @Mixin
    private NodeOptions nodes;

    @Mixin
    private final WaitOption wait = new WaitOption(60);

    @Override
    public Integer call() throws InterruptedException {
        final Deadline deadline = wait.start(spec);
        final ClusterNodes cluster = nodes.nodes();
        final MemberReport before = cluster.leader(deadline);
        final Map<String, String> answer = cluster.requestStepDown(before, deadline);
        if (!"under_way".equals(answer.get("outcome"))) {
            throw VerbException.failed("member " + before.member() + " does not step down: " + answer.get("reason"), null);
        }
        final MemberReport leader = deadline.await(() -> "another member to replace member " + before.member(),
            "Member " + before.member() + " has left the cluster for a moment and comes back automatically. See suanpan cluster status.",
            () -> successor(cluster.ask(), before));
        out().printf(Locale.ROOT, "member %d is the leader of term %d, after %d ms%n", leader.member(), leader.term(),
            deadline.elapsedMs());
        deadline.await(() -> "member " + before.member() + " to come back as a follower",
            "It may still come back. See suanpan cluster status, and the log of member " + before.member() + ".",
            () -> cluster.ask().nodes().stream().anyMatch(node -> isBack(node, before)) ? before : null);
        out().printf(Locale.ROOT, "member %d is back as a follower, after %d ms%n", before.member(), deadline.elapsedMs());
        return ExitCode.OK;
    }

    private static MemberReport successor(final ClusterReport report, final MemberReport before) {
        final MemberReport leader = report.leader();
        return leader != null && leader.member() != before.member() && leader.term() > before.term() ? leader : null;
    }

    private static boolean isBack(final MemberReport node, final MemberReport before) {
        return node.fault() == null && node.member() == before.member() && node.hasLeader() && node.term() > before.term();
    }
}
