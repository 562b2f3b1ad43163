package io.suanpan.benchmarks;

import static io.suanpan.benchmarks.BenchOptions.require;

import io.suanpan.benchmarks.cluster.FailoverDrill;
import io.suanpan.benchmarks.cluster.MemberSettings;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.config.ClusterSettings;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.config.TimeoutsName;
import io.suanpan.replication.member.MemberAddress;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** Options of a run on a cluster, for {@code @Mixin}. */
final class ClusterOptions {
    /** Default rate while the leader is killed, in commands per second. */
    static final double DRILL_RATE = 20_000;

    private static final int DRILL_MEMBERS = 3;

    @Option(names = "--cluster", paramLabel = "HOST[:PORT],...", arity = "0..1", fallbackValue = "",
        description = "Measures the running cluster that has these members. It must not have the accounts 1 to --accounts yet. Without "
            + "members: runs all benchmarks of clusters on this machine, as --suite does.")
    private String cluster;

    @Option(names = "--secret", paramLabel = "FILE", hidden = true, description = "With --cluster HOST: file with the cluster's secret.")
    private Path secret;

    @Option(names = "--members", paramLabel = "1|3|5", defaultValue = "0", hidden = true,
        description = "Starts a cluster with this number of members on this machine, and measures it.")
    int members;

    @Option(names = "--together", hidden = true, description = "With --members: starts all members in this process.")
    boolean together;

    @Option(names = "--ipc", hidden = true, description = "With --members 1: connects through shared memory instead of UDP.")
    boolean ipc;

    @Option(names = "--no-member-journals", hidden = true, description = "With --together: members keep no journals beside their logs.")
    private boolean noJournals;

    @Option(names = "--timeouts", paramLabel = "default|fast|patient", defaultValue = "default", hidden = true,
        description = "With --members or --failover-drill: timeouts between members (default ${DEFAULT-VALUE}).")
    TimeoutsName patience;

    @Option(names = "--failover-drill", hidden = true,
        description = "Runs a fault-injection test: starts three members, kills the leader under load (20000 commands a second, or "
            + "--rate), measures the interruption, and checks that no command was lost or applied twice. With --scenario orders, the Java "
            + "client pays 5000 orders a second between 10000 accounts.")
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

    boolean isSuite() {
        return "".equals(cluster);
    }

    boolean isElsewhere() {
        return cluster != null && !cluster.isEmpty();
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

    /** Whether the run starts a cluster on this machine. */
    boolean isLocal() {
        return members != 0 || drill || snapshot;
    }

    void check() {
        require(!(isElsewhere() && isLocal()), "--cluster HOST measures a running cluster",
            "remove --members, --failover-drill and --cluster-snapshot");
        require(secret == null || isElsewhere(), "--secret", "needs --cluster HOST; a cluster that a run starts gets its own");
        require(!noJournals || together || snapshot, "--no-member-journals", "needs --together, because nodes always keep a journal");
        require(!silent || drill, "--silent-leader", "needs --failover-drill");
        require(!planned || (drill && !silent), "--planned-stop", "needs --failover-drill, without --silent-leader");
        require(!ipc || members == 1, "--ipc", "needs --members 1");
        require(members == 0 || members == 1 || members == 3 || members == 5, "--members", "must be 1, 3 or 5");
    }

    FailoverDrill.Failure failure() {
        if (planned) {
            return FailoverDrill.Failure.STOP;
        }
        return silent ? FailoverDrill.Failure.SILENCE : FailoverDrill.Failure.KILL;
    }

    MemberSettings settings(final RunSettings run, final Path directory) {
        return new MemberSettings(drill ? DRILL_MEMBERS : Math.max(1, members), MemberSettings.anyBasePort(), directory, patience,
            !noJournals, run.population().accounts(), run.retained(), run.holds());
    }
}
