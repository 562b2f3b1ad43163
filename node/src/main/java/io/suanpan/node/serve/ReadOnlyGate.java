package io.suanpan.node.serve;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.metrics.ResultCounts;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.node.compose.NodeEngine;
import io.suanpan.replication.read.LocalReads;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.SleepingIdleStrategy;

/**
 * Entrance of a standalone node's ports to its engine. While the node is read-only, it refuses payments, and answers reads as a
 * cluster member does: beside the journal, so that they need no disk space. Thread-safe. Close it before the engine.
 */
final class ReadOnlyGate implements Submitter, AutoCloseable {
    private static final int OPEN_READS = 4_096;

    private final Suanpan engine;
    private final BooleanSupplier isReadOnly;
    private final LocalReads reads;
    private boolean isClosed;

    ReadOnlyGate(final NodeEngine node, final BooleanSupplier isReadOnly) {
        this.engine = node.engine();
        this.isReadOnly = isReadOnly;
        this.reads = new LocalReads(OPEN_READS, node.ledger().pageRows(), node::history, () -> engine.onLedger(this::poll));
        reads.start(new SleepingIdleStrategy());
    }

    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        if (!isReadOnly.getAsBoolean() || !engine.status().isRunning()) {
            return engine.submit(batch, handler);
        }
        if ((batch.operations() & Operation.BOOKINGS) != 0) {
            return Submission.READ_ONLY;
        }
        final Submission read = reads.submit(batch, handler);
        return read == Submission.MALFORMED ? engine.submit(batch, handler) : read; // not only reads: an operator acts
    }

    /** Results of the reads that the journal does not have. */
    ResultCounts localReads() {
        return reads.results();
    }

    /** The lock ensures that the ledger's thread polls no more when the reads close. */
    private synchronized void poll(final Ledger ledger) {
        if (!isClosed) {
            reads.poll(ledger);
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        reads.close();
    }
}
