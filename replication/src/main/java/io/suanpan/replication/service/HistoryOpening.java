package io.suanpan.replication.service;

import io.suanpan.engine.ledger.IdMemory;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.state.StateException;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** Opens the history of a member or a standby, and checks that it fits the state from which the node starts. */
public final class HistoryOpening {
    private HistoryOpening() {}

    /**
     * Opens a history and passes it to the ledger.
     *
     * @param opener null = the ledger has no history
     * @param ledger ledger with the state from which the node starts
     * @return the history; null = none
     * @throws StateException if the history lacks records of that state. It is closed then, and its files did not change
     */
    public static RecordHistory open(final Supplier<RecordHistory> opener, final Ledger ledger) {
        if (opener == null) {
            warnIfForgetting(ledger);
            return null;
        }
        final RecordHistory history = opener.get();
        try {
            if (history.lost() > 0 || history.durable() < ledger.memoryAfter()
                || (ledger.sequence() > 0 && history.keptSinceNs() > ledger.historySinceNs())) {
                throw new StateException(
                    "history: some of the records up to " + ledger.memoryAfter() + " are missing. Without them this node could "
                        + "make a payment twice, so it does not start. Copy the directory history-copy of a running member to the "
                        + "directory history of this node, or run suanpan history rebuild. Then start it again");
            }
            ledger.history(history);
            warnIfForgetting(ledger);
            return history;
        } catch (final RuntimeException e) {
            history.close();
            throw e;
        }
    }

    private static void warnIfForgetting(final Ledger ledger) {
        final String warning = new IdMemory(ledger).warning();
        if (warning != null) {
            LoggerFactory.getLogger(HistoryOpening.class).warn(warning);
        }
    }
}
