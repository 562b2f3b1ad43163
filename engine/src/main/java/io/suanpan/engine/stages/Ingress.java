package io.suanpan.engine.stages;

import com.lmax.disruptor.InsufficientCapacityException;
import com.lmax.disruptor.RingBuffer;
import io.suanpan.engine.check.BatchCheck;
import io.suanpan.engine.check.FrameCheck;
import io.suanpan.engine.check.VersionCheck;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.host.Gate;
import io.suanpan.engine.ledger.books.FoundRecords;
import io.suanpan.engine.ledger.recall.FrameIds;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Entrance of the ring, on the submitting threads. Checks a batch, claims slots, copies the batch and publishes it. A
 * batch enters as a whole or not at all. Thread-safe; allocates nothing.
 */
final class Ingress {
    private static final int SPINS_BETWEEN_CLAIMS = 64;
    private static final int REFERENCE = Operation.REFERENCE.number();
    private static final int UPGRADE = 1 << Operation.UPGRADE.number();

    private final RingMemory memory;
    private final Gate gate;
    private final Runnable onFull;
    private final Supplier<RulesVersion> rules;
    private final long claimTimeoutNs;
    /** Places that stay free before a batch of reads. */
    private final int tickPlaces;
    private final LongAdder overloaded = new LongAdder();

    Ingress(final RingMemory memory, final Gate gate, final Runnable onFull, final Supplier<RulesVersion> rules,
        final long claimTimeoutNs, final int tickPlaces) {
        this.tickPlaces = tickPlaces;
        this.memory = memory;
        this.gate = gate;
        this.onFull = onFull;
        this.rules = rules;
        this.claimTimeoutNs = claimTimeoutNs;
    }

    Submission submit(final CommandBatch batch, final ResultHandler handler) {
        return submit(null, batch, null, null, handler);
    }

    /**
     * Submits a batch.
     *
     * @param before  commands of the node itself, which become the first part of the batch; null = none
     * @param frameIds ids that the references of the batch lead to; null = the ledger calculates them
     * @param found   old records of a batch that only reads, and takes no sequence; null = the batch is numbered
     */
    Submission submit(
        final CommandBatch before, final CommandBatch batch, final FrameIds frameIds, final FoundRecords found,
        final ResultHandler handler) {
        Objects.requireNonNull(handler, "handler");
        if (!isWellFormed(batch)) {
            return Submission.MALFORMED;
        }
        if (!gate.enter()) {
            return Submission.STOPPED;
        }
        try {
            final int tick = found == null ? 0 : tickPlaces;
            final int countBefore = tick + (before == null ? 0 : before.count());
            final int count = countBefore + batch.count();
            final long last = claim(count);
            if (last < 0) {
                return refuse();
            }
            final long first = last - count + 1;
            if (before != null) {
                write(before, first + tick);
            }
            write(batch, first + countBefore);
            if (batch.references() > 0) {
                memory.frameIds.replace(memory.place(last + 1 - batch.references()), batch.references(), frameIds, 0);
            }
            CommandFrame.control(memory.commands, memory.commandOffset(last), CommandFrame.END_OF_BATCH);
            final CommandSlot slot = memory.slot(first);
            slot.count = count;
            slot.before = countBefore;
            slot.references = batch.references();
            slot.isRead = found != null;
            slot.found = found;
            slot.handler = handler;
            memory.slots.publish(first, last);
            return Submission.ACCEPTED;
        } finally {
            gate.leave();
        }
    }

    /** Number of batches that were refused because there was no room. */
    long overloaded() {
        return overloaded.sum();
    }

    private Submission refuse() {
        if (gate.isClosed()) {
            return Submission.STOPPED;
        }
        overloaded.increment();
        return Submission.OVERLOADED;
    }

    private boolean isWellFormed(final CommandBatch batch) {
        final UnsafeBuffer buffer = batch.buffer();
        final int bytes = batch.count() * CommandFrame.BYTES;
        final RulesVersion active = rules.get();
        int operations = 0;
        int references = 0;
        for (int offset = 0; offset < bytes; offset += CommandFrame.BYTES) {
            if (FrameCheck.fault(buffer, offset, bytes - offset) != null || !VersionCheck.isKnown(active, buffer, offset)) {
                return false;
            }
            final int operation = CommandFrame.operation(buffer, offset);
            operations |= Operations.bit(operation);
            references += operation == REFERENCE ? 1 : 0;
        }
        if ((operations & UPGRADE) != 0) { // alone, and never beyond this build: the journal would stop every later start
            return batch.count() == 1 && RulesVersion.isSupported(CommandFrame.idLo(buffer, 0)) && active != RulesVersion.V1;
        }
        if ((operations & ~active.operations()) != 0) {
            return false;
        }
        return bytes > 0 && references == batch.references() && BatchCheck.fit(buffer, 0, bytes, references);
    }

    private long claim(final int count) {
        final RingBuffer<CommandSlot> slots = memory.slots;
        long deadline = 0;
        while (true) {
            if (slots.hasAvailableCapacity(count)) {
                try {
                    return slots.tryNext(count);
                } catch (final InsufficientCapacityException e) {
                    // Another thread was faster. The Disruptor throws a constant exception, which costs nothing.
                }
            }
            final long now = System.nanoTime();
            if (deadline == 0) {
                deadline = now + claimTimeoutNs;
                onFull.run(); // the stage may be waiting for this thread as its guest
            }
            if (now - deadline >= 0 || gate.isClosed()) {
                return -1;
            }
            pause();
        }
    }

    private static void pause() {
        for (int i = 0; i < SPINS_BETWEEN_CLAIMS; i++) {
            Thread.onSpinWait();
        }
        Thread.yield();
    }

    private void write(final CommandBatch batch, final long first) {
        final int start = memory.commandOffset(first);
        final int bytes = batch.count() * CommandFrame.BYTES;
        final int untilWrap = Math.min(bytes, memory.commands.capacity() - start);
        memory.commands.putBytes(start, batch.buffer(), 0, untilWrap);
        if (untilWrap < bytes) {
            memory.commands.putBytes(0, batch.buffer(), untilWrap, bytes - untilWrap);
        }
    }
}
