package io.suanpan.replication.client;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.stages.Intake;
import io.suanpan.journal.entry.PackedFrames;
import io.suanpan.replication.wire.DiskNotice;
import io.suanpan.replication.wire.IngressMessage;
import java.util.concurrent.TimeUnit;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Duty cycle of a client. It opens sessions and replaces those that end, sends waiting batches, sends messages again
 * that a lost leader may not have passed on, and gives up messages that are too old. One thread; allocates nothing
 * while a session lasts.
 */
final class ClientAgent implements ClusterSession.Events {
    private static final int MESSAGES_A_CYCLE = 16;
    private static final long SHORTEST_BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LONGEST_BACKOFF_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long KEEP_ALIVE_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long UNUSED_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int ALIGNMENT = 64;

    final FullDisks disks;
    private final Intake intake;
    private final ClusterSession.Opener opener;
    private final ClusterClientStatus status;
    private final NanoClock clock;
    private final long deadlineNs;
    private final Backoff backoff;
    private final InFlight inFlight;
    private final Packing packing;
    private final RowCollector collector;
    private final AnswerDelivery answers;
    private final SeenState seen = new SeenState();
    private final UnsafeBuffer message = new UnsafeBuffer(BufferUtil.allocateDirectAligned(IngressMessage.MAX_BYTES, ALIGNMENT));
    private final PackedFrames packer = new PackedFrames(IngressMessage.MAX_COMMANDS);
    private final FrameWindow frames = new FrameWindow(CommandFrame.BYTES);

    private ClusterSession session;
    private boolean isSessionOver;
    private Throwable thrownByHandler;
    private long nowNs;
    private long sentNs;
    private long prepared;
    private int preparedBytes;
    private long gapAt;
    private long keepAliveDueNs;
    private volatile long closeDeadlineNs;
    private volatile boolean isToClose;
    private volatile boolean isOver;

    ClientAgent(
        final ClusterClientContext context, final ClusterSession.Opener opener, final Intake intake, final ClusterClientStatus status) {
        this.intake = intake;
        this.opener = opener;
        this.status = status;
        this.clock = context.clock();
        this.disks = new FullDisks(clock.nanoTime());
        this.sentNs = clock.nanoTime();
        this.deadlineNs = context.deadlineNs();
        this.backoff = new Backoff(SHORTEST_BACKOFF_NS, LONGEST_BACKOFF_NS);
        this.inFlight = new InFlight(context.messagesInFlight());
        this.packing = new Packing(intake, inFlight, context.messageCommands(), context.pageRows());
        this.collector = new RowCollector(context.pageRows());
        this.answers = new AnswerDelivery(intake, inFlight, status, collector, seen);
    }

    /** Stops accepting batches. Accepted ones are answered, as unknown after the timeout. Any thread. */
    void startClosing(final long timeoutNs) {
        intake.close();
        closeDeadlineNs = clock.nanoTime() + timeoutNs;
        isToClose = true;
    }

    /** Whether all batches have been answered. Any thread. */
    boolean isOver() {
        return isOver;
    }

    /** Whether the session is open, and has had no batch for a while. */
    boolean isUnused() {
        return status.state == ClientState.CONNECTED && nowNs - sentNs > UNUSED_NS && intake.inFlight() == 0;
    }

    /** Does the pending work, and returns its amount. Do not call it when {@link #isOver()} returns true. */
    int doWork() {
        try {
            nowNs = clock.nanoTime();
            int workCount = session == null ? open() : poll();
            workCount += expire();
            workCount += send();
            close();
            return workCount;
        } catch (final Throwable e) { // also an Error: nothing that happens here may leave a batch without an answer
            status.fault = e;
            end(e);
            return 1;
        }
    }

    private int open() {
        if (!backoff.isOver(nowNs)) {
            return 0;
        }
        backoff.onAttempt(nowNs);
        isSessionOver = false;
        status.state = ClientState.CONNECTING;
        try {
            session = opener.open(this);
        } catch (final RuntimeException e) {
            onClosed(e);
            endSession();
        }
        return 1;
    }

    private int poll() {
        int workCount = 1;
        try {
            workCount = session.poll();
        } catch (final RuntimeException e) {
            onClosed(e);
        }
        if (thrownByHandler != null) {
            LangUtil.rethrowUnchecked(thrownByHandler);
        }
        if (isSessionOver) {
            endSession();
        }
        return workCount;
    }

    private void endSession() {
        status.state = ClientState.DISCONNECTED;
        final ClusterSession ended = session;
        session = null;
        if (ended != null) {
            try {
                ended.close();
            } catch (final RuntimeException e) {
                status.lastFailure = e;
            }
        }
    }

    private int expire() {
        int expired = 0;
        while (!inFlight.isEmpty() && nowNs - inFlight.madeNs(inFlight.oldest()) >= deadlineNs) {
            answers.giveUp(unanswered("unknown: not answered within the deadline"));
            expired++;
        }
        return expired;
    }

    private DeadlineException unanswered(final String why) {
        return new DeadlineException(why, inFlight.is(inFlight.oldest(), InFlight.SENT), status.lastFailure);
    }

    /** Sends waiting messages. Without a leader it only creates them, so that their deadlines start. */
    private int send() {
        if (status.state != ClientState.CONNECTED && status.state != ClientState.AWAITING_LEADER) {
            return packing.pack(nowNs) ? 1 : 0;
        }
        try {
            if (status.state == ClientState.CONNECTED) {
                disks.poll(session, nowNs);
            }
            return (seen.poll(session, nowNs) ? sendMessages() : packing.pack(nowNs) ? 1 : 0) + sendKeepAlive();
        } catch (final RuntimeException e) {
            onClosed(e);
            endSession();
            return 1;
        }
    }

    private int sendMessages() {
        int sent = 0;
        while (sent < MESSAGES_A_CYCLE && (inFlight.sendNext() < inFlight.next() || packing.pack(nowNs))) {
            final long correlationId = inFlight.sendNext();
            switch (session.offer(message, 0, prepare(correlationId))) {
                case SENT -> {
                    onSent(correlationId);
                    sent++;
                }
                case BACK_PRESSURED -> {
                    return sent;
                }
                case DISCONNECTED -> {
                    status.state = ClientState.AWAITING_LEADER;
                    return sent + (packing.pack(nowNs) ? 1 : 0);
                }
            }
        }
        return sent;
    }

    private int prepare(final long correlationId) {
        if (prepared != correlationId) {
            prepared = correlationId;
            intake.commands(frames, inFlight.first(correlationId), inFlight.count(correlationId));
            if (inFlight.is(correlationId, InFlight.READS)) {
                preparedBytes = IngressMessage.putReads(message, correlationId, frames, packer);
            } else if (seen.takesPackedMessages()) {
                preparedBytes = IngressMessage.putPacked(message, correlationId, frames, packer);
            } else {
                preparedBytes = IngressMessage.putCommandsHeader(message, 0, correlationId, frames.count());
                frames.copyTo(message, IngressMessage.HEADER_BYTES);
            }
        }
        return preparedBytes;
    }

    private void onSent(final long correlationId) {
        sentNs = nowNs;
        if (inFlight.onSent()) {
            ClusterClientStatus.add(status.resent, inFlight.count(correlationId));
        }
        status.state = ClientState.CONNECTED;
        keepAliveDueNs = nowNs + KEEP_ALIVE_NS;
    }

    private int sendKeepAlive() {
        if (nowNs - keepAliveDueNs < 0) {
            return 0;
        }
        if (!session.keepAlive()) {
            keepAliveDueNs = nowNs + KEEP_ALIVE_RETRY_NS;
            return 0;
        }
        status.state = ClientState.CONNECTED;
        keepAliveDueNs = nowNs + KEEP_ALIVE_NS;
        return 1;
    }

    private void close() {
        if (!isToClose) {
            return;
        }
        if (nowNs - closeDeadlineNs >= 0 || (inFlight.isEmpty() && intake.isExhausted(packing.next()))) {
            end(null);
        }
    }

    /** Answers all remaining batches, and ends the session. */
    private void end(final Throwable fault) {
        intake.close();
        while (!inFlight.isEmpty() || !intake.isExhausted(packing.next())) {
            if (!inFlight.isEmpty() || packing.pack(nowNs)) {
                giveUpOldest(fault);
            } else {
                Thread.onSpinWait(); // a batch was accepted a moment ago and is not complete yet
            }
        }
        endSession();
        status.state = ClientState.CLOSED;
        isOver = true;
    }

    private void giveUpOldest(final Throwable fault) {
        try {
            answers.giveUp(fault != null ? fault : unanswered("unknown: the client was closed before the answer came"));
        } catch (final Throwable e) { // also an Error: other batches still wait for their answers
            if (status.fault == null) {
                status.fault = e;
            }
        }
    }

    @Override
    public void onConnected(final int leaderMemberId) {
        onConnected(leaderMemberId, ClusterClientStatus.NO_TERM);
    }

    @Override
    public void onConnected(final int leaderMemberId, final long leadershipTermId) {
        ClusterClientStatus.add(status.sessions, 1);
        if (status.leadershipTermId != ClusterClientStatus.NO_TERM && status.leadershipTermId != leadershipTermId) {
            ClusterClientStatus.add(status.elections, 1);
        }
        backoff.onConnected();
        collector.reset();
        follow(leaderMemberId, leadershipTermId);
    }

    @Override
    public void onNewLeader(final int leaderMemberId) {
        onNewLeader(leaderMemberId, ClusterClientStatus.NO_TERM);
    }

    @Override
    public void onNewLeader(final int leaderMemberId, final long leadershipTermId) {
        ClusterClientStatus.add(status.elections, 1);
        follow(leaderMemberId, leadershipTermId);
    }

    private void follow(final int leaderMemberId, final long leadershipTermId) {
        status.leadershipTermId = leadershipTermId;
        status.leaderMemberId = leaderMemberId;
        status.state = ClientState.CONNECTED;
        inFlight.rewind();
        disks.prolong(nowNs);
        seen.onLeader(nowNs);
        gapAt = 0;
        keepAliveDueNs = nowNs;
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (thrownByHandler != null) {
            return;
        }
        try {
            final int fullMember = DiskNotice.member(buffer, offset, length);
            if (fullMember != DiskNotice.NONE) {
                disks.onNotice(fullMember, nowNs);
            } else if (!seen.onMessage(buffer, offset, length) && !answers.onMessage(buffer, offset, length)) {
                sendAgain();
            }
        } catch (final Throwable e) { // also an Error: poll() throws it again, outside of the session
            thrownByHandler = e;
        }
    }

    /** Sends all unanswered messages again, once for each missing message. */
    private void sendAgain() {
        if (gapAt != inFlight.oldest()) {
            gapAt = inFlight.oldest();
            inFlight.rewind();
        }
    }

    @Override
    public void onClosed(final Throwable cause) {
        status.lastFailure = cause;
        isSessionOver = true;
    }
}
