package io.suanpan.engine.stages;

import com.lmax.disruptor.Sequence;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.host.Gate;
import io.suanpan.engine.ledger.books.FoundRecords;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;

/**
 * Queue of batches from many threads for one consumer. It gives all batches one order. Frames stay in place until the
 * consumer frees them, so that it can send them again. The cluster's client uses it instead of a ring.
 *
 * <p>{@link #submit}, {@link #close} and the counters are thread-safe; only the consumer's thread may call the other
 * methods. Allocates nothing after construction. Ring sequences count commands from 0; they are not the permanent
 * sequences of commands.
 */
public final class Intake implements Submitter {
    private final RingMemory memory;
    private final Gate gate = new Gate(() -> {});
    private final Ingress ingress;
    private final Sequence freed = new Sequence();
    private final Sequence taken = new Sequence();

    /**
     * Reserves memory.
     *
     * @param capacity       commands that wait or are not freed yet, a power of two and at least
     *                       {@link CommandBatch#MAX_COMMANDS}
     * @param claimTimeoutNs time for which a submitting thread may wait for room, in nanoseconds; 0 = it does not wait
     */
    public Intake(final int capacity, final long claimTimeoutNs) {
        if (Integer.bitCount(capacity) != 1 || capacity < CommandBatch.MAX_COMMANDS) {
            throw new IllegalArgumentException(
                "capacity: must be a power of two of at least " + CommandBatch.MAX_COMMANDS + ", is " + capacity);
        }
        memory = new RingMemory(capacity, () -> {});
        memory.slots.addGatingSequences(freed);
        ingress = new Ingress(memory, gate, () -> {}, () -> RulesVersion.NEWEST, claimTimeoutNs, 0); // the cluster knows its rules
    }

    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        return ingress.submit(batch, handler);
    }

    /** Submits a batch that only reads, and notes that for {@link #isRead}. */
    public Submission read(final CommandBatch batch, final ResultHandler handler) {
        return ingress.submit(null, batch, null, FoundRecords.NONE, handler);
    }

    /** Returns true if the batch that starts at a ring sequence has come through {@link #read}. */
    public boolean isRead(final long first) {
        return memory.slot(first).isRead;
    }

    /** Refuses further batches. Accepted ones stay. */
    public void close() {
        gate.close();
    }

    /** Number of batches that were refused because there was no room. */
    public long overloaded() {
        return ingress.overloaded();
    }

    /** Number of commands without an answer. It decreases just before a handler is called. */
    public long inFlight() {
        return Math.max(0, memory.slots.getCursor() - taken.get());
    }

    /**
     * Size of the batch that starts at a ring sequence.
     *
     * @param first ring sequence after the previous batch; 0 = the first
     * @return number of commands; 0 = the batch is not complete yet
     */
    public int count(final long first) {
        if (!memory.slots.isAvailable(first)) {
            return 0;
        }
        final int count = memory.slot(first).count;
        return memory.slots.isAvailable(first + count - 1) ? count : 0;
    }

    /**
     * Number of results that the handler of a batch gets: one for each command without its reference.
     *
     * @param first ring sequence of the batch's first command
     * @return at least 1
     */
    public int results(final long first) {
        return memory.slot(first).count - memory.slot(first).references;
    }

    /**
     * Commands of one or more complete batches. The last command of each batch has the mark for its end.
     *
     * @param window window that this method moves over the commands
     * @param first  ring sequence of the first command
     * @param count  number of commands
     * @return the same window, valid until the commands are freed
     */
    public FrameWindow commands(final FrameWindow window, final long first, final int count) {
        return memory.commands(window, first, first + count - 1);
    }

    /**
     * Takes the handler of a batch.
     *
     * @param first ring sequence of the batch's first command
     * @return the handler that was submitted with it; null = it was already taken
     */
    public ResultHandler take(final long first) {
        final CommandSlot slot = memory.slot(first);
        final ResultHandler handler = slot.handler;
        slot.handler = null;
        if (handler != null) {
            taken.set(first + slot.count - 1);
        }
        return handler;
    }

    /**
     * Frees slots.
     *
     * @param next first ring sequence that is still needed
     */
    public void free(final long next) {
        freed.set(next - 1);
    }

    /**
     * Whether no more batches can come.
     *
     * @param next ring sequence after the last batch that the consumer has read
     * @return true = the queue is closed, no thread is submitting, and there are no further batches
     */
    public boolean isExhausted(final long next) {
        return gate.isEmptyForEver() && memory.slots.getCursor() == next - 1;
    }
}
