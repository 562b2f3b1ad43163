package io.suanpan.node.cli.cluster;

import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.cli.WaitOption;
import io.suanpan.node.cluster.ClusterNodes;
import io.suanpan.node.cluster.ClusterReport;
import io.suanpan.node.cluster.Deadline;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan cluster purge}: deletes the part of the log that no member needs, on all members. */
@Command(name = "purge",
    description = "Deletes the part of the Raft log that no member needs: the part before the oldest snapshot that all members keep.",
    footer = {"", "After that, a member, standby or backup that is empty or too far behind fetches the books of the members.",
        "Exit code 1 if the leader refuses, for example because a member is down, or if a member does not follow in time."})
public final class ClusterPurgeVerb extends Verb {
    @Mixin
    private NodeOptions nodes;

    @Option(names = "--force", order = Verb.RARE, description = "Delete the log even if a member that is down needs it.")
    private boolean forced;

    @Mixin
    private final WaitOption wait = new WaitOption(60);

    @Override
    public Integer call() throws InterruptedException {
        final Deadline deadline = wait.start(spec);
        final ClusterNodes cluster = nodes.nodes();
        final Map<String, String> answer = cluster.requestPurge(cluster.leader(deadline), forced, deadline);
        if (!answer.containsKey("log_start") || "refused".equals(answer.get("outcome"))) {
            throw VerbException.failed("the log was not purged: " + answer.get("reason"), null);
        }
        out().println(answer.get("outcome").equals("purged") ? "log files that the leader has deleted: " + answer.get("files")
            : "nothing to delete: the members need all log files");
        if (answer.containsKey("reason")) {
            out().println(answer.get("reason"));
        }
        return await(cluster, Long.parseLong(answer.get("log_start")), deadline) ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Waits for the members that answer, and reports the others. */
    private boolean await(final ClusterNodes cluster, final long logStart, final Deadline deadline) throws InterruptedException {
        final ClusterReport report = deadline.await(() -> "the other members to delete their log files", "", () -> {
            final ClusterReport now = cluster.ask();
            return hasFollowed(now, logStart) || deadline.isOver() ? now : null;
        });
        report.nodes().forEach(node -> out().println(node.fault() != null ? node.node() + " " + node.fault()
            : String.format(Locale.ROOT, "member %d: the log begins at %,d%s", node.member(), node.logStart(),
                node.logStart() < logStart ? ", earlier than on the leader; it may still follow" : "")));
        return hasFollowed(report, logStart);
    }

    private static boolean hasFollowed(final ClusterReport report, final long logStart) {
        return report.nodes().stream().allMatch(node -> node.fault() != null || node.logStart() >= logStart);
    }
}
