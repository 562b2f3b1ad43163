package io.suanpan.node.cli.cluster;

import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.replication.member.ClusterFiles;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code suanpan cluster}: commands for clusters, in which each member has the whole state. */
@Command(name = "cluster", description = "Starts a Raft cluster on this machine, or operates any cluster.",
    subcommands = {
        ClusterStartVerb.class,
        ClusterSecretVerb.class,
        ClusterStatusVerb.class,
        ClusterSnapshotVerb.class,
        ClusterPurgeVerb.class,
        ClusterStepDownVerb.class,
        ClusterBackupVerb.class,
        ClusterSeedVerb.class,
        ClusterForgetVerb.class,
        ClusterChangeVerb.Replace.class,
        ClusterChangeVerb.Resize.class,
        ClusterConvertVerb.class,
        ClusterVerb.DescribeVerb.class,
    },
    footer = {"", "To run members on several machines, start each with suanpan serve and set cluster.members and cluster.secret."})
public final class ClusterVerb extends Verb {
    /** {@code suanpan cluster describe}: describes a member's directory. */
    @Command(name = "describe", description = "Prints the cluster data in a member's directory: terms, snapshots, mark files.",
        footer = {"", "The member may be running. The output is that of Aeron's ClusterTool."})
    static final class DescribeVerb extends Verb {
        @Option(names = "--data", paramLabel = "DIR", defaultValue = "data", description = "Directory of the member (default: ./data).")
        private Path data;

        @Override
        public Integer call() {
            final ClusterFiles files = new ClusterFiles(data);
            if (!files.exist()) {
                throw VerbException.badInput(data + ": is not the directory of a cluster member");
            }
            final ByteArrayOutputStream text = new ByteArrayOutputStream();
            files.describe(new PrintStream(text, true, StandardCharsets.UTF_8));
            out().print(text.toString(StandardCharsets.UTF_8));
            return ExitCode.OK;
        }
    }
}
