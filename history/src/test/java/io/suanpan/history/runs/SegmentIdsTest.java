package io.suanpan.history.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.history.blocks.RowView;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.pace.Steps;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Blocks of any size give the range and the order that a sort of all ids gives. A search skips a run by its range. */
class SegmentIdsTest {
    private static final IdHash HASH = new IdHash(3);
    private static final int MOST = 3_000;

    private final SplittableRandom random = new SplittableRandom(Seeds.next(SegmentIdsTest.class));

    @Test
    void shouldAgreeWithASortOfAllIds() {
        final SegmentIds ids = new SegmentIds(MOST, HASH, Steps.NONE);
        for (int round = 0; round < 100; round++) {
            final int rows = 1 + random.nextInt(MOST);
            final long[] his = random.longs(round % 2 == 0 ? rows : 3).toArray();
            final long[] hi = IntStream.range(0, rows).mapToLong(row -> his[random.nextInt(his.length)]).toArray();
            final long[] lo = random.longs(rows, -500, 500).toArray();
            add(ids, hi, lo);

            final List<Integer> byId = rows(rows, (a, b) -> IdRange.compare(hi[a], lo[a], hi[b], lo[b]));
            final List<Long> sample = IntStream.range(0, rows).filter(row -> row % 256 == 255 || row == rows - 1).mapToObj(row -> hi[row])
                .sorted(Long::compareUnsigned).toList();
            final int least = byId.get(0);
            final int most = byId.get(rows - 1);
            assertEquals(new IdRange(hi[least], lo[least], hi[most], lo[most], sample.get(sample.size() / 2)), ids.range());
            ids.sort();
            assertEquals(rows(rows, Comparator.<Integer>comparingLong(row -> HASH.of(hi[row], lo[row])).thenComparingInt(row -> -row)),
                IntStream.range(0, rows).mapToObj(ids::row).toList());
        }
    }

    private static List<Integer> rows(final int count, final Comparator<Integer> order) {
        return IntStream.range(0, count).boxed().sorted(order).toList();
    }

    private void add(final SegmentIds ids, final long[] hi, final long[] lo) {
        final long[] words = new long[hi.length * RecordTable.ROW];
        for (int row = 0; row < hi.length; row++) {
            words[row * RecordTable.ROW + RecordTable.ID_HI] = hi[row];
            words[row * RecordTable.ROW + RecordTable.ID_LO] = lo[row];
        }
        ids.clear();
        while (ids.rows() < hi.length) {
            final int count = Math.min(hi.length - ids.rows(), 1 + random.nextInt(256));
            final RowView rows = new RowView().wrap(count, words, ids.rows() * RecordTable.ROW, null, 0);
            final int first = ids.add(rows);
            IntStream.range(0, count).forEach(row -> ids.addEntry(rows, row, first + row));
        }
    }
}
