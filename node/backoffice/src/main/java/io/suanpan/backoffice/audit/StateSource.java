package io.suanpan.backoffice.audit;

import io.suanpan.engine.ledger.Ledger;

/**
 * Source of a ledger state. The state is loaded more than once, each time into a new ledger, because two ledgers do not
 * fit into memory at once.
 */
public interface StateSource {
    /** Name of the state for people, such as a file name. */
    String name();

    /** Sequence of the last command in the state. */
    long sequence();

    /**
     * Loads this state into a new ledger.
     *
     * @param ledger a ledger with the journal's parameters
     * @throws AuditFailedException if the state is unavailable
     */
    void load(Ledger ledger);
}
