package io.suanpan.engine.stages;

import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ring.LedgerProgress;

/** Applies durable commands, on its own thread. */
final class LedgerStage extends Stage {
    private final RingMemory memory;
    private final Runnable onDone;
    private Ledger ledger;
    private final LedgerProgress progress;
    private final LedgerHost host;
    private final FrameWindow commands = new FrameWindow(CommandFrame.BYTES);
    private final FrameWindow results = new FrameWindow(ResultFrame.BYTES);

    LedgerStage(
        final RingMemory memory, final SequenceBarrier durable, final Sequence done, final Runnable onDone,
        final Ledger ledger, final LedgerHost host) {
        super("ledger", durable, done);
        this.memory = memory;
        this.onDone = onDone;
        this.ledger = ledger;
        this.progress = host.progress();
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
        ledger.apply(memory.commands(commands, first, last), memory.results(results, first, last));
        progress.publish(ledger, 0);
        done.set(last);
        onDone.run();
        return commands.count() + host.poll();
    }
}
