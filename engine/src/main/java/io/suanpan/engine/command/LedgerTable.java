package io.suanpan.engine.command;

import java.util.Locale;

/** Table of the ledger whose size an operator chooses. The order is part of the wire format. */
public enum LedgerTable {
    /** Accounts. */
    ACCOUNTS(LedgerTable.MOST_ROWS),
    /** Newest transfers, captures, refunds and declined ids in memory. A new one overwrites the oldest. */
    TRANSFERS(LedgerTable.MOST_ROWS),
    /** Open holds. */
    HOLDS(LedgerTable.MOST_ROWS),
    /** Pairs of ledger and code that accounts have. A trial balance of all of them is one page. */
    GROUPS(RowMemory.MAX_PAGE),
    /** Newest closing balances. A new one overwrites the oldest. */
    CLOSINGS(LedgerTable.MOST_ROWS),
    /** Accounts with velocity limits. */
    VELOCITIES(LedgerTable.MOST_ROWS);

    /** Most rows of a table: so many still fit into an array. */
    public static final int MOST_ROWS = 60_000_000;

    private final int most;
    private final String text;

    LedgerTable(final int most) {
        this.most = most;
        this.text = name().toLowerCase(Locale.ROOT);
    }

    /** Most rows that the table can have. */
    public int most() {
        return most;
    }

    /** Name in settings, in JSON and in metrics, for example {@code accounts}. */
    public String text() {
        return text;
    }
}
