package io.suanpan.engine.stages;

import com.lmax.disruptor.AlertException;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.TimeoutException;

/** Step of the ring, which processes ring sequences in order. Only the thread that runs a stage may use it. */
abstract class Stage {
    /** Name for threads and faults. */
    final String name;
    /** Ring sequence of the last command that has passed this stage, -1 before the first. */
    final Sequence done;

    private final SequenceBarrier before;

    /** Creates a stage that follows the producers, or another stage. */
    Stage(final String name, final SequenceBarrier before, final Sequence done) {
        this.name = name;
        this.before = before;
        this.done = done;
    }

    /** Does the pending work and returns its amount. Never waits for work. An exception stops the ring. */
    final int doWork() {
        final long first = done.get() + 1;
        return doWork(first, available(first));
    }

    /** Last ring sequence that this stage may read; below {@code first} = there is none. */
    final long available(final long first) {
        try {
            return before.waitFor(first);
        } catch (final AlertException | InterruptedException | TimeoutException e) {
            throw new IllegalStateException("a barrier with a PollingWaitStrategy neither waits nor is alerted", e);
        }
    }

    /** Drops the reference to the ledger. Call it when the stage has ended. */
    void release() {}

    /** As {@link #doWork()}, for the ring sequences that this stage may read; {@code available < first} = there are none. */
    abstract int doWork(long first, long available);
}
