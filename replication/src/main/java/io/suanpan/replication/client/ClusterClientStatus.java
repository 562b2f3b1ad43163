package io.suanpan.replication.client;

import io.suanpan.engine.stages.Intake;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Status of a client, for operators. Any thread may read it; the client's thread writes it. Values may be from slightly
 * different moments. Counters run since the start.
 */
public final class ClusterClientStatus {
    static final long NO_TERM = -1;

    final AtomicLong answered = new AtomicLong();
    final AtomicLong unknown = new AtomicLong();
    final AtomicLong resent = new AtomicLong();
    final AtomicLong sessions = new AtomicLong();
    final AtomicLong elections = new AtomicLong();
    volatile ClientState state = ClientState.DISCONNECTED;
    volatile int leaderMemberId = -1;
    volatile long leadershipTermId = NO_TERM;
    volatile Throwable lastFailure;
    volatile Throwable fault;
    private final AtomicLong lastSequence = new AtomicLong();
    private final Intake intake;

    ClusterClientStatus(final Intake intake) {
        this.intake = intake;
    }

    static void add(final AtomicLong counter, final long more) {
        counter.lazySet(counter.getPlain() + more);
    }

    void onAnswered(final long newestSequence, final int commands) {
        add(answered, commands);
        lastSequence.lazySet(Math.max(lastSequence.getPlain(), newestSequence));
    }

    /** State of the connection to the cluster. */
    public ClientState state() {
        return state;
    }

    /** Member id of the last known leader; -1 before the first session. */
    public int leaderMemberId() {
        return leaderMemberId;
    }

    /** Reason why the last session ended or could not be opened; null = no session has failed. */
    public Throwable lastFailure() {
        return lastFailure;
    }

    /** Fault that stopped the client: an exception from a handler, books that are foreign or went back, or a defect; null = none. */
    public Throwable fault() {
        return fault;
    }

    /** Accepted commands that are not answered yet. */
    public long inFlight() {
        return intake.inFlight();
    }

    /** Commands that were answered with a result. */
    public long answered() {
        return answered.get();
    }

    /** Commands that were answered as unknown, including those that the cluster refused. */
    public long unknown() {
        return unknown.get();
    }

    /** Commands that were sent again, counted each time. */
    public long resent() {
        return resent.get();
    }

    /** Batches that were refused because there was no room. */
    public long overloaded() {
        return intake.overloaded();
    }

    /** Sessions that were opened. */
    public long sessions() {
        return sessions.get();
    }

    /** New leaders while a session was open. */
    public long elections() {
        return elections.get();
    }

    /** Highest sequence of all answered commands; 0 before the first answer. */
    public long lastSequence() {
        return lastSequence.get();
    }
}
