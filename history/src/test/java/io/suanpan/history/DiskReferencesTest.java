package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.log.ReferenceLog;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.history.references.ReferenceRing;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** References under the rules of version 2, as notes: found at once, and after a restart. */
class DiskReferencesTest {
    private static final int MOST = 1_000_000;

    @TempDir
    private Path directory;
    private final UnsafeBuffer text = new UnsafeBuffer(new byte[ReferenceFrames.MAX_BYTES]);

    private DiskHistory opened() {
        return new DiskHistory(new HistoryContext().directory(directory).segmentRows(100));
    }

    private void append(final ReferenceLog references, final long timestamp, final long id, final String reference) {
        text.setMemory(0, text.capacity(), (byte) 0);
        text.putBytes(0, reference.getBytes(StandardCharsets.UTF_8));
        references.append(timestamp, id, 0, text, 0);
        references.endEntry(0);
    }

    @Test
    void shouldFindAReferenceBeforeAndAfterItIsWritten() {
        try (DiskHistory history = opened()) {
            assertNull(history.references().of(5));
            append(history.references(), 5, 50, "ORDER-1");
            append(history.references(), 6, 60, "单".repeat(33) + "1");
            append(history.references(), 7, 70, "ORDER-1");
            checkAll(history);
            history.references().fsync();
            checkAll(history);
        }
        try (DiskHistory history = opened()) {
            checkAll(history);
        }
    }

    private static void checkAll(final DiskHistory history) {
        assertEquals("ORDER-1", history.references().of(5));
        assertEquals("单".repeat(33) + "1", history.references().of(6));
        assertNull(history.references().of(4));
        assertEquals(List.of(Id128.of(50), Id128.of(70)), history.references().find("ORDER-1", MOST));
        assertEquals(List.of(Id128.of(50)), history.references().find("ORDER-1", 1));
        assertEquals(List.of(), history.references().find("ORDER-", MOST));
    }

    /** An answer without them would say that an order was never paid. */
    @Test
    void shouldNotAnswerWhenReferencesAreLost() {
        try (DiskHistory history = opened()) {
            history.beginAfter(10);
            append(history.references(), 5, 50, "ORDER-1");
            assertNull(history.references().find("ORDER-1", MOST));
            assertEquals("ORDER-1", history.references().of(5));
        }
    }

    /** RocksDB opens a log that was cut, and has less. The ledger knows which reference was the last. */
    @Test
    void shouldNotAnswerWhenTheEndOfItsLogIsCut() throws IOException {
        final Path file;
        final long length;
        try (DiskHistory history = opened(); Stream<Path> files = Files.list(directory)) {
            history.references().continueAfter(0, 0);
            append(history.references(), 5, 50, "ORDER-1");
            history.references().fsync();
            file = files.filter(each -> each.toString().endsWith(".log")).findFirst().orElseThrow();
            length = Files.size(file);
            append(history.references(), 6, 60, "ORDER-2");
        }
        try (FileChannel log = FileChannel.open(file, StandardOpenOption.WRITE)) {
            log.truncate(length + 10);
        }
        try (DiskHistory history = opened()) {
            history.references().continueAfter(2, 6);
            history.references().requireNewest(5);
            assertFalse(history.lacksReferences());
            history.references().requireNewest(6);
            assertNull(history.references().find("ORDER-2", MOST));
        }
        try (DiskHistory history = opened()) {
            history.references().continueAfter(2, 6);
            assertTrue(history.lacksReferences());
        }
    }

    /** A replay appends references again. */
    @Test
    void shouldFindAPaymentOnceThatWasAppendedTwice() {
        try (DiskHistory history = opened()) {
            append(history.references(), 5, 50, "ORDER-1");
        }
        try (DiskHistory history = opened()) {
            append(history.references(), 5, 50, "ORDER-1");
            assertEquals(List.of(Id128.of(50)), history.references().find("ORDER-1", MOST));
        }
    }

    /** RocksDB's own default would keep 64 MiB of them in memory, whatever the setting says. */
    @Test
    void shouldSaveReferencesInFilesWhenTheyOutgrowTheCache() {
        final int cacheBytes = 1 << 20;
        final int many = 50_000;
        try (DiskHistory history = new DiskHistory(new HistoryContext().directory(directory).cacheBytes(cacheBytes))) {
            for (int i = 1; i <= many; i++) {
                append(history.references(), i, i, "ORDER-" + i);
            }
            history.references().fsync();
            assertTrue(history.bytes() > 0, "all references are still in RocksDB's write buffer");
            for (int i = 1; i <= many; i += 997) {
                assertEquals("ORDER-" + i, history.references().of(i));
                assertEquals(List.of(Id128.of(i)), history.references().find("ORDER-" + i, MOST));
            }
        }
    }

    @Test
    void shouldKeepMoreThanTheMemoryHolds() {
        final int many = 2 * ReferenceRing.CAPACITY + 5;
        try (DiskHistory history = opened()) {
            for (int i = 1; i <= many; i++) {
                append(history.references(), i, i, "ORDER-1");
            }
            assertEquals(LongStream.rangeClosed(1, many).mapToObj(Id128::of).toList(), history.references().find("ORDER-1", MOST));
        }
    }
}
