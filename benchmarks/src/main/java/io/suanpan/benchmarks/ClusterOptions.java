package io.suanpan.benchmarks;

import static io.suanpan.benchmarks.BenchOptions.require;

import io.suanpan.benchmarks.cluster.Failure;
import io.suanpan.benchmarks.cluster.MemberSettings;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.config.ClusterSettings;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.config.TimeoutsName;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.snapshot.format.Compression;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** Options of a run on a cluster, for {@code @Mixin}. */
final class ClusterOptions {

    private static final int DRILL_MEMBERS = 3;
    /** The default of a node. */
    private static final int HOLDS = 1_000_000;

    @Option(names = "--cluster", paramLabel = "HOST[:PORT],...",
        description = "Measures the running cluster that has these members. It must not have the accounts 1 to --accounts yet.")
    private String cluster;

    @Option(names = "--secret", paramLabel = "FILE", hidden = true, description = "With --cluster HOST: file with the cluster's secret.")
    private Path secret;

    @Option(names = "--members", paramLabel = "1|3|5", defaultValue = "0", hidden = true,
        description = "Starts a cluster with this number of members on this machine, and measures it.")
    int members;

    @Option(names = "--timeouts", paramLabel = "default|fast|patient", defaultValue = "default", hidden = true,
        description = "With --members or --failover-drill: timeouts between members (default ${DEFAULT-VALUE}).")
    TimeoutsName patience;

    @Option(names = "--failover-drill", hidden = true,
        description = "Runs a fault-injection test: starts three members, kills the leader while the Java client pays 5000 orders a "
            + "second (--rate) between 10000 accounts, measures the interruption, and checks that no order was lost or paid twice.")
    boolean drill;

    @Option(names = "--silent-leader", hidden = true,
        description = "With --failover-drill: freezes the leader with SIGSTOP instead, like a machine that stops responding.")
    boolean silent;

    @Option(names = "--planned-stop", hidden = true,
        description = "With --failover-drill: stops the leader with SIGTERM instead, as a planned restart does.")
    boolean planned;

    @Option(names = "--cluster-snapshot", hidden = true,
        description = "Measures how long a cluster of --members in this process applies no commands while it takes a snapshot. Uses "
            + "--accounts, --retained and --snapshot-compression.")
    boolean snapshot;

    @Option(names = "--snapshot-compression", paramLabel = "none|lz4|zstd", defaultValue = "lz4", hidden = true,
        description = "With --cluster-snapshot: compression of the snapshot (default ${DEFAULT-VALUE}).")
    Compression compression;

    boolean isElsewhere() {
        return cluster != null;
    }

    /** The members of a cluster that runs already. */
    List<MemberAddress> elsewhere() {
        try {
            return MemberAddress.parse(cluster, ClusterSettings.DEFAULT_BASE_PORT);
        } catch (final IllegalArgumentException e) {
            throw VerbException.badInput("--cluster: " + e.getMessage());
        }
    }

    /** Settings of a client of that cluster. */
    NodeSettings client() {
        return secret == null ? NodeSettings.defaults() : NodeSettings.parse(MemberSettings.naming(secret));
    }

    void check() {
        require(secret == null || isElsewhere(), "--secret", "needs --cluster HOST; a cluster that a run starts gets its own");
        require(!silent || drill, "--silent-leader", "needs --failover-drill");
        require(!planned || (drill && !silent), "--planned-stop", "needs --failover-drill, without --silent-leader");
        require(members == 0 || members == 1 || members == 3 || members == 5, "--members", "must be 1, 3 or 5");
    }

    Failure failure() {
        if (planned) {
            return Failure.STOP;
        }
        return silent ? Failure.SILENCE : Failure.KILL;
    }

    MemberSettings settings(final RunSettings run, final Path directory) {
        return new MemberSettings(drill ? DRILL_MEMBERS : Math.max(1, members), MemberSettings.anyBasePort(), directory, patience,
            run.population().accounts(), run.retained(), HOLDS);
    }
}
