package io.suanpan.engine.ledger;

import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.ledger.books.Books;

/**
 * Memory of the ledger's tables in bytes.
 *
 * @param accountBytes  memory for all accounts that may be opened, including their index and their closing balances
 * @param transferBytes for all transfers and declined ids that are remembered, including the balances after them, and the
 *                      indexes of ids and of statements
 * @param holdBytes     memory for all holds that may be live at the same time
 * @param otherBytes    memory for velocity limits, fee rules, sums by ledger and code, and pages
 */
public record LedgerMemory(long accountBytes, long transferBytes, long holdBytes, long otherBytes) {
    static LedgerMemory of(final Books books, final RowMemory rows) {
        return new LedgerMemory(
            books.accounts.bytes() + books.closings.bytes(),
            books.records.ringBytes() + books.ids.bytes() + books.postings.bytes(),
            books.holds.bytes() + books.expiries.bytes() + books.records.keptBytes(),
            books.groups.bytes() + books.velocities.bytes() + books.feeRules.bytes() + rows.buffer().capacity());
    }

    /** All tables together. */
    public long totalBytes() {
        return accountBytes + transferBytes + holdBytes + otherBytes;
    }
}
