package io.suanpan.engine.stages;

import java.util.function.LongSupplier;

/**
 * Checks the order of a ring's answers: they come on one thread unless there are guests, in the order of the journal, and none before its
 * entry is durable.
 */
public final class AnswerOrder {
    private final LongSupplier committed;
    private final boolean hasGuests;
    private Thread thread;
    private long last;
    private volatile String wrong;

    AnswerOrder(final long lastSequence, final LongSupplier committed, final boolean hasGuests) {
        this.hasGuests = hasGuests;
        this.last = lastSequence;
        this.committed = committed;
    }

    public void answered(final long firstSequence, final int count) {
        if (thread == null || hasGuests) {
            thread = Thread.currentThread();
        }
        if (thread != Thread.currentThread()) {
            wrong = "answered by " + Thread.currentThread() + " after " + thread;
        }
        if (firstSequence != last + 1) {
            wrong = "answered sequence " + firstSequence + " after " + last;
        }
        last = firstSequence + count - 1;
        if (last > committed.getAsLong()) {
            wrong = "answered sequence " + last + ", kept is " + committed.getAsLong();
        }
    }

    String wrong() {
        return wrong;
    }
}
