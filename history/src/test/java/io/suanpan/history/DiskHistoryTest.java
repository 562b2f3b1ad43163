package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Contract of the history, with a few rows. */
class DiskHistoryTest {
    private static final int SEGMENT_ROWS = 100;

    @TempDir
    private Path directory;

    @Test
    void shouldFindRowsOnlyWhenTheyAreWritten() {
        try (DiskHistory history = opened()) {
            append(history, 1, 5, 50);
            assertEquals(0, history.written());
            assertEquals(0, find(history, 5, 0));
            history.fsync();
            assertEquals(1, history.written());
            assertEquals(1, history.durable());
            assertEquals(1, find(history, 5, 50));
            assertEquals(0, find(history, 6, 0));
        }
    }

    /** A refund can change a row after it was appended, and its chain can still fail. */
    @Test
    void shouldKeepRowsAsTheyWereAppendedFromARing() {
        final int rows = 700;
        final long[] words = new SplittableRandom(1).longs((long) rows * RecordTable.ROW).toArray();
        final long[] balances = new SplittableRandom(2).longs((long) rows * RecordTable.BALANCES).toArray();
        final long[] unconfirmed = new SplittableRandom(3).longs((long) rows * RecordTable.UNCONFIRMED).toArray();
        final long[] before = words.clone();
        try (DiskHistory history = new DiskHistory(new HistoryContext().directory(directory))) {
            history.append(1, 100, words, 400 * RecordTable.ROW, balances, 400 * RecordTable.BALANCES, unconfirmed,
                400 * RecordTable.UNCONFIRMED);
            history.append(101, 200, words, 500 * RecordTable.ROW, balances, 500 * RecordTable.BALANCES, unconfirmed,
                500 * RecordTable.UNCONFIRMED);
            history.append(301, 400, words, 0, balances, 0, unconfirmed, 0);
            for (int at = 0; at < words.length; at += RecordTable.ROW) {
                words[at + RecordTable.KIND]++;
                words[at + RecordTable.REFUNDED]++;
            }
            history.fsync();
            final long[] row = new long[RecordHistory.ROW];
            for (int ordinal = 1; ordinal <= rows; ordinal++) {
                final int place = (399 + ordinal) % rows;
                assertTrue(history.read(ordinal, row));
                assertArrayEquals(Arrays.copyOfRange(before, place * RecordTable.ROW, (place + 1) * RecordTable.ROW),
                    Arrays.copyOf(row, RecordTable.ROW));
                assertArrayEquals(Arrays.copyOfRange(balances, place * RecordTable.BALANCES, (place + 1) * RecordTable.BALANCES),
                    Arrays.copyOfRange(row, RecordTable.ROW, RecordHistory.UNCONFIRMED_AT));
                assertArrayEquals(Arrays.copyOfRange(unconfirmed, place * RecordTable.UNCONFIRMED, (place + 1) * RecordTable.UNCONFIRMED),
                    Arrays.copyOfRange(row, RecordHistory.UNCONFIRMED_AT, RecordHistory.ROW));
            }
        }
    }

    @Test
    void shouldAnswerTheNewestRowOfAnId() {
        try (DiskHistory history = opened()) {
            append(history, 1, 5, 50);
            append(history, 2, 5, 51);
            append(history, 3, 6, 60);
            history.fsync();
            assertEquals(2, find(history, 5, 51));
            append(history, 4, 5, 52);
            history.fsync();
            assertEquals(4, find(history, 5, 52));
        }
    }

    @Test
    void shouldForgetWhatFollowsAnEarlierOrdinal() {
        try (DiskHistory history = opened()) {
            append(history, 1, 5, 50);
            append(history, 2, 6, 60);
            append(history, 3, 5, 51);
            append(history, 4, 7, 70);
        }
        try (DiskHistory history = opened()) {
            assertEquals(4, history.durable());
            history.continueAfter(2);
            assertEquals(1, find(history, 5, 50));
            assertEquals(0, find(history, 7, 0));
            append(history, 3, 8, 80);
            history.fsync();
        }
        try (DiskHistory history = opened()) {
            assertEquals(3, history.durable());
            assertEquals(1, find(history, 5, 50));
            assertEquals(3, find(history, 8, 80));
            assertEquals(0, find(history, 7, 0));
        }
    }

    @Test
    void shouldCopyItselfWhileItIsOpen() {
        final Path copy = directory.resolve("history-copy");
        try (DiskHistory history = new DiskHistory(new HistoryContext().directory(directory.resolve("history")))) {
            append(history, 1, 5, 50);
            history.fsync();
            history.copy();
            append(history, 2, 5, 51);
            history.fsync();
            history.copy();
            append(history, 3, 5, 52);
            history.fsync();
            try (DiskHistory copied = new DiskHistory(new HistoryContext().directory(copy))) {
                assertEquals(2, copied.durable());
                assertEquals(2, find(copied, 5, 51));
                append(copied, 3, 6, 60);
            }
            assertEquals(3, find(history, 5, 52));
        }
    }

    @Test
    void shouldRefuseAnOrdinalThatItNeverHad() throws IOException {
        try (DiskHistory history = opened()) {
            append(history, 1, 5, 50);
            append(history, 2, 5, 50);
        }
        deleteFiles();
        try (DiskHistory history = opened()) {
            final HistoryException e = assertThrows(HistoryException.class, () -> history.continueAfter(2));
            assertTrue(e.getMessage().contains("ends at record 0, but the ledger needs it up to record 2"), e.getMessage());
        }
    }

    @Test
    void shouldOpenWhenItsCreationWasInterrupted() throws IOException {
        Files.createFile(directory.resolve("IDENTITY"));
        try (DiskHistory history = opened()) {
            append(history, 1, 5, 50);
            history.fsync();
            assertEquals(1, find(history, 5, 50));
        }
    }

    @Test
    void shouldRefuseGaps() {
        try (DiskHistory history = opened()) {
            assertThrows(IllegalArgumentException.class, () -> append(history, 2, 5, 50));
        }
    }

    @Test
    void shouldThrowTheFaultOfTheWriter() throws IOException {
        final DiskHistory history = opened();
        append(history, 1, 5, 50);
        history.fsync();
        // the next file cannot be created
        Files.delete(directory.resolve("unfinished"));
        append(history, 2, 6, 60);
        final HistoryException e = assertThrows(HistoryException.class, history::fsync);
        assertTrue(e.getMessage().startsWith("history in " + directory + " cannot be written: "), e.getMessage());
        assertThrows(HistoryException.class, () -> append(history, 3, 6, 60));
        assertThrows(HistoryException.class, () -> find(history, 5, 50));
        assertThrows(HistoryException.class, history::fsync);
        assertEquals(1, history.durable());
        assertThrows(HistoryException.class, history::close);
        try (DiskHistory mended = opened()) {
            assertEquals(1, mended.durable());
            assertEquals(1, find(mended, 5, 50));
        }
    }

    @Test
    void shouldRefuseADirectoryInUse() {
        try (DiskHistory history = opened()) {
            final HistoryException e = assertThrows(HistoryException.class, this::opened);
            assertTrue(e.getMessage().startsWith("another process uses the history in " + directory), e.getMessage());
            append(history, 1, 5, 50);
            history.fsync();
            assertEquals(1, find(history, 5, 50));
        }
    }

    @Test
    void shouldRefuseToReadWhenClosed() {
        final DiskHistory history = opened();
        append(history, 1, 5, 50);
        history.close();
        assertThrows(IllegalStateException.class, () -> find(history, 5, 50));
    }

    @Test
    void shouldSlowTheLedgerDownWhenTheDiskIsSlowAndLoseNothing() throws InterruptedException {
        final Semaphore writes = new Semaphore(0);
        final int rows = 1_000;
        try (DiskHistory history = new DiskHistory(context().writeListener(writes::acquireUninterruptibly))) {
            final Thread ledger = new Thread(() -> {
                for (int i = 1; i <= rows; i++) {
                    append(history, i, i, i);
                }
            });
            ledger.start();
            Await.until("the ledger waits for the disk", () -> ledger.getState() == Thread.State.TIMED_WAITING);
            assertEquals(2 * SEGMENT_ROWS, history.behind(), "both segments are full");
            writes.release();
            Await.until("the ledger fills one more segment, and waits again",
                () -> history.behind() == 2 * SEGMENT_ROWS && history.durable() == SEGMENT_ROWS);
            writes.release(rows);
            ledger.join();
            history.fsync();
            for (int i = 1; i <= rows; i++) {
                assertEquals(i, find(history, i, i));
            }
        }
    }

    @Test
    void shouldDeleteFilesWhenAllTheirRowsAreTooOld() {
        final AtomicLong nowMs = new AtomicLong(1_000_000);
        final HistoryContext context = context().keepForMs(10_000).clockMs(nowMs::get);
        final int rows = 20 * SEGMENT_ROWS;
        final long bytes;
        try (DiskHistory history = new DiskHistory(context)) {
            for (int i = 1; i <= rows; i++) {
                append(history, i, i, i);
            }
            history.fsync();
            bytes = history.bytes();
            assertEquals(1, find(history, 1, 1));
        }
        nowMs.addAndGet(10_001);
        try (DiskHistory history = new DiskHistory(context)) {
            history.continueAfter(rows);
            for (int i = rows + 1; i <= 2 * rows; i++) {
                append(history, i, i, i);
            }
            history.fsync();
            assertEquals(0, find(history, 1, 1), "it is forgotten, not lost");
            assertFalse(history.read(1, new long[RecordHistory.ROW]), "a statement ends here");
            assertEquals(0, history.lost());
            for (int i = rows + 1; i <= 2 * rows; i++) {
                assertEquals(i, find(history, i, i));
            }
            assertTrue(history.bytes() < bytes * 3 / 2, () -> bytes + " bytes, then " + history.bytes());
        }
        try (DiskHistory history = new DiskHistory(context)) {
            assertEquals(2 * rows, history.durable());
            assertEquals(0, find(history, 1, 1));
            assertEquals(2 * rows, find(history, 2 * rows, 2 * rows));
        }
    }

    @Test
    void shouldDeleteByTheLedgersTimeIfTheClockIsBehind() {
        final HistoryContext context = context().clockMs(() -> 1);
        final int rows = 20 * SEGMENT_ROWS;
        final long sinceNs = TimeUnit.SECONDS.toNanos(rows + 1);
        try (DiskHistory history = new DiskHistory(context)) {
            for (int i = 1; i <= 2 * rows; i++) {
                append(history, i, i, TimeUnit.SECONDS.toNanos(i));
                history.deleteBefore(i > rows ? sinceNs : 0);
            }
        }
        try (DiskHistory history = new DiskHistory(context)) {
            assertTrue(history.keptSinceNs() > 0 && history.keptSinceNs() <= sinceNs, () -> "since " + history.keptSinceNs());
            for (int i = 1; i <= 2 * rows; i++) {
                final long madeNs = TimeUnit.SECONDS.toNanos(i);
                assertEquals(madeNs < history.keptSinceNs() ? 0 : i, find(history, i, madeNs));
            }
            history.continueAfter(1);
            assertEquals(1, history.written(), "a start from a snapshot whose rows are all deleted");
            append(history, 2, 2, 2);
            history.fsync();
            assertEquals(2, find(history, 2, 2));
        }
    }

    private HistoryContext context() {
        return new HistoryContext().directory(directory).segmentRows(SEGMENT_ROWS).cacheBytes(1 << 20);
    }

    private DiskHistory opened() {
        return new DiskHistory(context());
    }

    private void deleteFiles() throws IOException {
        try (var files = Files.list(directory)) {
            for (final Path file : files.toList()) {
                Files.delete(file);
            }
        }
    }

    private static void append(final RecordHistory history, final long ordinal, final long id, final long value) {
        final long[] words = new long[RecordHistory.ROW + 3];
        Arrays.fill(words, value);
        words[3 + RecordHistory.ID_LO] = id;
        words[3 + RecordHistory.ID_HI] = -id;
        history.append(ordinal, 1, words, 3, words, 3 + RecordTable.ROW, words, 3 + RecordHistory.UNCONFIRMED_AT);
    }

    private static long find(final RecordHistory history, final long id, final long value) {
        final long[] row = new long[RecordHistory.ROW];
        final long ordinal = history.find(id, -id, row);
        if (ordinal > 0) {
            final long[] expected = new long[RecordHistory.ROW];
            Arrays.fill(expected, value);
            expected[RecordHistory.ID_LO] = id;
            expected[RecordHistory.ID_HI] = -id;
            assertArrayEquals(expected, row);
        }
        return ordinal;
    }
}
