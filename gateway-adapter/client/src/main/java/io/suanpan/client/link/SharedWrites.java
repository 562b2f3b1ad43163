package io.suanpan.client.link;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a call is written. A write costs more than a payment, so concurrent calls share writes. No call waits for a timer
 * or depends on another caller, and a lone call leaves at once. Thread-safe.
 */
final class SharedWrites {
    /** Number of calls that are worth a write. The node works on them while other callers prepare theirs. */
    private static final int GROUP = 16;
    private static final int MOST_YIELDS = 12;
    private static final long SHORT_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(2);

    /** A caller that does not wait, and sends again within this time, probably has more calls. */
    private static final long BURST_NS = TimeUnit.MICROSECONDS.toNanos(10);

    private volatile long lastFutureNs;
    private volatile boolean areAnswersQuick;

    /**
     * Makes sure that a call which was added to a connection is written. The caller's thread.
     *
     * @param place   place of its message on the connection
     * @param isAlone whether no other call is open
     */
    void write(final Call<?> call, final Connection to, final long place, final boolean isAlone) {
        final boolean isBurst = !call.isAwaited() && call.sentNs - lastFutureNs < BURST_NS;
        if (isAlone || !(call.isAwaited() || isBurst)) {
            to.flush();
        } else if (call.isAwaited()) {
            final long startNs = System.nanoTime();
            if (to.waitingUpTo(place) < GROUP) {
                Thread.yield(); // other callers add their calls meanwhile
            }
            if (to.waitingUpTo(place) > 0) {
                to.flush();
            }
            stayAwake(call, startNs);
        } else {
            to.flushSoon(); // this caller may add more
        }
        if (!call.isAwaited()) {
            lastFutureNs = System.nanoTime();
        }
    }

    /** Lets other threads run while an answer is near. A few yields cost less than sleeping and being woken. */
    private void stayAwake(final Call<?> call, final long startNs) {
        for (int i = 0; i < MOST_YIELDS && areAnswersQuick && !call.future.isDone() && System.nanoTime() - startNs < SHORT_WAIT_NS; i++) {
            Thread.yield();
        }
    }

    void onAnswer(final long waitedNs) {
        if (areAnswersQuick != waitedNs < SHORT_WAIT_NS) {
            areAnswersQuick = !areAnswersQuick;
        }
    }
}
