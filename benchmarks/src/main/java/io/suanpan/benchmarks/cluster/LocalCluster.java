package io.suanpan.benchmarks.cluster;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.node.cluster.ClusterNodes;
import io.suanpan.node.cluster.MemberReport;
import io.suanpan.node.local.MemberProcesses;
import io.suanpan.replication.client.AeronSessionContext;
import io.suanpan.replication.client.AeronSessions;
import io.suanpan.replication.client.ClusterClient;
import io.suanpan.replication.client.ClusterClientContext;
import io.suanpan.replication.member.ClusterMember;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.MemberAddress;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

/**
 * Cluster that exists for one measurement. Its members are all in this process, or real nodes in processes of their own.
 * One thread; another thread may kill members.
 */
final class LocalCluster implements AutoCloseable {
    private static final long PATIENCE_S = 120;
    private static final long BETWEEN_LOOKS_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int WINDOW_BYTES = 2 << 20;
    private static final int TERM_BYTES = 16 << 20;

    private final MemberSettings settings;
    private final ClusterNodes nodes;
    private final List<ClusterMember> members = new ArrayList<>();
    private MemberProcesses processes;
    private AeronSessions sessions;

    private LocalCluster(final MemberSettings settings) {
        this.settings = settings;
        this.nodes = settings.nodes();
    }

    /** Starts real nodes, and waits for a leader. */
    static LocalCluster start(final MemberSettings settings) throws IOException {
        return start(settings, null);
    }

    /** As {@link #start(MemberSettings)}, with the settings of members in this process by id; null = real nodes. */
    static LocalCluster start(final MemberSettings settings, final IntFunction<ClusterMemberContext> contexts) throws IOException {
        final LocalCluster cluster = new LocalCluster(settings);
        try {
            if (contexts != null) {
                IntStream.range(0, settings.members()).mapToObj(contexts).map(ClusterMember::launch).forEach(cluster.members::add);
            } else {
                cluster.processes = settings.processes();
                cluster.processes.start();
            }
            if (!await(() -> cluster.states().stream().anyMatch(MemberState::leads), BETWEEN_LOOKS_NS)) {
                throw new IllegalStateException("the cluster has no leader after " + PATIENCE_S + " s");
            }
            return cluster;
        } catch (final IOException | RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    /** Creates the one client. Close it before the cluster. */
    ClusterClient connect() {
        sessions = new AeronSessions(overUdp(settings.addresses()).secret(settings.secret()));
        return new ClusterClient(new ClusterClientContext(), sessions);
    }

    /** Settings of a client of members on this machine. */
    static AeronSessionContext overUdp(final List<MemberAddress> addresses) {
        return new AeronSessionContext().ingressEndpoints(MemberAddress.ingressEndpoints(addresses))
            .udp("localhost", TERM_BYTES, MemberAddress.mtuBytes(addresses)).windowBytes(WINDOW_BYTES);
    }

    /** Members that run in this process. */
    List<ClusterMember> members() {
        return members;
    }

    /** States of all running members. */
    List<MemberState> states() {
        return processes == null ? members.stream().map(MemberState::of).toList()
            : nodes.ask().nodes().stream().filter(node -> node.fault() == null)
                .map(node -> MemberState.of(node)).toList();
    }

    /** Waits until the running members have applied a command, and checks their number and that their states are equal. */
    void checkState(final Report report, final String who, final int count, final long sequence) {
        final boolean haveApplied = await(() -> states().stream().allMatch(state -> state.sequence() >= sequence), BETWEEN_LOOKS_NS);
        final List<MemberState> states = states();
        report.check(who + " in one state",
            haveApplied && states.size() == count && states.stream().map(MemberState::digest).distinct().count() == 1,
            states.stream().map(state -> "digest " + Long.toHexString(state.digest()) + " at " + state.sequence()).toList().toString());
    }

    /** Waits for a limited time; false = the condition did not come true. */
    static boolean await(final BooleanSupplier condition, final long betweenLooksNs) {
        final long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            LockSupport.parkNanos(betweenLooksNs);
        }
        return true;
    }

    /** Id of the leader among members that have their own processes. Waits during an election. */
    int leader() {
        final List<Integer> leaders = new ArrayList<>();
        if (!await(() -> leaders.addAll(nodes.ask().nodes().stream().filter(MemberReport::leads).map(MemberReport::member).toList()),
            BETWEEN_LOOKS_NS)) {
            throw new IllegalStateException("the cluster has no leader after " + PATIENCE_S + " s");
        }
        return leaders.get(0);
    }

    /** Stops a member that has its own process, and returns when it is down. */
    void stop(final int id, final Failure failure) {
        try {
            new ProcessBuilder("sh", "-c", "kill -" + failure.signal + ' ' + processes.process(id).pid()).inheritIO().start().onExit()
                .join();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot run sh, to stop member " + id, e);
        }
        if (failure == Failure.STOP) {
            await(() -> !processes.process(id).isAlive(), BETWEEN_LOOKS_NS);
        }
    }

    /** Kills a member that has its own process. */
    void kill(final int id) {
        processes.process(id).destroyForcibly();
    }

    /** Ends all members, and removes what killed ones have left in memory. */
    @Override
    public void close() {
        CloseHelper.close(sessions);
        CloseHelper.closeAll(members);
        if (processes != null) {
            try (MemberProcesses left = processes) {
                left.stop();
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        settings.addresses().forEach(member -> IoUtil.delete(new File(member.driverDirectory()), true));
    }
}
