package io.suanpan.engine.stages;

import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.ledger.Ledger;

/** Applies durable commands, on its own thread. */
final class LedgerStage extends Stage {
    private final Runnable onDone;
    private Ledger ledger;
    private final Applier applier;
    private final LedgerHost host;

    LedgerStage(
        final RingMemory memory, final SequenceBarrier durable, final Sequence done, final Runnable onDone,
        final Ledger ledger, final LedgerHost host) {
        super("ledger", durable, done);
        this.onDone = onDone;
        this.ledger = ledger;
        this.applier = new Applier(memory, host.progress());
        this.host = host;
    }

    @Override
    void release() {
        ledger = null;
    }

    @Override
    int doWork(final long first, final long last) {
        if (last < first) {
            return host.poll();
        }
        applier.apply(ledger, first, last);
        done.set(last);
        onDone.run();
        return (int) (last - first + 1) + host.poll();
    }
}
