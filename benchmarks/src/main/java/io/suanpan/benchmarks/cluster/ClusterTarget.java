package io.suanpan.benchmarks.cluster;

import io.suanpan.benchmarks.run.FrameTarget;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.node.compose.ClusterConnection;
import io.suanpan.replication.client.ClientState;
import java.util.List;
import org.agrona.CloseHelper;

/** Cluster that runs already, seen through one client. Its processes and digests are not visible. */
public final class ClusterTarget extends FrameTarget {
    private final ClusterConnection connection;

    /** Measures through a connection, and closes it. */
    public ClusterTarget(final RunSettings settings, final ClusterConnection connection) {
        super(settings.orders().legs());
        this.connection = connection;
    }

    @Override
    protected Submitter ledger() {
        return connection.client();
    }

    @Override
    public List<ProcessHandle> servers() {
        return List.of();
    }

    @Override
    public boolean isRunning() {
        return connection.client().status().state() != ClientState.CLOSED;
    }

    @Override
    public State state() {
        return new State(connection.client().status().lastSequence(), 0, 0);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(connection.client(), connection);
    }
}
