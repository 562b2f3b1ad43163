package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.ledger.books.Postings;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Notes of a chain: they begin with the second one, because most chains are short. */
class NotesTest {
    private static final int ROWS = 1_000;
    private static final int NEW_ACCOUNT = 5;
    private static final int OLD_ACCOUNT = 6;

    @TempDir
    private Path directory;

    @Test
    void shouldOmitTheFirstNoteOfAChainThatBegins() {
        try (DiskHistory history = new DiskHistory(new HistoryContext().directory(directory))) {
            for (int ordinal = 1; ordinal <= ROWS; ordinal++) {
                final long[] row = new long[RecordHistory.ROW];
                row[RecordHistory.ID_LO] = ordinal;
                row[RecordTable.ACCOUNTS] = RecordTable.pair(NEW_ACCOUNT, OLD_ACCOUNT);
                row[RecordTable.TIMESTAMP] = ordinal;
                row[RecordTable.LINKS] = RecordTable.pair(ordinal - 1, ordinal == 1 ? ROWS : ordinal - 1);
                history.append(ordinal, 1, row, 0, row, RecordTable.ROW);
            }
            history.force();
            assertEquals(noted(Postings.DEBIT)[1], history.after(NEW_ACCOUNT, Postings.DEBIT, 0));
            assertEquals(noted(Postings.CREDIT)[0], history.after(OLD_ACCOUNT, Postings.CREDIT, 0));
        }
    }

    private static long[] noted(final int side) {
        return LongStream.rangeClosed(1, ROWS).filter(ordinal -> Postings.isNoted(ordinal, side)).toArray();
    }
}
