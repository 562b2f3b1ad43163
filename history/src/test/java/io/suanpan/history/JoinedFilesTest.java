package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.Await;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.blocks.BlockWriter;
import io.suanpan.history.blocks.Stretches;
import io.suanpan.history.pace.Steps;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/** Files of segments become few, and nothing else changes. */
class JoinedFilesTest {
    private static final long SPAN_END = 1L << 32;
    private static final long NUMBER = 2;
    private static final int SEGMENT = 64;
    private static final int FILES = 7;
    private static final long AFTER = SPAN_END - FILES * SEGMENT;

    @TempDir
    private Path directory;
    private final List<String> damage = new CopyOnWriteArrayList<>();

    @Test
    void shouldFindAndCutJoinedRows() {
        final HistoryContext context = new HistoryContext().directory(directory).segmentRows(SEGMENT).damageListener(damage::add);
        final List<long[]> rows = Stream.generate(new Rows(1)::next).limit(FILES * SEGMENT).toList();
        final List<long[]> others = Stream.generate(new Rows(2)::next).limit(SEGMENT).toList();
        final int kept = 100;
        try (DiskHistory history = new DiskHistory(context)) {
            history.beginAfterForgotten(AFTER);
            append(history, rows);
            Await.until("one file of rows beside the runs", () -> tables().size() == 1 + FILES);
            requireRows(history, AFTER, rows);
        }
        try (DiskHistory history = new DiskHistory(context)) {
            history.continueAfter(AFTER + kept);
            append(history, others);
            requireRows(history, AFTER, rows.subList(0, kept));
            requireRows(history, AFTER + kept, others);
            assertEquals(0, find(history, rows.get(kept), new long[RecordHistory.ROW]));
            assertEquals(tables().stream().map(Path::toFile).mapToLong(File::length).sum(), history.bytes());
        }
        assertEquals(List.of(), damage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"flipped", "short", "missing", "another"})
    void shouldJoinAroundADamagedFileAndKeepWriting(final String kind) throws IOException, RocksDBException {
        try (BlockFiles files = filled()) {
            final int middle = FILES / 2;
            final Path file = tables().get(middle);
            final byte[] bytes = Files.readAllBytes(file);
            bytes[0] ^= 1;
            switch (kind) {
                case "flipped" -> Files.write(file, bytes);
                case "short" -> Files.write(file, new byte[1]);
                case "missing" -> Files.delete(file);
                default -> Files.write(file, Files.readAllBytes(tables().get(0)));
            }
            final Consumer<Stretches> joins = files.joins(damage::add);
            joins.accept(new Stretches(Set.of(NUMBER), 0, SPAN_END));
            Await.until("the damage is reported", () -> !damage.isEmpty());
            joins.accept(new Stretches(Set.of(NUMBER), 0, 2 * SPAN_END));
            Await.until("one file on each side", () -> tables().stream().filter(each -> !each.equals(file)).count() == 2);
            add(files, FILES);
            for (int i = 0; i <= FILES; i++) {
                assertTrue(i == middle || files.ceiling(NUMBER, 0, i + 1).bytes().get(0) == i, "block " + i);
            }
            assertEquals(1, damage.size());
        }
    }

    @Test
    void shouldDeleteOldFilesAtAnyMomentOfTheirJoin() throws RocksDBException {
        for (final boolean hasBegun : new boolean[] {false, true}) {
            try (BlockFiles files = filled()) {
                final Consumer<Stretches> joins = files.joins(damage::add);
                joins.accept(new Stretches(Set.of(NUMBER), 0, SPAN_END));
                Await.until("the join writes", () -> !hasBegun || tables().size() != FILES);
                joins.accept(new Stretches(Set.of(), SPAN_END, SPAN_END));
                files.delete(List.of(NUMBER));
                Await.until("all files are deleted", () -> tables().isEmpty());
                joins.accept(new Stretches(Set.of(), SPAN_END, SPAN_END));
            }
        }
        assertEquals(List.of(), damage);
    }

    @Test
    void shouldKeepAllBlocksIfClosedDuringAJoin() throws RocksDBException {
        try (BlockFiles files = filled()) {
            files.joins(damage::add).accept(new Stretches(Set.of(NUMBER), 0, SPAN_END));
            Await.until("the join writes", () -> tables().size() != FILES);
        }
        try (BlockFiles files = open()) {
            files.joins(damage::add).accept(new Stretches(Set.of(NUMBER), 0, SPAN_END));
            Await.until("one file", () -> tables().size() == 1);
            for (int i = 0; i < FILES; i++) {
                assertEquals(i, files.ceiling(NUMBER, 0, i + 1).bytes().get(0));
            }
        }
    }

    private BlockFiles open() {
        RocksLibrary.load();
        return new BlockFiles(directory, 1 << 20, Steps.NONE, HistoryException::of);
    }

    private BlockFiles filled() throws RocksDBException {
        final BlockFiles files = open();
        for (int i = 0; i < FILES; i++) {
            add(files, i);
        }
        return files;
    }

    private static void add(final BlockFiles files, final int index) throws RocksDBException {
        try (BlockWriter file = files.create(NUMBER)) {
            file.put(NUMBER, 0, index + 1, ByteBuffer.allocateDirect(1 << 20).put(0, (byte) index));
            files.add(List.of(file.finish()));
        }
    }

    private List<Path> tables() {
        return Stream.of(directory.toFile().list()).filter(name -> name.endsWith(".sst")).sorted().map(directory::resolve).toList();
    }

    private static void append(final DiskHistory history, final List<long[]> rows) {
        long ordinal = history.durable();
        for (final long[] row : rows) {
            history.append(++ordinal, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
        }
        history.fsync();
    }

    private static long find(final DiskHistory history, final long[] row, final long[] found) {
        return history.find(row[RecordHistory.ID_LO], row[RecordHistory.ID_HI], found);
    }

    private static void requireRows(final DiskHistory history, final long after, final List<long[]> rows) {
        final long[] found = new long[RecordHistory.ROW];
        for (int i = 0; i < rows.size(); i++) {
            assertEquals(after + i + 1, find(history, rows.get(i), found));
            assertArrayEquals(rows.get(i), found);
        }
    }
}
