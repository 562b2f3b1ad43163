package io.suanpan.benchmarks;

import io.suanpan.benchmarks.cluster.EchoMember;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import io.suanpan.replication.member.ClusterDurability;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.MemberAddress;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code suanpan bench echo-member}: a process that {@code --echo} starts. */
@Command(name = "echo-member", hidden = true, description = "Runs a member that only echoes, until its input ends.")
final class EchoMemberVerb extends Verb {
    @Parameters(index = "0", paramLabel = "ID", description = "Number of this member, from 0.")
    private int id;

    @Parameters(index = "1", paramLabel = "MEMBERS", description = "Number of members on this machine.")
    private int members;

    @Parameters(index = "2", paramLabel = "PORT", description = "First port of the first member.")
    private int basePort;

    @Parameters(index = "3", paramLabel = "cluster|cluster+disk", description = "Durability of the log.")
    private String durability;

    @Parameters(index = "4", paramLabel = "DIR", description = "Directory of the log.")
    private Path directory;

    @Override
    public Integer call() throws IOException {
        EchoMember.run(new ClusterMemberContext().memberId(id).members(MemberAddress.local(members, basePort)).directory(directory)
            .durability("cluster".equals(durability) ? ClusterDurability.CLUSTER : ClusterDurability.CLUSTER_DISK), System.in);
        return ExitCode.OK;
    }
}
