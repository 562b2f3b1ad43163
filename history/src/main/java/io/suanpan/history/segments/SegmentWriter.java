package io.suanpan.history.segments;

import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.history.blocks.BlockWriter;
import io.suanpan.history.blocks.Notes;
import io.suanpan.history.blocks.RowBlock;
import io.suanpan.history.blocks.RowView;
import io.suanpan.history.runs.RunKeys;
import io.suanpan.history.runs.SegmentIds;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.rocksdb.RocksDBException;

/**
 * Writes the rows of a segment while they arrive. Takes their keys and notes at the same time, because the rows are then
 * in the processor's cache. Writer thread.
 */
public final class SegmentWriter implements AutoCloseable {
    /** Rows of a block. */
    public static final int BLOCK = RowBlock.MOST_ROWS;
    private static final int ROW = RecordTable.ROW;
    private static final int BALANCES = RecordTable.BALANCES;

    private final BlockWriter file;
    private final long stretch;
    private final long after;
    private final SegmentIds ids;
    private final Notes notes;
    private final RowView rows = new RowView();
    private final long[] words = new long[BLOCK * ROW];
    private final long[] balances = new long[BLOCK * BALANCES];
    private final long[] unconfirmed = new long[BLOCK * RecordTable.UNCONFIRMED];

    private final FreshRows fresh;
    private final RunKeys keys;
    private final RowFacts facts = new RowFacts();
    /** Has one row. */
    private final RecordTable record = new RecordTable(2, 0);
    private long newestNs;

    /**
     * Begins a segment.
     *
     * @param stretch number of its stretch
     * @param after   ordinal before its first row
     * @param ids     receives the ids
     * @param notes   receives the notes
     * @param fresh   receives the facts for the index
     */
    public SegmentWriter(
        final BlockWriter file, final long stretch, final long after, final SegmentIds ids, final Notes notes, final FreshRows fresh,
        final RunKeys keys) {
        this.keys = keys;
        this.fresh = fresh;
        this.file = file;
        this.stretch = stretch;
        this.after = after;
        this.ids = ids;
        this.notes = notes;
        ids.clear();
    }

    /** Packs and writes rows. */
    public void add(final Portion portion, final RowBlock block, final RowBlock.Layout layout) throws RocksDBException {
        for (int i = 0; i < portion.rows; i += BLOCK) {
            final int count = Math.min(BLOCK, portion.rows - i);
            portion.show(i, count, rows, words, balances, unconfirmed);
            final ByteBuffer packed = block.pack(rows, layout); // first: it hides the wait for the memory best
            newestNs = rows.word(count - 1, rows.isAgain(count - 1) ? RecordTable.LINKS : RecordTable.TIMESTAMP);
            takeKeys(packed, portion.after + i);
            notes.add(rows, portion.after + 1 + i);
            file.put(stretch, 0, portion.after + i + count, packed);
        }
    }

    /** The ledger's time of the last row, in milliseconds since 1970. */
    public long newestMs() {
        return TimeUnit.NANOSECONDS.toMillis(newestNs);
    }

    public RunKeys keys() {
        return keys;
    }

    /** Ordinal before the first row. */
    public long after() {
        return after;
    }

    /** Finishes the file of the rows. Returns its path. */
    public String finish() throws RocksDBException {
        return file.finish();
    }

    @Override
    public void close() {
        file.close();
    }

    /** The later legs of an order are of its family, so they need no facts of their own. */
    private void takeKeys(final ByteBuffer packed, final long before) {
        final int first = ids.add(rows);
        boolean isFirstOfOrder = false;
        boolean isPayment = false;
        fresh.beginBlock(before, before + rows.count());
        for (int row = 0; row < rows.count(); row++) {
            final int leg = RowBlock.leg(packed, row);
            final long ordinal = before + 1 + row;
            if (leg <= 1 || !isFirstOfOrder || fresh.beginsEra(ordinal)) {
                rows.copy(row, record.words, 0);
                fresh.add(facts.take(record, 0, ordinal));
            }
            if (leg <= 1) {
                isFirstOfOrder = facts.isOfOrder();
                isPayment = leg == 1 && facts.isAttempt() && !facts.isAgain();
            }
            if (keys == RunKeys.OWN || !(isFirstOfOrder || facts.isOfOrder())) {
                ids.addEntry(rows, row, first + row);
            } else if (!isPayment) {
                ids.addInFamily(rows, row, first + row);
            } else if (leg == 1) {
                ids.addFamily(rows, row, first + row);
            }
        }
    }
}
