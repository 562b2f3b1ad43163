package io.suanpan.benchmarks.cluster;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.Target;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Cluster that is started for a run. In addition to the checks of every run, all members must end in the same state. */
public final class LocalTarget extends ClusterTarget {
    private final LocalCluster cluster;
    private final MemberSettings members;
    private final boolean together;

    private LocalTarget(final LocalCluster cluster, final MemberSettings members, final boolean together, final boolean ipc) {
        super(cluster.connect(ipc), cluster);
        this.cluster = cluster;
        this.members = members;
        this.together = together;
    }

    /**
     * Starts the members.
     *
     * @param together whether they share this process
     * @param ipc      whether the client reaches a single member through shared memory
     */
    public static Target start(final MemberSettings members, final boolean together, final boolean ipc) throws IOException {
        return new LocalTarget(LocalCluster.start(members, together), members, together, ipc);
    }

    @Override
    public Supplier<Map<String, Double>> meterProcesses() {
        final List<MemberState> before = cluster.states();
        return () -> {
            final List<MemberState> after = cluster.states();
            return together || before.size() != after.size() ? Map.of() : IntStream.range(0, after.size()).boxed()
                .collect(Collectors.groupingBy(id -> after.get(id).leads() ? "leader" : "follower",
                    Collectors.averagingLong(id -> after.get(id).cpuNs() - before.get(id).cpuNs())));
        };
    }

    @Override
    public void check(final Report report) {
        cluster.checkState(report, "all members", members.members(), state().sequence());
    }
}
