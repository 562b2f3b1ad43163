package io.suanpan.replication.read;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.metrics.ResultCounts;
import io.suanpan.engine.ring.PastStatements;
import io.suanpan.engine.ring.ResultHandler;
import org.agrona.concurrent.UnsafeBuffer;

/** Batch of reads on its way: the caller creates it, the service's thread fills it, and another thread delivers it. */
final class LocalRead {
    private final FrameWindow frames = new FrameWindow(CommandFrame.BYTES);
    private final FrameWindow results = new FrameWindow(ResultFrame.BYTES);
    private final ResultHandler handler;
    private Throwable fault;

    LocalRead(final CommandBatch batch, final ResultHandler handler) {
        this.handler = handler;
        final int count = batch.count();
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[count * CommandFrame.BYTES]);
        copy.putBytes(0, batch.buffer(), 0, copy.capacity());
        frames.wrap(copy, count);
        results.wrap(new UnsafeBuffer(new byte[count * ResultFrame.BYTES]), count);
    }

    int count() {
        return frames.count();
    }

    /** Reads. An exception goes to the caller, because the state is unchanged and the log must continue. */
    void read(final Ledger ledger, final RowMemory rows, final ResultCounts counts) {
        try {
            ledger.read(frames, results, rows);
            counts.add(results);
        } catch (final RuntimeException e) {
            fault = e;
        }
    }

    /** Moves a batch over the results. Returns true if pages need older rows than the ledger has in memory. */
    boolean wrap(final ResultBatch batch) {
        batch.frames().wrap(results.buffer(), count());
        return fault == null && PastStatements.areNeeded(batch);
    }

    /** Makes the outcome unknown. */
    void fail(final Throwable cause) {
        fault = cause;
    }

    /** Hands over the results, or the fault. */
    void answer(final ResultBatch batch) {
        if (fault == null) {
            handler.onResults(batch);
        } else {
            handler.onUnknown(fault);
        }
    }

    void giveUp(final Throwable cause) {
        handler.onUnknown(cause);
    }
}
