package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.HoldTable;
import io.suanpan.engine.ledger.books.RecordTable;

/** Releases the remaining amounts of holds: on a release, a reverse or an expiry. No account can refuse it. */
public final class Releases {
    private final Books books;
    private final RecordTable records;
    private final VelocityRules velocityRules;

    public Releases(final Books books, final VelocityRules velocityRules) {
        this.books = books;
        this.records = books.records;
        this.velocityRules = velocityRules;
    }

    /** Ends a live hold, and reopens the accounts that it had closed. */
    public void end(final int slot, final HoldStatus status) {
        final int at = records.at(books.holds.record(slot));
        final int debit = records.debitRow(at);
        final int credit = records.creditRow(at);
        final int flags = records.flags(at);
        final long remaining = books.holds.remaining(slot);
        books.post(debit, -remaining, 0, 0, 0);
        books.post(credit, 0, 0, -remaining, 0);
        if ((flags & TransferFlags.CLOSING_DEBIT) != 0) {
            books.flag(debit, AccountFlags.CLOSED, false);
        }
        if ((flags & TransferFlags.CLOSING_CREDIT) != 0) {
            books.flag(credit, AccountFlags.CLOSED, false);
        }
        velocityRules.giveBack(debit, slot, records.bookDate(at), remaining, books.holds.captured(slot) == 0 ? 1 : 0);
        books.holdBooks.end(slot, status, books.rules(), books.bookDate());
    }

    /** Expires all holds that are due, in order of expiry and then of creation. */
    public void expire(final long now) {
        while (books.expiries.isDue(now)) {
            expireOne();
        }
    }

    /** Expires the first hold. One must be due. */
    public void expireOne() {
        final int slot = books.expiries.first();
        final int recordAt = records.at(books.holds.record(slot));
        final long remaining = books.holds.remaining(slot);
        final long expiry = books.holds.words[books.holds.at(slot) + HoldTable.EXPIRY];
        end(slot, HoldStatus.EXPIRED);
        books.feed.onExpiry(recordAt, remaining, expiry, books.bookDate());
    }
}
