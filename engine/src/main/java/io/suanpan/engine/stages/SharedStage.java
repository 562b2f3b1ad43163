package io.suanpan.engine.stages;

import com.lmax.disruptor.Sequence;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.log.CommandLog;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.ResultHandler;

/** Stage that does all steps on one thread, entry by entry: number, journal, apply, answer. */
final class SharedStage extends Stage {
    /** An entry with this many commands keeps the thread busy so long that it pays to tell the history. */
    private static final int LONG_ENTRY = 1_024;

    private final RingMemory memory;
    private final EntryIntake intake;
    private final CommandLog log;
    private Ledger ledger;
    private final Applier applier;
    private final LedgerHost host;
    private final Egress egress;
    /** Null = the ledger has no history. */
    private final RecordHistory history;
    private final boolean admitsCallers;
    private long entryNs;

    SharedStage(
        final RingMemory memory, final Sequence done, final EntryIntake intake, final CommandLog log,
        final Ledger ledger, final LedgerHost host, final Egress egress) {
        super("ring", memory.slots.newBarrier(), done);
        this.memory = memory;
        this.intake = intake;
        this.log = log;
        this.ledger = ledger;
        this.applier = new Applier(memory, host.progress());
        this.host = host;
        this.egress = egress;
        this.history = host.history();
        this.admitsCallers = log.durability() != Durability.DISK;
    }

    @Override
    void release() {
        ledger = null;
    }

    @Override
    int doWork(final long first, final long available) {
        final int commands = answerEntry(first, available);
        if (commands == 0) {
            return doDeferredWork() + host.poll();
        }
        final int work = commands + log.doDeferredWork() + host.poll();
        intake.awaitInterval();
        return work;
    }

    /** The part of the work that answers wait for. */
    void answerEntry() {
        final long first = done.get() + 1;
        answerEntry(first, available(first));
    }

    /** Returns false if no caller could ever run an entry, because each one waits for the disk. Any thread. */
    boolean admitsCallers() {
        return admitsCallers;
    }

    /** Answers the next batch alone, if it has a certain handler, and if journal and history can take it at once. */
    @SuppressWarnings("ReferenceEquality") // equal handlers can belong to different callers
    void answerOwn(final ResultHandler handler) {
        final long first = done.get() + 1;
        final CommandSlot slot = memory.slot(first);
        if (slot.handler == handler && log.appendsAtOnce() && ledger.appliesAtOnce()) {
            answerEntry(first, first + slot.count - 1);
        }
    }

    /** The rest of the work, without the host's tasks, which can be long. */
    int doDeferredWork() {
        ledgerBusy(false);
        return log.doDeferredWork();
    }

    /** Time of the last entry. Any thread; approximate. */
    long entryNs() {
        return entryNs;
    }

    private int answerEntry(final long first, final long available) {
        final long last = intake.end(first, available);
        if (last < first) {
            return 0;
        }
        final int count = (int) (last - first + 1);
        final long startNs = System.nanoTime();
        final boolean hasEntry = intake.append(first, last);
        ledgerBusy(false);
        if (hasEntry) {
            log.commit();
        }
        ledgerBusy(count >= LONG_ENTRY);
        applier.apply(ledger, first, last);
        if (hasEntry) { // a read does not show how fast the disk is
            entryNs = System.nanoTime() - startNs;
        }
        egress.answer(last);
        done.set(last);
        return count;
    }

    private void ledgerBusy(final boolean value) {
        if (history != null) {
            history.ledgerBusy(value);
        }
    }
}
