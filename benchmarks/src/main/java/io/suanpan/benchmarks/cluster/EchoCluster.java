package io.suanpan.benchmarks.cluster;

import io.suanpan.benchmarks.run.Answers;
import io.suanpan.benchmarks.run.JavaCommand;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.Target;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.replication.client.AeronSessions;
import io.suanpan.replication.client.ClusterSession;
import io.suanpan.replication.member.MemberAddress;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Cluster of {@link EchoMember}s in processes of their own: the latency of replication without a ledger. For each order it
 * gets as many bytes as a command and its order number have in the log. Thread-safe; a thread of its own takes the answers.
 */
public final class EchoCluster implements Target {
    private static final int ORDER_BYTES = 2 * CommandFrame.BYTES;
    private static final long BETWEEN_LOOKS_NS = 1_000_000;

    private final List<Process> members = new ArrayList<>();
    private final Queue<ResultHandler> waiting = new ArrayDeque<>();
    private final Answers answers = new Answers();
    private final UnsafeBuffer message;
    private final AeronSessions sessions;
    private final Thread reader = new Thread(this::read, "bench-echo");
    private ClusterSession session;
    private volatile boolean isConnected;
    private volatile boolean isClosed;

    /** Starts the members, and connects to their leader. */
    public EchoCluster(final RunSettings settings) throws IOException {
        message = new UnsafeBuffer(new byte[settings.shape().batch() * ORDER_BYTES]);
        final int basePort = MemberSettings.basePort(1); // a cluster of ledgers can run beside it
        for (int id = 0; id < settings.members(); id++) {
            members.add(new ProcessBuilder(JavaCommand.shipped("bench", "echo-member", Integer.toString(id),
                Integer.toString(settings.members()), Integer.toString(basePort), settings.promise(),
                settings.directory().resolve("echo-" + id).toString())).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT).start());
        }
        sessions = new AeronSessions(LocalCluster.overUdp(MemberAddress.local(settings.members(), basePort)));
        LocalCluster.await(() -> connect() || !members.stream().allMatch(Process::isAlive), BETWEEN_LOOKS_NS);
        if (!isConnected || !members.stream().allMatch(Process::isAlive)) {
            close();
            throw new IOException("the cluster that only echoes did not start");
        }
        reader.start();
    }

    private boolean connect() {
        try {
            session = session == null ? sessions.open(new Echoes()) : session;
            session.poll();
        } catch (final RuntimeException e) { // there is no leader yet
            CloseHelper.quietClose(session);
            session = null;
        }
        return isConnected;
    }

    @Override
    public synchronized Submission submit(final CommandBatch batch, final ResultHandler handler) {
        message.putBytes(0, batch.buffer(), 0, batch.count() * CommandFrame.BYTES);
        final ClusterSession.Offer offer = session.offer(message, 0, batch.count() * ORDER_BYTES);
        if (offer == ClusterSession.Offer.SENT) {
            waiting.add(handler);
            return Submission.ACCEPTED;
        }
        return offer == ClusterSession.Offer.BACK_PRESSURED ? Submission.OVERLOADED : Submission.STOPPED;
    }

    private void read() {
        final IdleStrategy idle = new BackoffIdleStrategy();
        while (!isClosed) {
            idle.idle(poll());
        }
    }

    private synchronized int poll() {
        return isClosed ? 0 : session.poll();
    }

    @Override
    public boolean isRunning() {
        return isConnected;
    }

    @Override
    public void close() {
        isClosed = true;
        synchronized (this) {
            CloseHelper.closeAll(session, sessions);
        }
        members.forEach(member -> CloseHelper.quietClose(member.getOutputStream()));
        members.forEach(member -> member.onExit().join());
    }

    /** Events of the session, which arrive while it is polled. */
    private final class Echoes implements ClusterSession.Events {
        @Override
        public void onConnected(final int leader, final long term) {
            isConnected = true;
        }

        @Override
        public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
            waiting.remove().onResults(answers.allOk(length / ORDER_BYTES));
        }

        @Override
        public void onClosed(final Throwable cause) {
            isClosed = true;
        }
    }
}
