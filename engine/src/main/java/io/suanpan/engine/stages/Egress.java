package io.suanpan.engine.stages;

import com.lmax.disruptor.Sequence;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.host.HistoryReader;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.host.RingFault;
import io.suanpan.engine.metrics.ResultCounts;
import io.suanpan.engine.ring.ResultHandler;

/**
 * Answers batches, each exactly once, in ring order. Runs on the last stage's thread; any thread may call
 * {@link #answered()} and {@link #abandon}.
 *
 * <p>Counts a batch as answered before it calls the handler, so that the node's status already includes it when the
 * client has the answer.
 */
final class Egress {
    private final RingMemory memory;
    private final RowMemory rows;
    private final Recaller recaller;
    private final HistoryReader reader;
    private final ResultBatch results;
    private final Sequence answered = new Sequence();
    private final ResultCounts counts;
    private long next;

    Egress(final RingMemory memory, final RowMemory rows, final Recaller recaller, final LedgerHost host) {
        this.reader = host.reader();
        this.counts = host.results();
        this.recaller = recaller;
        this.memory = memory;
        this.rows = rows;
        this.results = new ResultBatch(rows);
    }

    /** Answers all batches up to a ring sequence, which is the last of its batch. */
    void answer(final long last) {
        while (next <= last) {
            final long first = next;
            final int before = memory.slot(first).before;
            final boolean isRead = memory.slot(first).isRead;
            final ResultHandler handler = take();
            if (handler == null) {
                return; // the ring is abandoned, and no result may follow an unknown
            }
            results.frames().skip(isRead ? before : 0); // a read has no results before its own
            if (recaller.isNeeded(results, handler)) {
                recaller.repeat(memory, first, (int) (next - first), handler);
                continue;
            }
            count(handler); // a batch that was repeated with old records counts once
            results.frames().skip(isRead ? 0 : before);
            if (!rows.isInUse()) {
                handler.onResults(results);
                continue;
            }
            if (reader.lacksRows(results)) {
                reader.complete(results, handler);
            } else {
                handler.onResults(results);
            }
            rows.free(results);
        }
    }

    /**
     * Answers all batches up to a ring sequence as unknown. Waits for batches that are claimed and not published yet.
     */
    void giveUp(final long last, final Throwable cause) {
        while (next <= last) {
            while (!memory.slots.isAvailable(next)) {
                Thread.onSpinWait();
            }
            final ResultHandler handler = take();
            if (handler != null) {
                RingFault.answerUnknown(handler, cause);
            }
        }
    }

    /** Answers all open batches as unknown, although the last stage may still run. No thread may submit any more. */
    void abandon(final Throwable cause) {
        final long last = memory.slots.getCursor();
        for (long at = answered.get() + 1; at <= last; at++) {
            final ResultHandler handler = memory.slot(at).takeHandler();
            if (handler != null) {
                RingFault.answerUnknown(handler, cause);
            }
        }
    }

    /** Ring sequence of the last command whose answer was passed on, or is being passed on now. */
    long answered() {
        return answered.get();
    }

    /** Takes the next batch. Its results are those of its commands without the references. Null = {@link #abandon} has answered it. */
    private ResultHandler take() {
        final CommandSlot slot = memory.slot(next);
        final ResultHandler handler = slot.takeHandler();
        final long last = next + slot.count - 1;
        memory.results(results.frames(), next, last - slot.references);
        next = last + 1;
        answered.set(last);
        return handler;
    }

    /** The handler has left its slot, so {@link #giveUp} would not find it after a fault. */
    private void count(final ResultHandler handler) {
        try {
            counts.add(results.frames());
        } catch (final RuntimeException | Error e) {
            handler.onUnknown(e);
            throw e;
        }
    }
}
