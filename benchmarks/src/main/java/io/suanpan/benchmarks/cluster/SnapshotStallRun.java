package io.suanpan.benchmarks.cluster;

import io.suanpan.benchmarks.load.AnswerListener;
import io.suanpan.benchmarks.load.Load;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Openings;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.host.OwnCommand;
import io.suanpan.replication.client.ClusterClient;
import io.suanpan.replication.member.ClusterMember;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.state.StateStream;
import io.suanpan.snapshot.format.Compression;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long a cluster applies no commands while its members take a snapshot. A client sends one command after the other
 * through the log until all members have the snapshot; the slowest answer counts. The members share this process.
 */
public final class SnapshotStallRun {
    private static final int ROUNDS = 3;
    private static final long LOOK_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private SnapshotStallRun() {}

    /** Opens the accounts and takes the snapshots, on the calling thread. Of the shape it uses only idle strategy and patience. */
    public static Report run(final Population population, final LoadShape shape, final MemberSettings settings,
        final Compression compression) throws IOException, InterruptedException {
        try (LocalCluster cluster = LocalCluster.start(settings, id -> {
            final ClusterMemberContext context = settings.context(id);
            context.service().snapshots(new StateStream(compression));
            return context;
        })) {
            final List<Double> stallsMs = new ArrayList<>();
            final List<Double> tookMs = new ArrayList<>();
            try (ClusterClient client = cluster.connect()) {
                Load.sendAll(shape, client, new Openings(population), AnswerListener.IGNORED);
                boolean isTaken = LocalCluster.await(() -> cluster.members().stream().allMatch(one -> one.lagBytes() == 0), LOOK_NS);
                while (isTaken && stallsMs.size() < ROUNDS) {
                    System.gc(); // so that earlier garbage does not disturb this snapshot
                    isTaken = takeSnapshot(cluster.members(), client, stallsMs, tookMs);
                }
            }
            final Report report = new Report("cluster-snapshot").put("members", settings.members()).put("accounts", population.accounts())
                .put("retained", settings.transfers()).put("compression", compression.name().toLowerCase(Locale.ROOT))
                .put("stalls_ms", stallsMs).put("longest_ms", stallsMs.stream().mapToDouble(Double::doubleValue).max().orElse(0))
                .put("written_ms", tookMs);
            final long least = cluster.states().stream().mapToLong(MemberState::sequence).min().orElse(0);
            report.check("all snapshots taken", stallsMs.size() == ROUNDS, stallsMs.size() + " of " + ROUNDS);
            report.check("all accounts opened", least >= population.accounts(), "applied sequence " + least);
            cluster.checkState(report, "all members", settings.members(), least);
            return report;
        }
    }

    private static boolean takeSnapshot(
        final List<ClusterMember> members, final ClusterClient client, final List<Double> stallsMs, final List<Double> tookMs) {
        final long before = members.stream().mapToLong(ClusterMember::snapshots).sum();
        final long startNs = System.nanoTime();
        final long[] longestNs = {0};
        final boolean isTaken = LocalCluster.await(() -> members.stream().anyMatch(ClusterMember::requestSnapshot), LOOK_NS)
            && LocalCluster.await(() -> {
                longestNs[0] = Math.max(longestNs[0], answerNs(client));
                return members.stream().mapToLong(ClusterMember::snapshots).sum() == before + members.size();
            }, LOOK_NS);
        if (isTaken) {
            stallsMs.add(longestNs[0] / 1e6);
            tookMs.add((System.nanoTime() - startNs) / 1e6);
        }
        return isTaken;
    }

    private static long answerNs(final ClusterClient client) {
        final long sentNs = System.nanoTime();
        Objects.requireNonNull(OwnCommand.send(client, Command.of(Operation.LOOKUP_ACCOUNT).id(1).build()), "the client is closed").join();
        return System.nanoTime() - sentNs;
    }
}
