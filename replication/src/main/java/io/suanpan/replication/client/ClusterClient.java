package io.suanpan.replication.client;

import io.suanpan.engine.api.Internal;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.engine.stages.Intake;
import io.suanpan.replication.driver.MemberThreads;
import io.suanpan.replication.driver.MemberThreads.Part;
import io.suanpan.replication.driver.RestingIdleStrategy;
import io.suanpan.replication.wire.DiskNotice;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * Client of a cluster, shared by many threads. It has the same {@code submit} as the ring of an embedded engine.
 *
 * <pre>{@code
 * try (AeronSessions sessions = new AeronSessions(new AeronSessionContext().ingressEndpoints("0=localhost:9010"));
 *      ClusterClient client = new ClusterClient(new ClusterClientContext(), sessions)) {
 *     client.submit(batch, handler);
 * }
 * }</pre>
 *
 * <p>Waiting batches are combined into one message, and many messages are in flight at the same time. Answers come in
 * the order of submission. If the leader changes, or a new session replaces the old one, the client sends unanswered
 * commands again with the same ids: a command that was already applied answers {@code exists}. A batch without an
 * answer within the deadline is answered as unknown. {@code docs/integrate/cluster-client.md} explains what that means for
 * commands without an id.
 *
 * <p>The client remembers the ledger's identity and its newest answer. It stops if a leader has other books, or has lost that answer:
 * {@link ClusterClientStatus#fault()} then names the cause.
 *
 * <p>The client's thread calls the handlers. A handler that throws an exception stops the client, as it stops an
 * engine.
 */
public final class ClusterClient implements Submitter, AutoCloseable {
    private static final long SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Intake intake;
    private final ClusterClientStatus status;
    private final ClientAgent agent;
    private final long closeWaitNs;
    private final CountDownLatch working = new CountDownLatch(1);
    private final Thread thread;
    private final MemberThreads member; // null = the client belongs to none
    private volatile boolean sleeps;

    /**
     * Starts a client. It accepts batches at once, while it searches for the leader.
     *
     * @param context settings; changes after this call have no effect
     * @param opener  opens the sessions; the caller must close it after the client
     */
    public ClusterClient(final ClusterClientContext context, final ClusterSession.Opener opener) {
        intake = new Intake(context.ringCommands(), context.claimTimeoutNs());
        status = new ClusterClientStatus(intake);
        agent = new ClientAgent(context, opener, intake, status);
        closeWaitNs = context.deadlineNs();
        member = context.member;
        if (context.useInvoker()) {
            thread = null;
        } else {
            final IdleStrategy idle = context.idleStrategy.get();
            final boolean maySleep = idle instanceof RestingIdleStrategy; // a strategy of the caller decides alone
            thread = new Thread(() -> run(idle, maySleep), "suanpan-cluster-client");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /**
     * Submits a batch. Thread-safe; allocates nothing.
     *
     * @param batch   the commands; you may reuse the batch when this method returns
     * @param handler called exactly once, on the client's thread, if the result is {@link Submission#ACCEPTED}
     * @return whether the batch was accepted
     */
    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        if (fullMember() != DiskNotice.NONE && (batch.operations() & Operation.BOOKINGS) != 0) {
            return Submission.READ_ONLY;
        }
        return waking(intake.submit(batch, handler));
    }

    /**
     * Submits a batch of reads, none of them linked, that take no sequence. The cluster's rules must have
     * {@code RuleChange.READS_TAKE_NO_SEQUENCE}.
     */
    @Internal
    public Submission read(final CommandBatch batch, final ResultHandler handler) {
        return waking(intake.read(batch, handler));
    }

    private Submission waking(final Submission submission) {
        if (sleeps) { // the claim was atomic: either the client's thread sees it, or this one sees the sleep
            LockSupport.unpark(thread);
        } else if (member != null) {
            member.wake(Part.CLIENT);
        }
        return submission;
    }

    /**
     * Member whose disk is almost full, so that the cluster is read-only. Batches that were accepted before still get their results.
     *
     * @return its id; -1 = the cluster is not read-only
     */
    public int fullMember() {
        return agent.disks.member();
    }

    /** Sets the {@link DiskNotice} of this process's member. A full disk makes the whole cluster read-only. Any thread. */
    @Internal
    public void report(final int notice) {
        agent.disks.own(notice);
    }

    /** Counters and state of the client. The object is always the same, and shows the current values. */
    public ClusterClientStatus status() {
        return status;
    }

    /**
     * Does the pending work, if the context says that the caller does it. One thread at a time.
     *
     * @return amount of work done; 0 = none, or the client is closed
     */
    public int doWork() {
        if (thread != null) {
            throw new IllegalStateException("use_invoker: is off; the client has its own thread");
        }
        return agent.isOver() ? 0 : agent.doWork();
    }

    /**
     * Closes the client. It accepts no more batches, waits for the answers of accepted ones up to their deadline,
     * answers the rest as unknown, and ends the session. It does not wait if the caller does the client's work, or if a
     * handler calls this method.
     */
    @Override
    public void close() {
        if (thread == null) {
            agent.startClosing(0);
            doWork();
            return;
        }
        agent.startClosing(closeWaitNs);
        if (thread != Thread.currentThread()) {
            ThreadEnd.await(working);
        }
    }

    private void run(final IdleStrategy idle, final boolean maySleep) {
        try {
            if (member != null) {
                member.expectsWork(Part.CLIENT, () -> intake.inFlight() > 0);
                member.pin(Part.CLIENT);
            }
            while (!agent.isOver()) {
                final int work = agent.doWork();
                if (work == 0 && maySleep && agent.isUnused()) {
                    sleep();
                } else {
                    idle.idle(work);
                }
            }
        } finally {
            working.countDown();
        }
    }

    /** Sleeps until a batch comes, or the session needs a look. The client of a follower is often unused while its process is busy. */
    private void sleep() {
        sleeps = true;
        if (intake.inFlight() == 0) {
            LockSupport.parkNanos(this, SLEEP_NS);
        }
        sleeps = false;
    }
}
