package io.suanpan.engine.ledger;

/** Log that leads a recovery itself, because it can give the ledger a history. */
public interface RecoveryGuide {
    /** Returns the ledger after the last command of the log. */
    Ledger recover(LedgerRecovery steps);
}
