package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.blocks.Notes;
import io.suanpan.history.blocks.RocksFaults;
import io.suanpan.history.pace.Steps;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Faults that must cost a history nothing. */
class NoDamageTest {
    private static final int ROWS = 2_000;
    private static final int SECTOR = 512;

    @TempDir
    private Path directory;

    private static DiskHistory open(final Path place) {
        return new DiskHistory(new HistoryContext().directory(place).segmentRows(40).cacheBytes(1 << 20));
    }

    @BeforeEach
    void write() {
        final Rows rows = new Rows(1);
        try (DiskHistory history = open(directory.resolve("history"))) {
            for (long i = 1; i <= ROWS; i++) {
                final long[] row = rows.next();
                history.append(i, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldOpenAfterAPowerCutLeftZerosWhereTheLogWasNotSynced(final boolean isInFirstSector) throws Exception {
        final Path place = directory.resolve("history");
        final long synced;
        final Path log;
        try (BlockFiles files = new BlockFiles(place, 1 << 20, Steps.NONE, HistoryException::of)) {
            files.writeCatalog(files.catalog());
            try (Stream<Path> all = Files.list(place)) {
                log = all.filter(file -> file.toString().endsWith(".log")).max(Comparator.naturalOrder()).orElseThrow();
            }
            synced = Files.size(log);
            for (int i = 1; i <= 1_000; i++) {
                files.writeNotes(List.of(new Notes.Note(Notes.chain(1, 0), i, i)));
            }
        }
        final byte[] bytes = Files.readAllBytes(log);
        final int from = isInFirstSector ? (int) synced : ((int) synced / SECTOR + 2) * SECTOR;
        Arrays.fill(bytes, from, (from / SECTOR + 1) * SECTOR, (byte) 0);
        Files.write(log, bytes);
        try (DiskHistory history = open(place)) {
            assertEquals(ROWS, history.durable());
        }
    }

    /** A table ends with the version of its format, and a magic number. */
    @Test
    void shouldKeepFilesWhoseFormatIsNewerThanItsRocksDb() throws Exception {
        final Path place = directory.resolve("history");
        final Map<Path, byte[]> tables = new HashMap<>();
        try (Stream<Path> all = Files.list(place)) {
            for (final Path table : all.filter(file -> file.toString().endsWith(".sst")).toList()) {
                final byte[] bytes = Files.readAllBytes(table);
                tables.put(table, bytes.clone());
                bytes[bytes.length - Long.BYTES - Integer.BYTES] = 12;
                Files.write(table, bytes);
            }
        }

        final HistoryException refusal = assertThrows(HistoryException.class, () -> open(place).close());
        assertTrue(refusal.getMessage().contains("newer RocksDB"), refusal::getMessage);

        for (final Map.Entry<Path, byte[]> table : tables.entrySet()) {
            Files.write(table.getKey(), table.getValue());
        }
        try (DiskHistory history = open(place)) {
            assertEquals(ROWS, found(history));
        }
    }

    @Test
    void shouldLoseNothingWhileTheProcessCanOpenNoFile() throws Exception {
        final ProcessBuilder child = ChildJvm.of(List.of(), NoDamageTest.class, directory.resolve("history").toString());
        child.command().addAll(0, List.of("sh", "-c", "ulimit -n 512; exec \"$@\"", "-"));
        final Process process = child.start();
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor());
        assertTrue(said.matches("(?s).*cannot be read now: .*Too many open files.*found " + ROWS + ", lost 0\\s*"), said);
    }

    /** Searches all rows without a free file descriptor, and again with some. */
    public static void main(final String[] arguments) throws Exception {
        final List<InputStream> taken = new ArrayList<>();
        try (DiskHistory history = open(Path.of(arguments[0]))) {
            final long[] row = new long[RecordHistory.ROW];
            final long[] first = new Rows(1).next();
            history.find(first[RecordHistory.ID_LO], first[RecordHistory.ID_HI], row); // loads the classes
            for (final Class<?> type : List.of(RocksFaults.class, RocksDBException.class, Status.class, Status.Code.class,
                Status.SubCode.class, IdSearch.DamagedRunException.class)) {
                Class.forName(type.getName());
            }
            try {
                while (true) {
                    taken.add(Files.newInputStream(Path.of(arguments[0], "CURRENT")));
                }
            } catch (final IOException e) {
                System.out.println("all descriptors are taken");
            }
            try {
                found(history);
            } catch (final HistoryException e) {
                CloseHelper.closeAll(taken);
                System.out.println(e.getMessage());
            }
            CloseHelper.closeAll(taken);
            System.out.println("found " + found(history) + ", lost " + history.lost());
        }
    }

    private static int found(final DiskHistory history) {
        final Rows rows = new Rows(1);
        final long[] row = new long[RecordHistory.ROW];
        int found = 0;
        for (int i = 1; i <= ROWS; i++) {
            final long[] next = rows.next();
            found += history.find(next[RecordHistory.ID_LO], next[RecordHistory.ID_HI], row) == i ? 1 : 0;
        }
        return found;
    }
}
