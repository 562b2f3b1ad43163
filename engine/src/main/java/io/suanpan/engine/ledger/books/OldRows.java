package io.suanpan.engine.ledger.books;

import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.state.StateException;

/** Source of the records that have left memory. No part of the state. The ledger's thread; allocates nothing itself. */
public final class OldRows {
    private final RecordTable records;
    private final Retention retention;
    private FoundRecords recalled = FoundRecords.NONE;
    private FoundRecords searchedAhead = FoundRecords.NONE;
    private long rowsFound;

    OldRows(final RecordTable records, final Retention retention) {
        this.records = records;
        this.retention = retention;
    }

    /** Sets the records that a batch of reads sees. Commands must see none, because their results must follow from the journal alone. */
    public void recalled(final FoundRecords value) {
        recalled = value;
    }

    /** Row of an id among these; null = there is none. */
    public long[] recalled(final long idLo, final long idHi) {
        final FoundRecords.Found found = recalled.of(idLo, idHi);
        return found == null ? null : found.row();
    }

    /** Lets {@link #find} use the results of another thread. They only save time: what they lack, it searches itself. */
    public void searchedAhead(final FoundRecords value) {
        searchedAhead = value;
    }

    /**
     * Finds the newest row of an id that is not in memory. May read the disk.
     *
     * @return false = it has no row that counts
     * @throws StateException if the history may have lost the row
     */
    public boolean find(final RecordHistory history, final long idLo, final long idHi, final long floor, final long[] row) {
        // All rows of the id have left memory. So a search that has covered those has seen the newest.
        final FoundRecords.Found found = searchedAhead.upTo < records.inserted() - records.size() ? null : searchedAhead.of(idLo, idHi);
        final boolean isSearched = found != null && found.floor() <= floor;
        if (isSearched ? found.row() == null : !search(history, idLo, idHi, floor, row)) {
            return false;
        }
        if (isSearched) {
            System.arraycopy(found.row(), 0, row, 0, RecordHistory.ROW);
        }
        rowsFound++;
        return retention.counts(row);
    }

    /** Number of rows that {@link #find} has found. */
    public long rowsFound() {
        return rowsFound;
    }

    private static boolean search(final RecordHistory history, final long idLo, final long idHi, final long floor, final long[] row) {
        final long ordinal = history.find(idLo, idHi, floor, Long.MAX_VALUE, row);
        if (ordinal == RecordHistory.LOST) {
            throw new StateException("history: it has lost records up to " + history.lost() + ", and a command may need one of them");
        }
        return ordinal != 0;
    }
}
