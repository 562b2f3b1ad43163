package io.suanpan.benchmarks.cluster;

import io.suanpan.benchmarks.run.ObservedStatus;
import io.suanpan.benchmarks.run.Target;
import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.ledger.LedgerMemory;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.replication.client.ClientState;
import io.suanpan.replication.client.ClusterClient;
import io.suanpan.replication.client.ClusterClientStatus;
import org.agrona.CloseHelper;

/**
 * Cluster in the place of an engine, seen through one client. Values that only members know are 0: digest, holds,
 * accounts and memory.
 */
public final class ClusterTarget implements Target {
    private static final LedgerMemory ELSEWHERE = new LedgerMemory(0, 0, 0, 0);

    private final ClusterClient client;
    private final AutoCloseable sessions;

    /**
     * Measures through a client.
     *
     * @param client   a running client; closed together with this target
     * @param sessions owner of the client's sessions; closed after the client
     */
    public ClusterTarget(final ClusterClient client, final AutoCloseable sessions) {
        this.client = client;
        this.sessions = sessions;
    }

    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        return client.submit(batch, handler);
    }

    @Override
    public SuanpanStatus status() {
        final ClusterClientStatus status = client.status();
        return new ObservedStatus(() -> status.state() != ClientState.CLOSED, // each command leaves one record at most
            () -> LedgerProgress.Reading.of(status.lastSequence(), 0, (int) Math.min(status.answered(), Integer.MAX_VALUE)));
    }

    @Override
    public LedgerMemory memory() {
        return ELSEWHERE;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(client, sessions);
    }
}
