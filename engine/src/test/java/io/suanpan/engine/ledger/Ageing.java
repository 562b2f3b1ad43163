package io.suanpan.engine.ledger;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.ledger.books.OtherBusiness;

/** Makes books old in a moment. */
public final class Ageing {
    private Ageing() {}

    /** Lets a new ledger continue after a number of records, and as many commands. */
    public static void beginAfter(final Ledger ledger, final long number, final long timestamp) {
        OtherBusiness.upTo(ledger.books, number, timestamp);
        ledger.sequence = number;
        ledger.timestamp = timestamp;
    }

    /** Lets a running engine continue after a record. Its history keeps the rows so far. */
    public static void skipTo(final Suanpan engine, final MapHistory history, final long ordinal) {
        engine.lists(lists -> lists.read(ledger -> {
            history.fsync();
            OtherBusiness.upTo(ledger.books, ordinal, ledger.timestamp);
            history.skipTo(ledger.memoryAfter(), ledger.timestamp);
            ledger.history(history);
            return ledger;
        }));
    }
}
