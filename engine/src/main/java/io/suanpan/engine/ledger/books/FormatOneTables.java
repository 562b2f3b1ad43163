package io.suanpan.engine.ledger.books;

import io.suanpan.engine.state.StateException;
import java.util.BitSet;

/**
 * Converts the tables of a snapshot of format 1 whose layout differs from today's, page by page. Several threads may write
 * different pages.
 */
public final class FormatOneTables {
    private static final int DETAILS = 9;
    private static final int CREDIT_LIMIT = 6;
    private static final int VELOCITY = 8;
    private static final int HAS_LIMIT = 1 << 14;

    private final Books books;
    private final RecordTable records;
    private final long inserted;
    /** Rows of the ring in format 1. */
    private final int rows;

    /**
     * Begins a conversion.
     *
     * @param books    empty books that follow the rules of format 1
     * @param inserted number of records that the snapshot's ledger has ever made
     */
    public FormatOneTables(final Books books, final long inserted) {
        this.books = books;
        this.records = books.records;
        this.inserted = inserted;
        this.rows = books.retention.near();
    }

    /** Writes a page of the table {@code records}, which has whole rows. */
    public void writeRecords(final int from, final long[] words, final int count) {
        for (int at = 0; at < count; at += RecordTable.ROW) {
            final int row = (from + at) / RecordTable.ROW;
            if (row >= rows || row < inserted) {
                System.arraycopy(words, at, records.words, records.at(row(row)), RecordTable.ROW);
            }
        }
    }

    /** Today's row of a record. */
    private int row(final int row) {
        if (row >= rows) {
            return records.keptRow(row - rows);
        }
        return (int) ((inserted - 1 - Math.floorMod(inserted - 1 - row, rows)) % records.ringRows());
    }

    /** Writes a page of the table {@code accounts.details}. */
    public void writeDetails(final int from, final long[] words, final int count) {
        for (int i = 0; i < count; i++) {
            final int row = AccountTable.rowOf((from + i) / DETAILS + 1);
            final int word = (from + i) % DETAILS;
            if (word < CREDIT_LIMIT) {
                books.accounts.details[row + word] = words[i];
            } else if (word == CREDIT_LIMIT) {
                books.accounts.creditLimit(row, words[i]);
            } else if (word == VELOCITY) {
                books.accounts.details[row + AccountTable.VELOCITY] = (int) words[i];
            }
        }
    }

    /** Corrects the words that refer to other tables. After all pages, before the books are restored. */
    public void relink(final int accounts) {
        for (int ordinal = 1; ordinal <= accounts; ordinal++) {
            books.accounts.flag(AccountTable.rowOf(ordinal), HAS_LIMIT, false);
        }
        final BitSet live = books.holds.slots.used();
        for (int slot = live.nextSetBit(0); slot >= 0; slot = live.nextSetBit(slot + 1)) {
            if (books.holds.record(slot) < 0) {
                throw new StateException("holds: slot " + slot + " refers to no row");
            }
            final int record = row(books.holds.record(slot));
            books.holds.record(slot, record);
            books.retention.onRecord(records.words, records.at(record));
        }
    }

    /** Builds what is no part of the digest: the index of ids, and the statements. After the books are restored. */
    public void index() {
        books.recordBooks.index();
        // The statement of an older account continues in a record that nobody has, so that it says where it ends.
        final long forgotten = (inserted - records.size()) & 0xFFFF_FFFFL;
        final long oldestNs = records.insertionTime(records.size() - 1);
        for (int ordinal = 1; ordinal <= books.accounts.size(); ordinal++) {
            final int row = AccountTable.rowOf(ordinal);
            final boolean isOlder = books.accounts.details[row + AccountTable.TIMESTAMP] < oldestNs;
            books.accounts.rows[row + AccountTable.HEADS] = isOlder ? forgotten << Integer.SIZE | forgotten : 0;
        }
        for (long ordinal = inserted - records.size() + 1; ordinal <= inserted; ordinal++) {
            final int record = records.rowOf(ordinal);
            final int at = records.at(record);
            books.retention.onRecord(records.words, at);
            if (records.debitOrdinal(at) != 0) {
                books.postings.link(record, records.debitRow(at), records.creditRow(at));
                books.postings.index();
            }
        }
        new FormatOneBalances(books.accounts, records).calculate();
    }
}
