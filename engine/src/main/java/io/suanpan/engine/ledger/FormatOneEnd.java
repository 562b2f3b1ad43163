package io.suanpan.engine.ledger;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RulesVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * Prepares the commands with which a migration ends the rules of format 1. It follows the replay of the old commands, on the
 * ledger's thread.
 */
public final class FormatOneEnd {
    private final Ledger ledger;
    private final long startSequence;
    private final long startHorizon;
    private final List<long[]> forgottenHolds = new ArrayList<>();

    /** Begins with a ledger before the replay: empty, or restored from a snapshot. */
    public FormatOneEnd(final Ledger ledger) {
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

    /** The command that raises the rules to version 2. It must be alone in its entry, right after the last old command. */
    public CommandBatch upgrade() {
        final CommandBatch batch = new CommandBatch(1);
        batch.lookup(Operation.UPGRADE).idLo(RulesVersion.V2.number());
        ledger.books.formatOne.describeEnd(batch.buffer(), 0, startSequence, startHorizon);
        return batch;
    }
}
