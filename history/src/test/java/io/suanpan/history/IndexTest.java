package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.filters.IdFilter;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.runs.Entries;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.agrona.collections.Long2LongHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/** The index has only hashes of ids. It must still never confuse two ids, or miss one. */
class IndexTest {
    private static final IdHash HASH = new IdHash(1);
    /** Two ids with the same hash. */
    private static final long[] TWINS = twins();

    @TempDir
    private Path directory;

    /** The twins are in one run, in runs of their own, or in merged ones. Their entries fill more than a block. */
    @ParameterizedTest
    @ValueSource(ints = {100, 1_000, 4_096})
    void shouldTellIdsWithTheSameHashApart(final int segmentRows) {
        final int rows = 3 * Entries.MOST;
        try (DiskHistory history = opened(segmentRows, HASH.salt())) {
            append(history, 1, TWINS[0]);
            append(history, 2, Long.MAX_VALUE); // the range of the run contains both twins
            history.fsync();
            assertEquals(0, find(history, TWINS[1]), "its twin does not make an id known");
            append(history, 3, TWINS[0]);
            for (int ordinal = 4; ordinal <= rows; ordinal++) {
                append(history, ordinal, ordinal % 2 == 0 ? TWINS[1] : -ordinal);
            }
            history.fsync();
            assertEquals(3, find(history, TWINS[0]));
            assertEquals(rows, find(history, TWINS[1]));
            assertEquals(0, history.lost());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 4_096})
    void shouldIgnoreTheRowsAfterAnOrdinal(final int segmentRows) {
        final int rows = 3 * Entries.MOST;
        try (DiskHistory history = opened(segmentRows, HASH.salt())) {
            for (int ordinal = 1; ordinal <= rows; ordinal++) {
                append(history, ordinal, ordinal % 2 == 0 ? 7 : 100 + ordinal);
            }
            history.fsync();
            final long[] row = new long[RecordHistory.ROW];
            for (int upTo = 0; upTo <= rows + 1; upTo++) {
                assertEquals(upTo - upTo % 2, history.find(7, 0, upTo, row));
                assertEquals(upTo < 1_501 ? 0 : 1_501, history.find(1_601, 0, upTo, row));
            }
            assertFalse(history.mayHave(7, 0, 0));
            assertTrue(history.mayHave(7, 0, 2));
        }
    }

    /** The first opening has a common filter. The second has none for the old runs, and one for the new. */
    @ParameterizedTest
    @ValueSource(ints = {1, 63, 64})
    void shouldSiftOutOnlyIdsThatItHasNot(final int count) {
        for (int last = 1_000; last <= 2_000; last += 1_000) {
            try (DiskHistory history = opened(100, HASH.salt())) {
                for (int ordinal = last - 999; ordinal <= last; ordinal++) {
                    final long[] row = new long[RecordHistory.ROW];
                    row[RecordHistory.ID_HI] = Mixing.mix(ordinal);
                    history.append(ordinal, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
                }
                history.fsync();
                assertTrue(needlessPasses(history, count, last) < 100);
            }
        }
    }

    private static int needlessPasses(final DiskHistory history, final int count, final int last) {
        final long[] ids = new long[RecordHistory.SIFTED_WORDS * count];
        int needless = 0;
        for (int first = 0; first < 4_000; first += count) {
            long known = 0;
            for (int id = 0; id < count; id++) {
                final int ordinal = 1 + (first + id) * 1_237 % 4_000;
                ids[RecordHistory.SIFTED_WORDS * id + 1] = Mixing.mix(ordinal);
                known |= ordinal <= last ? 1L << id : 0;
            }
            final long passed = history.sift(ids, count, last);
            assertEquals(known, passed & known);
            assertEquals(passed, passed & history.sift(ids, count, Long.MAX_VALUE), "the quicker test");
            needless += Long.bitCount(passed & ~known);
        }
        return needless;
    }

    /** With another formula, an existing history would miss its ids, and the ledger would pay them again. */
    @Test
    void shouldKeepTheHashOfItsFormat() {
        assertEquals(0x7E_F48C_9F2FL, HASH.of(2, 3));
    }

    @Test
    void shouldKeepItsFirstSalt() {
        for (int opening = 1; opening <= 3; opening++) {
            try (DiskHistory history = opened(100, opening)) {
                append(history, opening, opening);
                history.fsync();
                for (int id = 1; id <= opening; id++) {
                    assertEquals(id, find(history, id));
                }
            }
        }
    }

    @Test
    void shouldRefuseTheFormatOfAnEarlierBuild() throws RocksDBException {
        RocksLibrary.load();
        try (BlockFiles files = new BlockFiles(directory, 1 << 20, () -> {}, HistoryException::of)) {
            files.writeCatalog(ByteBuffer.allocate(5 * Long.BYTES).array());
        }
        for (int attempt = 0; attempt < 2; attempt++) {
            final HistoryException e = assertThrows(HistoryException.class, () -> opened(100, 1));
            assertTrue(e.getMessage().contains("has the format of another build"), e.getMessage());
        }
    }

    @Test
    void shouldFilterAlmostAllUnknownIdsAndNoKnownOne() {
        final int ids = 600_000;
        final IdFilter filter = new IdFilter(ids);
        filter.add(LongStream.range(0, ids).map(id -> HASH.of(0, id)).toArray(), ids);
        assertEquals(ids, LongStream.range(0, ids).filter(id -> filter.mayHave(HASH.of(0, id))).count());
        final long passed = LongStream.range(0, ids).filter(id -> filter.mayHave(HASH.of(1, id))).count();
        assertTrue(passed < ids * 3 / 1_000, passed + " unknown ids passed");
    }

    private static long[] twins() {
        final Long2LongHashMap seen = new Long2LongHashMap(-1);
        for (long id = 1;; id++) {
            final long other = seen.put(HASH.of(0, id), id);
            if (other > 0) {
                return new long[] {other, id};
            }
        }
    }

    private DiskHistory opened(final int segmentRows, final long salt) {
        return new DiskHistory(new HistoryContext().directory(directory).segmentRows(segmentRows).cacheBytes(1 << 20).salts(() -> salt));
    }

    private static void append(final RecordHistory history, final long ordinal, final long id) {
        final long[] row = new long[RecordHistory.ROW];
        row[RecordHistory.ID_LO] = id;
        history.append(ordinal, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
    }

    private static long find(final RecordHistory history, final long id) {
        return history.find(id, 0, new long[RecordHistory.ROW]);
    }
}
