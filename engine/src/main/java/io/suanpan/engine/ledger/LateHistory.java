package io.suanpan.engine.ledger;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RuleChange;
import java.util.ArrayList;
import java.util.List;

/**
 * Prepares the commands that give a history to a ledger of format 1, or to one that began without. It follows the replay of the old
 * commands, on the ledger's thread.
 */
public final class LateHistory {
    private final Ledger ledger;
    private final long startSequence;
    private final long startHorizon;
    private final List<long[]> forgottenHolds = new ArrayList<>();

    /** Begins with a ledger before the replay: empty, or restored from a snapshot. */
    public LateHistory(final Ledger ledger) {
        this.ledger = ledger;
        startSequence = ledger.sequence();
        startHorizon = ledger.books.retention.horizon();
        ledger.books.recordBooks.reportForgottenHolds(forgottenHolds);
    }

    /**
     * Takes the records of holds that have ended since the last call, and that the ring had forgotten before. The history has them
     * as open, or not at all; commands {@link Operation#RECORD} after the {@link #upgrade} correct that. Between two entries.
     */
    public List<long[]> takeForgottenHolds() {
        final List<long[]> taken = List.copyOf(forgottenHolds);
        forgottenHolds.clear();
        return taken;
    }

    /** The command that begins the history. It must be alone in its entry, right after the last old command. */
    public CommandBatch upgrade() {
        final CommandBatch batch = new CommandBatch(1);
        final boolean isMarked = ledger.rules().has(RuleChange.HISTORY);
        batch.lookup(Operation.UPGRADE).idLo((isMarked ? RuleChange.LATE_HISTORY : RuleChange.HISTORY).since());
        ledger.books.formatOne.describeEnd(batch.buffer(), 0, startSequence, startHorizon, isMarked);
        return batch;
    }
}
