package io.suanpan.node.cli.cluster;

import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.WaitOption;
import io.suanpan.node.cluster.ClusterSnapshot;
import io.suanpan.node.cluster.Deadline;
import io.suanpan.node.cluster.MemberReport;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code suanpan cluster snapshot}: lets all members take a snapshot at the same log position. */
@Command(name = "snapshot", description = "Takes a snapshot on all members, and waits until the leader has it.",
    footer = {"", "The cluster keeps processing commands. A member that restarts loads its newest snapshot and replays the log after it.",
        "If the leader changes, the new leader is asked, unless the snapshot was already taken."})
public final class ClusterSnapshotVerb extends Verb {
    @Mixin
    private NodeOptions nodes;

    @Mixin
    private final WaitOption wait = new WaitOption(60);

    @Override
    public Integer call() throws InterruptedException {
        final Deadline deadline = wait.start(spec);
        final MemberReport leader = new ClusterSnapshot(nodes.nodes()).take(deadline);
        out().printf(Locale.ROOT, "snapshot taken in %d ms, at sequence %d or earlier%n", deadline.elapsedMs(), leader.sequence());
        return ExitCode.OK;
    }
}
