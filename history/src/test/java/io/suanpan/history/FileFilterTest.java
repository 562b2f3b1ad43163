package io.suanpan.history;

import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.history.filters.FileFilter;
import io.suanpan.history.filters.IdFilter;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.index.IndexShape;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Filters for which the heap has no room. */
class FileFilterTest {
    private static final IdHash HASH = new IdHash(1);
    private static final int SEGMENT = 1 << 12;

    @TempDir
    private Path directory;

    @Test
    void shouldAnswerAsTheFilterOnTheHeapDoes() throws IOException {
        final int ids = 600_000; // three parts
        final IdFilter filter = filter(ids);
        try (FileFilter copy = FileFilter.create(directory.resolve("filter"), ids, part -> stored(filter, part))) {
            assertTrue(LongStream.range(0, 2 * ids).map(id -> HASH.of(0, id)).allMatch(hash -> filter.mayHave(hash) == copy.mayHave(hash)));
        }
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(0, files.count());
        }
    }

    @Test
    void shouldDenyNoKnownIdWhateverBitIsFlippedZeroOrUnreadable() throws IOException {
        final int ids = 64;
        final IdFilter filter = filter(ids);
        final Path path = directory.resolve("filter");
        try (FileFilter copy = FileFilter.create(path, ids, part -> stored(filter, part))) {
            final byte[] whole = Files.readAllBytes(path);
            final List<byte[]> spoiled = new ArrayList<>(List.of(new byte[whole.length], new byte[0], Arrays.copyOf(whole, 60)));
            for (int bit = 0; bit < whole.length * Byte.SIZE; bit++) {
                final byte[] flipped = whole.clone();
                flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
                spoiled.add(flipped);
            }
            for (final byte[] bytes : spoiled) {
                Files.write(path, bytes, bytes.length < whole.length ? TRUNCATE_EXISTING : WRITE);
                assertTrue(LongStream.range(0, ids).allMatch(id -> copy.mayHave(HASH.of(0, id))), () -> Arrays.toString(bytes));
            }
        }
    }

    @Test
    void shouldKeepNewRandomIdsFromTheDiskWhenTheHeapIsFull() {
        final int rows = 20 * SEGMENT;
        final int heapBytes = 4 * SEGMENT;
        for (int opening = 0; opening < 2; opening++) {
            try (DiskHistory history = new DiskHistory(new HistoryContext().directory(directory).segmentRows(SEGMENT).filterBytes(heapBytes)
                .salts(HASH::salt))) {
                for (long ordinal = history.written() + 1; ordinal <= rows; ordinal++) {
                    final long[] row = new long[RecordHistory.ROW];
                    row[RecordHistory.ID_HI] = Mixing.mix(ordinal);
                    history.append(ordinal, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
                }
                history.fsync();

                assertTrue(history.filterBytes() <= heapBytes);
                final long passed = LongStream.rangeClosed(1, rows).filter(id -> history.mayHave(1, Mixing.mix(id), rows)).count();
                assertTrue(passed < rows / 10, passed + " new ids passed");
                for (long ordinal = 1; ordinal <= rows; ordinal += 97) {
                    assertEquals(ordinal, history.find(0, Mixing.mix(ordinal), new long[RecordHistory.ROW]));
                }
            }
        }
    }

    /** A start copies only so many filters itself. */
    @Test
    @Tag(Campaign.LONG)
    void shouldCopyFurtherFiltersInTheBackground() {
        final HistoryContext context = new HistoryContext().directory(directory).filterBytes(0).indexShape(new IndexShape(30, 30));
        final int rows = 20 << 18;
        try (DiskHistory history = new DiskHistory(context)) {
            for (long first = 1; first <= rows; first += SEGMENT) {
                final long[] words = new long[SEGMENT * RecordTable.ROW];
                for (int row = 0; row < SEGMENT; row++) {
                    words[row * RecordTable.ROW + RecordHistory.ID_HI] = Mixing.mix(first + row);
                }
                history.append(first, SEGMENT, words, 0, new long[SEGMENT * RecordTable.BALANCES], 0,
                    new long[SEGMENT * RecordTable.UNCONFIRMED], 0);
            }
        }
        try (DiskHistory history = new DiskHistory(context)) {
            assertEquals(1, history.find(0, Mixing.mix(1), new long[RecordHistory.ROW]));
            Await.until("all runs have a filter",
                () -> LongStream.range(0, 1_000).filter(id -> history.mayHave(1, Mixing.mix(id), rows)).count() < 100);
        }
    }

    private static IdFilter filter(final int ids) {
        final IdFilter filter = new IdFilter(ids);
        filter.add(LongStream.range(0, ids).map(id -> HASH.of(0, id)).toArray(), ids);
        return filter;
    }

    private static ByteBuffer stored(final IdFilter filter, final int part) {
        final ByteBuffer bytes = ByteBuffer.allocate(IdFilter.PART_BYTES);
        filter.store(part, bytes);
        return bytes;
    }
}
