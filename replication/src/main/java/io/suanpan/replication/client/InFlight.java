package io.suanpan.replication.client;

/**
 * Window of messages that were created and not yet answered, oldest first. Correlation ids count from 1 and are never
 * reused. A message that is sent again keeps its id, and its commands stay in the intake until it is answered.
 *
 * <p>Messages from {@link #oldest()} to {@link #sendNext()} were sent to the current leader; those from there to
 * {@link #next()} were not. A new leader moves the border back to the oldest message. Agent's thread only; allocates
 * nothing.
 */
final class InFlight {
    /** The message has a control batch: it is sent alone, and has no id by which a repetition could be recognised. */
    static final int CONTROL = 1;
    /** The message has only reads that take no sequence. */
    static final int READS = 2;
    /** The message was offered to a session. */
    static final int SENT = 4;
    /** The message was offered to a session more than once. */
    static final int RESENT = 8;

    private final int mask;
    private final long[] first;
    private final int[] counts;
    private final int[] marks;
    private final long[] madeNs;
    private long oldest = 1;
    private long sendNext = 1;
    private long next = 1;

    InFlight(final int capacity) {
        mask = capacity - 1;
        first = new long[capacity];
        counts = new int[capacity];
        marks = new int[capacity];
        madeNs = new long[capacity];
    }

    boolean isEmpty() {
        return oldest == next;
    }

    boolean isFull() {
        return next - oldest > mask;
    }

    /** Correlation id of the message that is answered next. */
    long oldest() {
        return oldest;
    }

    /** Correlation id of the next message to send; if all are sent, {@link #next()}. */
    long sendNext() {
        return sendNext;
    }

    /** Correlation id of the next new message. */
    long next() {
        return next;
    }

    void add(final long firstCommand, final int count, final int mark, final long nowNs) {
        final int slot = slot(next);
        first[slot] = firstCommand;
        counts[slot] = count;
        marks[slot] = mark;
        madeNs[slot] = nowNs;
        next++;
    }

    /** Ring sequence of the first command of a message. */
    long first(final long correlationId) {
        return first[slot(correlationId)];
    }

    /** Number of commands in a message. */
    int count(final long correlationId) {
        return counts[slot(correlationId)];
    }

    boolean is(final long correlationId, final int mark) {
        return (marks[slot(correlationId)] & mark) != 0;
    }

    long madeNs(final long correlationId) {
        return madeNs[slot(correlationId)];
    }

    /** Notes that the next message was sent. Returns whether it had been sent before. */
    boolean onSent() {
        final int slot = slot(sendNext);
        final boolean again = (marks[slot] & SENT) != 0;
        marks[slot] |= again ? RESENT : SENT;
        sendNext++;
        return again;
    }

    /** Marks all unanswered messages to be sent again. */
    void rewind() {
        sendNext = oldest;
    }

    /** Removes the oldest message, because it was answered or given up. */
    void remove() {
        oldest++;
        sendNext = Math.max(sendNext, oldest);
    }

    private int slot(final long correlationId) {
        return (int) correlationId & mask;
    }
}
