package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.suanpan.engine.file.BackupFiles;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.file.IndexFiles;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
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
        try (DiskHistory history = new DiskHistory(context("history")); HistoryBackup backup = backup()) {
            appendUpTo(history, 20);
            backup.open(() -> appendUpTo(history, 40));
            backup.write();
        }
        assertCopyHas(40);
    }

    @Test
    void shouldKeepItsMomentWhileMergesDeleteFiles() throws IOException {
        try (DiskHistory history = new DiskHistory(context("history")); HistoryBackup backup = backup()) {
            appendUpTo(history, 20);
            backup.open(() -> {});
            appendUpTo(history, 200);
            backup.write();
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
            HistoryBackup.copy(home.resolve("history"), home.resolve("copy"), new BackupFiles(home, null));
        }
        assertCopyHas(30);
    }

    @Test
    void shouldKeepFewFilesOpen() throws IOException {
        assumeTrue(new File("/proc/self/fd").isDirectory(), "needs Linux");
        try (DiskHistory history = new DiskHistory(context("history"))) {
            appendUpTo(history, 300);
        }
        try (HistoryBackup backup = backup()) {
            backup.open(() -> {});
            int open = 0;
            for (final File descriptor : new File("/proc/self/fd").listFiles()) {
                open += descriptor.getCanonicalFile().toPath().startsWith(home.toRealPath()) ? 1 : 0;
            }
            assertEquals(2, open, "the manifest and the log");
        }
    }

    @Test
    void shouldCopyOnlyWhatIsNewOrHasChanged() throws IOException {
        final Path index = Files.createDirectories(home.resolve("history/ids"));
        try (DiskHistory history = new DiskHistory(context("history"))) {
            appendUpTo(history, 300);
        }
        Files.writeString(index.resolve("a"), "kept");
        Files.writeString(index.resolve("b.tmp"), "unfinished");
        copy("first", null);
        final List<Path> tables = tables("first");
        assertEquals(tables.size() + IndexFiles.list(home.resolve("first")).size(), copy("second", home.resolve("first")));
        assertTrue(Files.isSameFile(home.resolve("first/ids/a"), home.resolve("second/ids/a")));
        assertFalse(Files.exists(home.resolve("second/ids/b.tmp")));

        Files.delete(index.resolve("a"));
        Files.delete(tables.get(0));
        Files.writeString(tables.get(1), "overwritten");
        try (DiskHistory history = new DiskHistory(context("history"))) {
            appendUpTo(history, 320);
            assertTrue(copy("copy", home.resolve("first")) >= 28);
        }
        FileTree.delete(home.resolve("first"));
        assertCopyHas(320);
    }

    @Test
    void shouldRefuseAHistoryThatLacksATable() throws IOException {
        try (DiskHistory history = new DiskHistory(context("history"))) {
            appendUpTo(history, 300);
        }
        copy("first", null);
        Files.delete(tables("history").get(20));
        assertTrue(assertThrows(IOException.class, () -> copy("copy", home.resolve("first"))).getMessage().contains("damaged"));
    }

    @Test
    void shouldLinkOnlyNewFilesIntoTheCopyOfASnapshot() throws IOException {
        try (DiskHistory history = new DiskHistory(context("history"))) {
            final Path index = Files.writeString(Files.createDirectories(home.resolve("history/ids")).resolve("a"), "merged soon");
            appendUpTo(history, 20);
            history.copy();
            assertTrue(Files.isSameFile(index, home.resolve("history-copy/ids/a")));
            final Path table = tables("history-copy").get(0);
            final Object linkedAt = Files.getAttribute(table, "unix:ctime");
            Files.delete(index);
            appendUpTo(history, 200);
            history.copy();
            assertEquals(linkedAt, Files.getAttribute(table, "unix:ctime"));
            assertFalse(Files.exists(home.resolve("history-copy/ids/a")));
            appendUpTo(history, 220);
        }
        Files.move(home.resolve("history-copy"), home.resolve("copy"));
        assertCopyHas(200);
    }

    private HistoryBackup backup() throws IOException {
        return new HistoryBackup(home.resolve("history"), home.resolve("copy"), new BackupFiles(home, null));
    }

    /** Returns the number of shared files. */
    private int copy(final String name, final Path earlier) throws IOException {
        final BackupFiles files = new BackupFiles(home.resolve(name), earlier);
        HistoryBackup.copy(home.resolve("history"), home.resolve(name), files);
        files.finish();
        return files.shared();
    }

    private List<Path> tables(final String name) throws IOException {
        try (Stream<Path> all = Files.list(home.resolve(name))) {
            return all.filter(file -> file.toString().endsWith(".sst")).sorted().toList();
        }
    }

    private HistoryContext context(final String name) {
        return new HistoryContext().directory(home.resolve(name)).segmentRows(SEGMENT_ROWS).filterBytes(1 << 20);
    }

    private void appendUpTo(final DiskHistory history, final long last) {
        for (long ordinal = history.written() + 1; ordinal <= last; ordinal++) {
            final long[] row = rows.next();
            history.append(ordinal, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
        }
        history.fsync();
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
