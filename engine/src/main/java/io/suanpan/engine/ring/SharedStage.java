package io.suanpan.engine.ring;

import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.log.CommandLog;
import io.suanpan.engine.log.RecordHistory;

/** Stage that does all steps on one thread, entry by entry: number, journal, apply, answer. */
final class SharedStage implements Stage {
    /** An entry with this many commands keeps the thread busy so long that it pays to tell the history. */
    private static final int LONG_ENTRY = 1_024;

    private final RingMemory memory;
    private final SequenceBarrier published;
    private final Sequence done;
    private final EntryIntake intake;
    private final CommandLog log;
    private final Ledger ledger;
    private final LedgerProgress progress;
    private final LedgerHost host;
    private final Egress egress;
    /** Null = the ledger has no history. */
    private final RecordHistory history;
    private final FrameWindow results = new FrameWindow(ResultFrame.BYTES);

    SharedStage(
        final RingMemory memory, final Sequence done, final EntryIntake intake, final CommandLog log,
        final Ledger ledger, final LedgerHost host, final Egress egress) {
        this.memory = memory;
        this.published = memory.slots.newBarrier();
        this.done = done;
        this.intake = intake;
        this.log = log;
        this.ledger = ledger;
        this.progress = host.progress();
        this.host = host;
        this.egress = egress;
        this.history = host.history();
    }

    @Override
    public String name() {
        return "ring";
    }

    @Override
    public long passed() {
        return done.get();
    }

    @Override
    public int doWork() {
        final long first = done.get() + 1;
        final FrameWindow commands = intake.take(first, Barriers.available(published, first));
        if (commands == null) {
            ledgerBusy(false);
            return log.doDeferredWork() + host.poll();
        }
        final long last = first + commands.count() - 1;
        log.append(commands, ledger.sequence(), ledger.digest(), ledger.bookDate());
        ledgerBusy(false);
        log.commit();
        ledgerBusy(commands.count() >= LONG_ENTRY);
        ledger.apply(commands, memory.results(results, first, last));
        progress.publish(ledger, 0);
        egress.answer(last);
        done.set(last);
        final int work = commands.count() + log.doDeferredWork() + host.poll();
        intake.awaitInterval();
        return work;
    }

    private void ledgerBusy(final boolean value) {
        if (history != null) {
            history.ledgerBusy(value);
        }
    }
}
