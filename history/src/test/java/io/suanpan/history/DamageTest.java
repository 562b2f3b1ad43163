package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ledger.books.Postings;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damage in each file of a history: it gives only right answers, or says that it is damaged. */
@Tag(Campaign.SCALED)
class DamageTest {
    private static final int FLIPS = Campaign.size(1, 2);
    private static final int ROWS = 400;

    @TempDir
    private Path directory;
    private Path whole;
    private List<Path> names;
    private long[] places;
    private int copies;

    @BeforeEach
    void write() throws IOException {
        whole = directory.resolve("whole");
        final Rows rows = new Rows(1);
        for (int opening = 0; opening < 2; opening++) {
            try (DiskHistory history = open(whole)) {
                for (long i = history.durable() + 1, end = i + ROWS / 2; i < end; i++) {
                    final long[] row = rows.next();
                    history.append(i, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
                }
            }
        }
        try (var files = Files.list(whole)) {
            names = files.filter(Files::isRegularFile).map(Path::getFileName).sorted().toList();
        }
        try (DiskHistory history = continued(copy())) {
            places = places(history);
        }
        assertTrue(Arrays.stream(places).anyMatch(ordinal -> ordinal > 0), "some rows have notes");
    }

    @Test
    void shouldNeverAnswerWronglyAfterAFlippedBit() throws IOException {
        final SplittableRandom random = new SplittableRandom(Seeds.next(DamageTest.class));
        int noticed = 0;
        for (final Path name : names) {
            for (int i = 0; i < FLIPS; i++) {
                final Path copy = copy();
                final byte[] bytes = Files.readAllBytes(copy.resolve(name));
                if (bytes.length > 0) {
                    bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                    Files.write(copy.resolve(name), bytes);
                    noticed += isNoticed(copy) ? 1 : 0;
                }
            }
        }
        assertTrue(noticed > 0);
    }

    @Test
    void shouldNoticeThatAFileEndsEarly() throws IOException {
        for (final Path name : tables()) {
            final Path copy = copy();
            final byte[] bytes = Files.readAllBytes(copy.resolve(name));
            Files.write(copy.resolve(name), Arrays.copyOf(bytes, bytes.length / 2));
            assertTrue(isNoticed(copy), name::toString);
        }
    }

    @Test
    void shouldNoticeThatAFileIsMissing() throws IOException {
        for (final Path name : names) {
            final Path copy = copy();
            Files.delete(copy.resolve(name));
            final boolean noticed = isNoticed(copy);
            assertTrue(noticed || !tables().contains(name), name::toString);
        }
    }

    private List<Path> tables() {
        return names.stream().filter(name -> name.toString().endsWith(".sst")).toList();
    }

    private Path copy() throws IOException {
        final Path copy = Files.createDirectory(directory.resolve("copy" + copies++));
        for (final Path name : names) {
            Files.copy(whole.resolve(name), copy.resolve(name));
        }
        return copy;
    }

    private static DiskHistory open(final Path place) {
        return new DiskHistory(new HistoryContext().directory(place).segmentRows(40).cacheBytes(1 << 20));
    }

    /**
     * Whether the history says that it has lost something: as a whole, or when it is asked. All other answers must be right.
     */
    private boolean isNoticed(final Path copy) {
        final long[] row = new long[RecordHistory.ROW];
        try (DiskHistory history = continued(copy)) {
            boolean isNoticed = false;
            final List<long[]> expected = expected();
            for (int i = 0; i < ROWS; i++) {
                final long found = history.find(expected.get(i)[RecordHistory.ID_LO], expected.get(i)[RecordHistory.ID_HI], row);
                if (found == RecordHistory.LOST) {
                    isNoticed = true;
                } else {
                    assertEquals(i + 1, found);
                    assertArrayEquals(expected.get(i), row);
                }
            }
            assertEquals(isNoticed, history.lost() > 0);
            return isNoticed || !Arrays.equals(places, places(history));
        }
    }

    /** For each row, the place from which a reader of its account's debits could begin. */
    private static long[] places(final DiskHistory history) {
        return expected().stream()
            .mapToLong(row -> history.after((int) row[RecordTable.ACCOUNTS], Postings.DEBIT, row[RecordTable.TIMESTAMP] - 1)).toArray();
    }

    /** Opens a history as a ledger does that has nothing in memory. */
    private static DiskHistory continued(final Path copy) {
        final DiskHistory history = open(copy);
        if (history.durable() < ROWS) {
            history.beginAfter(ROWS);
        } else {
            history.continueAfter(ROWS);
        }
        return history;
    }

    private static List<long[]> expected() {
        final Rows rows = new Rows(1);
        final List<long[]> expected = new ArrayList<>();
        for (int i = 0; i < ROWS; i++) {
            expected.add(rows.next().clone());
        }
        return expected;
    }

    @Test
    void shouldAnswerAgainWhenTheLostRowsAreRebuilt() throws IOException {
        final Path copy = copy();
        final Path damaged = copy.resolve(tables().get(0));
        final byte[] bytes = Files.readAllBytes(damaged);
        Files.write(damaged, Arrays.copyOf(bytes, bytes.length / 2));
        final HistoryContext context = new HistoryContext().directory(copy).segmentRows(40).cacheBytes(1 << 20);
        try (DiskHistory history = continued(copy)) {
            final long[] row = new long[RecordHistory.ROW];
            history.append(ROWS + 1, 1, row(2), 0, row(2), RecordTable.ROW, row(2), RecordHistory.UNCONFIRMED_AT);
            history.fsync();
            assertEquals(RecordHistory.LOST, history.find(1, 1, row));
            assertEquals(1, history.sift(new long[] {1, 1, 0, 0}, 1, Long.MAX_VALUE), "no id is certainly new");
            try (DiskHistory rebuilt = RebuiltHistory.begin(context)) {
                for (int i = 0; i < ROWS; i++) {
                    rebuilt.append(i + 1, 1, expected().get(i), 0, expected().get(i), RecordTable.ROW, expected().get(i),
                        RecordHistory.UNCONFIRMED_AT);
                }
            }
            RebuiltHistory.finish(context);
            Await.until("the history uses the rebuilt rows", () -> history.lost() == 0);
            assertEquals(0, history.find(1, 1, row));
            for (int i = 0; i < ROWS; i++) {
                assertEquals(i + 1, history.find(expected().get(i)[RecordHistory.ID_LO], expected().get(i)[RecordHistory.ID_HI], row));
            }
            assertEquals(ROWS + 1, history.find(row(2)[RecordHistory.ID_LO], row(2)[RecordHistory.ID_HI], row));
        }
        assertFalse(isNoticed(copy), "also after a restart");

        try (Stream<Path> files = Files.list(RebuiltHistory.finished(copy).get(0))) {
            final Path rows = files.filter(file -> file.toString().endsWith(".sst")).min(Path::compareTo).orElseThrow();
            final byte[] spoiled = Files.readAllBytes(rows);
            spoiled[100] ^= 1;
            Files.write(rows, spoiled);
        }
        assertTrue(isNoticed(copy), "damage of the rebuilt rows is a loss again");
    }

    private static long[] row(final long seed) {
        return new Rows(seed).next();
    }
}
