package io.suanpan.engine.ledger.books;

import java.util.BitSet;

/**
 * Copy of all records in a larger table. An insertion has its place by its number, so the records of the ring get other
 * rows, and those of holds behind it too.
 */
final class LargerRecords {
    private LargerRecords() {}

    /**
     * Copies the records, and tells the holds where theirs are now.
     *
     * @param records   all records
     * @param rows      rows of the larger ring
     * @param holds     may be larger already
     * @param mostHolds holds of which the larger table can keep a record behind the ring
     */
    static RecordTable of(final RecordTable records, final int rows, final HoldTable holds, final int mostHolds) {
        final RecordTable larger = new RecordTable(rows, mostHolds);
        larger.restore(records.inserted(), records.size());
        // Forgotten records are copied too: a history that has not begun may still need them.
        for (int younger = 0; younger < Math.min(records.inserted(), records.ringRows()); younger++) {
            final int from = records.rowOf(records.inserted() - younger);
            final int to = larger.rowOf(records.inserted() - younger);
            copy(records, from, larger, to);
            System.arraycopy(records.balances, records.balancesAt(from), larger.balances, larger.balancesAt(to), RecordTable.BALANCES);
            System.arraycopy(records.unconfirmed, records.unconfirmedAt(from), larger.unconfirmed, larger.unconfirmedAt(to),
                RecordTable.UNCONFIRMED);
        }
        final BitSet live = holds.slots.used();
        for (int slot = live.nextSetBit(0); slot >= 0; slot = live.nextSetBit(slot + 1)) {
            final int from = holds.record(slot);
            final int to = records.isKept(from) ? larger.keptRow(slot) : larger.rowOf(records.ordinalOf(from));
            copy(records, from, larger, to);
            holds.record(slot, to);
        }
        return larger;
    }

    private static void copy(final RecordTable from, final int record, final RecordTable to, final int newRecord) {
        System.arraycopy(from.words, from.at(record), to.words, to.at(newRecord), RecordTable.ROW);
    }
}
