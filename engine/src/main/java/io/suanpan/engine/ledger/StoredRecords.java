package io.suanpan.engine.ledger;

import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * Records in a ledger's memory that its history has on disk too. A restart point leaves them out, except the two words of each that a
 * command can change, and a start reads them from the history. Immutable.
 *
 * @param after    ordinal before the first of them
 * @param last     ordinal of the last
 * @param ringRows rows of the ledger's ring of records
 */
public record StoredRecords(long after, long last, int ringRows) {
    /** Rows that one thread reads at a time. */
    private static final int PART = 1 << 16;

    /** Finds those of a ledger, on its thread; null = it has no history that keeps all records. */
    public static StoredRecords of(final Ledger ledger) {
        final RecordHistory history = ledger.history == null ? null : ledger.history.history;
        if (history == null || ledger.books.retention.forgetting() != null || history.forgetting() != null || history.lost() > 0) {
            return null;
        }
        final RecordTable records = ledger.books.records;
        final long after = records.inserted() - records.size();
        return new StoredRecords(after, Math.max(after, Math.min(history.durable(), records.inserted())), records.ringRows());
    }

    /** Sets the words of these records to 0, in a copy of a part of some table. Of the index of ids, it leaves only a checksum. */
    public void leaveOut(final String table, final int from, final long[] words, final int count) {
        if (table.equals(IdIndex.NAME)) {
            final long checksum = IdIndex.checksum(words, 0, count, after, ringRows);
            Arrays.fill(words, 0, count, 0);
            words[0] = checksum;
            return;
        }
        final int width = switch (table) {
            case RecordTable.NAME -> RecordTable.ROW;
            case RecordTable.BALANCES_NAME -> RecordTable.BALANCES;
            case RecordTable.UNCONFIRMED_NAME -> RecordTable.UNCONFIRMED;
            default -> 0;
        };
        if (width == 0) {
            return;
        }
        final boolean areBalances = !table.equals(RecordTable.NAME);
        final int firstRow = (int) (after % ringRows);
        for (int at = 0, row = from / width; at < count && row < ringRows; at += width, row++) {
            if ((row < firstRow ? row + ringRows : row) - firstRow >= last - after) {
                continue;
            }
            final long kind = areBalances ? 0 : words[at + RecordTable.KIND];
            final long refunded = areBalances ? 0 : words[at + RecordTable.REFUNDED];
            Arrays.fill(words, at, at + width, 0);
            if (!areBalances) {
                words[at + RecordTable.KIND] = kind;
                words[at + RecordTable.REFUNDED] = refunded;
            }
        }
    }

    /** Puts the words back into a ledger that has loaded the rest, on several threads. Returns false if the history lacks a record. */
    public boolean putBack(final Ledger ledger, final RecordHistory history) {
        final RecordTable records = ledger.books.records;
        final RecordHistory.RowVisitor put = (ordinal, row, rowAt) -> {
            final int record = (int) ((ordinal - 1) % ringRows);
            final int at = records.at(record);
            final long kind = records.words[at + RecordTable.KIND];
            final long refunded = records.words[at + RecordTable.REFUNDED];
            System.arraycopy(row, rowAt, records.words, at, RecordTable.ROW);
            System.arraycopy(row, rowAt + RecordTable.ROW, records.balances, records.balancesAt(record), RecordTable.BALANCES);
            System.arraycopy(row, rowAt + RecordHistory.UNCONFIRMED_AT, records.unconfirmed, records.unconfirmedAt(record),
                RecordTable.UNCONFIRMED);
            records.words[at + RecordTable.KIND] = kind;
            records.words[at + RecordTable.REFUNDED] = refunded;
        };
        return ringRows == records.ringRows() && last <= history.durable() && LongStream.range(0, (last - after + PART - 1) / PART)
            .parallel().filter(part -> !history.readAll(after + part * PART + 1, Math.min(last, after + (part + 1) * PART), put))
            .count() == 0;
    }

    /** Builds the index of ids of a restored ledger. Returns false if it has other entries than the one that was left out. */
    public static boolean index(final Ledger ledger) {
        final long checksum = ledger.books.ids.sum();
        ledger.books.recordBooks.index();
        return ledger.books.ids.checksum() == checksum;
    }
}
