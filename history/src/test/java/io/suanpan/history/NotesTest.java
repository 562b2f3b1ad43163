package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ledger.books.Postings;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import java.nio.file.Path;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Notes of a chain: a long one has them at even distances, a short one has none. */
class NotesTest {
    @TempDir
    private Path directory;

    @Test
    void shouldNoteLongChainsAtEvenDistances() {
        final int accounts = 4;
        try (DiskHistory history = open()) {
            pay(history, accounts, 20_000);
            for (int account = 1; account <= accounts; account++) {
                for (int side = Postings.DEBIT; side <= Postings.CREDIT; side++) {
                    final LongSummaryStatistics postings = new LongSummaryStatistics();
                    for (long last = 0, next; (next = history.after(account, side, last)) > 0; last = next) {
                        postings.accept((next - last) / accounts);
                    }
                    assertEquals(128, postings.getAverage(), 12);
                    assertTrue(postings.getMax() < 300, postings::toString);
                }
            }
        }
    }

    @Test
    void shouldNotNoteShortChains() {
        final int accounts = 1_000;
        try (DiskHistory history = open()) {
            pay(history, accounts, 30);
            assertEquals(0, noted(history, accounts));
        }
    }

    @Test
    void shouldNoteSlowAccountsOfANodeThatRestartsOften() {
        final int accounts = 100;
        for (int start = 0; start < 12; start++) {
            try (DiskHistory history = open()) {
                pay(history, accounts, 30);
            }
        }
        try (DiskHistory history = open()) {
            assertTrue(noted(history, accounts) > 85);
        }
    }

    private DiskHistory open() {
        return new DiskHistory(new HistoryContext().directory(directory));
    }

    /** Lets the accounts pay in turn. Each row's timestamp is its ordinal. */
    private static void pay(final DiskHistory history, final int accounts, final int turns) {
        final long after = history.durable();
        for (long ordinal = after + 1; ordinal <= after + (long) accounts * turns; ordinal++) {
            final long[] row = new long[RecordHistory.ROW];
            final int before = (int) Math.max(0, ordinal - accounts);
            row[RecordHistory.ID_LO] = ordinal;
            row[RecordTable.ACCOUNTS] = RecordTable.pair((int) (ordinal % accounts) + 1, (int) ((ordinal + 1) % accounts) + 1);
            row[RecordTable.TIMESTAMP] = ordinal;
            row[RecordTable.LINKS] = RecordTable.pair(before, before);
            history.append(ordinal, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
        }
        history.fsync();
    }

    /** Number of accounts whose debits have a note. */
    private static int noted(final DiskHistory history, final int accounts) {
        int noted = 0;
        for (int account = 1; account <= accounts; account++) {
            noted += history.after(account, Postings.DEBIT, 0) > 0 ? 1 : 0;
        }
        return noted;
    }
}
