package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.Await;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.index.IndexShape;
import io.suanpan.history.pace.Steps;
import io.suanpan.history.runs.Catalog;
import io.suanpan.history.runs.Run;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One entry of a run stands for an order and its fees. It must hide none of them, and invent none. */
class FamilyTest {
    private static final int ORDERS = 700;

    @TempDir
    private Path directory;
    private final List<long[]> rows = new ArrayList<>();
    private IndexShape shape = IndexShape.USUAL;

    /** Builds before version 7 must open the books until the switch, and refuse them after it. */
    @ParameterizedTest
    @CsvSource({"V6, 4, false", "V7, 5, true"})
    void shouldHaveFamiliesOnlyAfterTheSwitch(final RulesVersion rules, final int format, final boolean hasFewerEntries) {
        write(rules, 0, 3);
        try (BlockFiles files = new BlockFiles(directory, 1 << 20, Steps.NONE, HistoryException::of)) {
            assertEquals(Long.MIN_VALUE | format, ByteBuffer.wrap(files.catalog()).getLong());
            assertEquals(hasFewerEntries, Catalog.load(files.catalog()).runs().stream().mapToLong(Run::entries).sum() < rows.size() / 2);
        }
    }

    /** Builds before version 8 would misread its blocks, also after the ledger has returned to older rules. */
    @Test
    void shouldKeepOlderBuildsOutOnceItMayHaveSparseBlocks() {
        write(RulesVersion.V8, 0, 3);
        write(RulesVersion.V7, 302, 3);
        try (BlockFiles files = new BlockFiles(directory, 1 << 20, Steps.NONE, HistoryException::of)) {
            assertEquals(Long.MIN_VALUE | 6, ByteBuffer.wrap(files.catalog()).getLong());
        }
    }

    /** The second opening begins among the fees of an order. Runs with and without families are merged. */
    @ParameterizedTest
    @CsvSource({"V6, 3, 3, 22", "V7, 3, 2, 22", "V7, 5, 7, 22", "V7, 7, 1, 22", "V6, 3, 3, 8", "V7, 5, 7, 8"})
    void shouldFindExactlyTheLegsThatItHas(final RulesVersion first, final int firstLegs, final int laterLegs, final int eraBits) {
        shape = new IndexShape(eraBits, 26);
        write(first, 0, firstLegs);
        write(RulesVersion.V7, 300 * firstLegs + 2, laterLegs);
        write(RulesVersion.V7, rows.size(), firstLegs);
    }

    @Test
    void shouldReadNothingForTheFurtherIdsOfAnOldOrder() {
        shape = new IndexShape(8, 26);
        write(RulesVersion.V7, 0, 3);
        try (DiskHistory history = open()) {
            final long before = history.indexStatus().blocksRead();
            assertEquals(4, find(history, id(1, 1), Long.MAX_VALUE));
            final long afterFirst = history.indexStatus().blocksRead();

            assertEquals(List.of(5L, 6L, 0L, 0L), Stream.of(2, 3, 4, -1).map(leg -> find(history, id(1, leg), Long.MAX_VALUE)).toList());
            assertTrue(afterFirst > before);
            assertEquals(afterFirst, history.indexStatus().blocksRead());
        }
    }

    /** The same thread asks for the same order each time. */
    @Test
    void shouldNotAnswerFromAnEarlierSearchOfFewerRows() {
        write(RulesVersion.V7, 0, 3);
        try (DiskHistory history = open()) {
            history.rules(RulesVersion.V7);
            assertEquals(0, find(history, id(1, -1), Long.MAX_VALUE));
            append(history, id(1, -1));
            history.fsync();

            assertEquals(rows.size(), find(history, id(1, -1), Long.MAX_VALUE));
            assertEquals(0, find(history, id(ORDERS - 1, 1), 1));
            assertEquals(3 * ORDERS - 2, find(history, id(ORDERS - 1, 1), Long.MAX_VALUE));
        }
    }

    private DiskHistory open() {
        return new DiskHistory(new HistoryContext().directory(directory).segmentRows(200).cacheBytes(1 << 20).indexShape(shape));
    }

    private static long find(final DiskHistory history, final Id128 id, final long upTo) {
        return history.find(id.lo(), id.hi(), upTo, new long[RecordHistory.ROW]);
    }

    private void append(final DiskHistory history, final Id128 id) {
        final long[] row = new long[RecordHistory.ROW];
        row[RecordHistory.ID_HI] = id.hi();
        row[RecordHistory.ID_LO] = id.lo();
        row[RecordTable.KIND] = OrderMarks.step(OrderEvent.Kind.PAYMENT);
        rows.add(row);
        history.append(rows.size(), 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
    }

    /** Appends orders after an ordinal, and then searches more legs of each order than any has. The numbers repeat. */
    private void write(final RulesVersion rules, final int after, final int legs) {
        rows.subList(after, rows.size()).clear();
        try (DiskHistory history = open()) {
            history.continueAfter(after);
            history.rules(rules);
            for (int i = 0; i < ORDERS * legs; i++) {
                append(history, id(after % 500 + i / legs, 1 + i % legs));
            }
            history.fsync();
            Await.until("the index is whole", () -> history.indexer().isIdle());
            final Map<Id128, Long> newest = new HashMap<>();
            IntStream.range(0, rows.size())
                .forEach(i -> newest.put(new Id128(rows.get(i)[RecordHistory.ID_HI], rows.get(i)[RecordHistory.ID_LO]), i + 1L));
            for (int i = 0; i < (ORDERS + 500) * 8; i++) {
                final Id128 id = id(i / 8, 1 + i % 8);
                assertEquals(newest.getOrDefault(id, 0L), history.find(id.lo(), id.hi(), new long[RecordHistory.ROW]), "leg " + i);
            }
        }
    }

    private static Id128 id(final int order, final int leg) {
        return LegIds.leg(ReferenceIds.id("pay", "N" + order, 1), leg);
    }
}
