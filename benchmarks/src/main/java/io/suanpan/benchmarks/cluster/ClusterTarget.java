package io.suanpan.benchmarks.cluster;

import io.suanpan.benchmarks.run.Target;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.replication.client.ClientState;
import io.suanpan.replication.client.ClusterClient;
import org.agrona.CloseHelper;

/**
 * Cluster in the place of an engine, seen through one client. Values that only members know are 0: digest and memory.
 */
public class ClusterTarget implements Target {
    private final ClusterClient client;
    private final AutoCloseable sessions;

    /** Measures through a running client. Closes it, and then the owner of its sessions. */
    public ClusterTarget(final ClusterClient client, final AutoCloseable sessions) {
        this.client = client;
        this.sessions = sessions;
    }

    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        return client.submit(batch, handler);
    }

    @Override
    public boolean isRunning() {
        return client.status().state() != ClientState.CLOSED;
    }

    @Override
    public State state() {
        return new State(client.status().lastSequence(), client.status().answered(), 0); // each command leaves one record at most
    }

    @Override
    public void close() {
        CloseHelper.closeAll(client, sessions);
    }
}
