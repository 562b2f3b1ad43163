package io.suanpan.engine.stages;

import com.lmax.disruptor.Sequence;
import io.suanpan.engine.log.CommandLog;

/**
 * Numbers published commands and makes them durable, on its own thread. It runs ahead of the ledger, so an entry
 * carries the digest after an earlier entry.
 */
final class JournalStage extends Stage {
    private final Runnable onDone;
    private final EntryIntake intake;
    private final CommandLog log;

    JournalStage(final RingMemory memory, final Sequence done, final Runnable onDone, final EntryIntake intake, final CommandLog log) {
        super("journal", memory.slots.newBarrier(), done);
        this.onDone = onDone;
        this.intake = intake;
        this.log = log;
    }

    @Override
    int doWork(final long first, final long available) {
        final long last = intake.end(first, available);
        if (last < first) {
            return log.doDeferredWork();
        }
        if (intake.append(first, last)) {
            log.commit();
        }
        done.set(last);
        onDone.run();
        final int work = (int) (last - first + 1) + log.doDeferredWork();
        intake.awaitInterval();
        return work;
    }
}
