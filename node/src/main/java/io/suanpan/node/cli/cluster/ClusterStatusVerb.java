package io.suanpan.node.cli.cluster;

import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.WaitOption;
import io.suanpan.node.cluster.ClusterReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code suanpan cluster status}: shows each node's role and progress, and whether their state digests match. */
@Command(name = "status", description = "Prints each member's role, Raft term, applied sequence, lag, journal and state digest.",
    footer = {"", "It retries until every member has answered or --wait has elapsed. Exit code 1 if a member does not answer or is not "
        + "ready, if there is not exactly one leader, or if two members differ in their lists of members, their books, or their "
        + "states at the same sequence."})
public final class ClusterStatusVerb extends Verb {
    @Mixin
    private NodeOptions nodes;

    @Mixin
    private final WaitOption wait = new WaitOption(10);

    @Mixin
    private OutputFormat.Choice choice;

    @Override
    public Integer call() throws InterruptedException {
        final ClusterReport report = nodes.nodes().ask(wait.start(spec));
        out().print(choice.isJson() ? report.json() : report.text());
        return report.fault() == null ? ExitCode.OK : ExitCode.FAILED;
    }
}
