package io.suanpan.engine.stages;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ring.LedgerProgress;

/** Step after the journal: applies durable entries, and answers the reads between them. The ledger's thread; allocates nothing. */
final class Applier {
    private final RingMemory memory;
    private final LedgerProgress progress;
    private final FrameWindow commands = new FrameWindow(CommandFrame.BYTES);
    private final FrameWindow results = new FrameWindow(ResultFrame.BYTES);

    Applier(final RingMemory memory, final LedgerProgress progress) {
        this.memory = memory;
        this.progress = progress;
    }

    /** Applies the batches between two ring sequences, which have passed {@link EntryIntake}, and publishes the progress. */
    void apply(final Ledger ledger, final long first, final long last) {
        for (long next = first; next <= last;) {
            final CommandSlot slot = memory.slot(next);
            if (slot.numbered > 0) {
                final long end = next + slot.numbered - 1;
                ledger.apply(memory.commands(commands, next, end), memory.results(results, next, end));
            }
            if (slot.isRead) {
                final long end = next + slot.count - 1;
                ledger.read(memory.commands(commands, next + 1, end), memory.results(results, next + 1, end - slot.references), slot.found);
                slot.found = null;
            }
            next += slot.isRead ? slot.count : slot.numbered;
        }
        progress.publish(ledger, 0);
    }
}
