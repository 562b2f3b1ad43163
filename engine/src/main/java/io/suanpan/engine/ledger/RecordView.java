package io.suanpan.engine.ledger;

import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;

/** Extent of a ledger's records at one moment, with the ids of their accounts. Made on the ledger's thread; any thread can then read it. */
public final class RecordView {
    /** The id in an account's row never changes, and a table that grows leaves its old memory as it is. */
    private final long[] accounts;
    private final long last;
    private final int bookDate;
    private final boolean hasHistory;

    public RecordView(final Ledger ledger) {
        accounts = ledger.books.accounts.rows;
        last = ledger.books.records.inserted();
        bookDate = ledger.bookDate();
        hasHistory = ledger.history != null && ledger.books.retention.remembersAll();
    }

    /** Copies records from the memory, as rows of a history. Returns false if the first has left it. The ledger's thread. */
    public static boolean copy(final Ledger ledger, final long first, final int count, final long[] rows, final int at) {
        final RecordTable records = ledger.books.records;
        for (int i = 0; i < count && first > ledger.memoryAfter(); i++) {
            final int record = records.rowOf(first + i);
            final int to = at + i * RecordHistory.ROW;
            System.arraycopy(records.words, records.at(record), rows, to, RecordTable.ROW);
            System.arraycopy(records.balances, records.balancesAt(record), rows, to + RecordTable.ROW, RecordTable.BALANCES);
            System.arraycopy(records.unconfirmed, records.unconfirmedAt(record), rows, to + RecordHistory.UNCONFIRMED_AT,
                RecordTable.UNCONFIRMED);
        }
        return first > ledger.memoryAfter();
    }

    /** Copies the record of an id. Returns false if the memory does not have it. The ledger's thread. */
    public static boolean find(final Ledger ledger, final long idLo, final long idHi, final long[] row) {
        final int record = ledger.books.recordBooks.find(idLo, idHi);
        if (record != IdIndex.NONE) {
            System.arraycopy(ledger.books.records.words, ledger.books.records.at(record), row, 0, RecordTable.ROW);
        }
        return record != IdIndex.NONE;
    }

    /** Ordinal of the newest record. */
    public long last() {
        return last;
    }

    public int bookDate() {
        return bookDate;
    }

    /** Returns true if the records go into a history as they are made. */
    public boolean hasHistory() {
        return hasHistory;
    }

    /** Id of an account that one of the records names. */
    public long accountId(final int ordinal) {
        return accounts[AccountTable.rowOf(ordinal) + AccountTable.ID];
    }
}
