package io.suanpan.engine.ledger;

import io.suanpan.engine.log.ReferenceLog;

/** A ledger's memory of ids: whether it forgets them, and its way to a history. On the ledger's thread, between two entries. */
public final class IdMemory {
    private final Ledger ledger;

    public IdMemory(final Ledger ledger) {
        this.ledger = ledger;
    }

    /** Whether the ledger follows rules without a history now. */
    public boolean forgets() {
        return !ledger.books.retention.remembersAll();
    }

    /** Warning for the start of a ledger that has its history, if any; null = it never forgets an id. */
    public String warning() {
        final String own = ledger.books.retention.forgetting();
        final String reason = own != null || ledger.history == null ? own : ledger.history.history.forgetting();
        return reason == null ? null : "THIS LEDGER CAN PAY AN ORDER TWICE: " + reason + ". A retry of a forgotten id is paid again";
    }

    /** References of the ledger's history; null = it has none. */
    public ReferenceLog references() {
        return ledger.history == null ? null : ledger.history.history.references();
    }

    /** Lets a ledger that began without a history pass its forgotten records to one. Results and digests stay the same. */
    public void prepareHistory() {
        ledger.books.prepareHistory();
    }
}
