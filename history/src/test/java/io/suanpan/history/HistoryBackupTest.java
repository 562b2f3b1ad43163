package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies of a history that changes meanwhile. */
class HistoryBackupTest {
    private static final int SEGMENT_ROWS = 10;

    private final Rows rows = new Rows(1);
    @TempDir
    private Path home;

    @Test
    void shouldLookAgainWhenFilesAppearAfterTheListing() throws IOException {
        try (DiskHistory history = new DiskHistory(context("history")); HistoryBackup backup = new HistoryBackup(home.resolve("history"))) {
            appendUpTo(history, 20);
            backup.open(() -> appendUpTo(history, 40));
            backup.write(home.resolve("copy"));
        }
        assertCopyHas(40);
    }

    @Test
    void shouldKeepItsMomentWhileMergesDeleteFiles() throws IOException {
        try (DiskHistory history = new DiskHistory(context("history")); HistoryBackup backup = new HistoryBackup(home.resolve("history"))) {
            appendUpTo(history, 20);
            backup.open(() -> {});
            appendUpTo(history, 200);
            backup.write(home.resolve("copy"));
        }
        assertCopyHas(20);
    }

    @Test
    void shouldCopyTheRebuiltPart() throws IOException {
        try (DiskHistory rebuilt = RebuiltHistory.begin(context("history"))) {
            appendUpTo(rebuilt, 20);
        }
        RebuiltHistory.finish(context("history"));
        try (DiskHistory history = new DiskHistory(context("history"))) {
            history.beginAfter(20);
            appendUpTo(history, 30);
            HistoryBackup.copy(home.resolve("history"), home.resolve("copy"));
        }
        assertCopyHas(30);
    }

    private HistoryContext context(final String name) {
        return new HistoryContext().directory(home.resolve(name)).segmentRows(SEGMENT_ROWS).filterBytes(1 << 20);
    }

    private void appendUpTo(final DiskHistory history, final long last) {
        for (long ordinal = history.written() + 1; ordinal <= last; ordinal++) {
            final long[] row = rows.next();
            history.append(ordinal, 1, row, 0, row, RecordTable.ROW);
        }
        history.force();
    }

    private void assertCopyHas(final long last) {
        final Rows expected = new Rows(1);
        final long[] found = new long[RecordHistory.ROW];
        try (DiskHistory copy = new DiskHistory(context("copy"))) {
            assertEquals(last, copy.durable());
            for (long ordinal = 1; ordinal <= last; ordinal++) {
                final long[] row = expected.next();
                assertEquals(ordinal, copy.find(row[RecordHistory.ID_LO], row[RecordHistory.ID_HI], found));
                assertArrayEquals(row, found);
            }
        }
    }
}
