package io.suanpan.history.segments;

import static io.suanpan.engine.ledger.books.RecordTable.BALANCES;
import static io.suanpan.engine.ledger.books.RecordTable.ROW;
import static io.suanpan.engine.ledger.books.RecordTable.UNCONFIRMED;
import static io.suanpan.history.blocks.RowView.SAVED;

import io.suanpan.history.blocks.RowView;
import java.util.ArrayList;
import java.util.List;

/**
 * Rows on their way from the ledger's thread to the writer's. One of the two owns it at any time.
 *
 * <p>The rows stay in the ledger's memory, and the writer reads them from there. The ledger's thread saves only the two words
 * of each row that a later command can change.
 */
public final class Portion {
    /** Memory for each row. */
    public static final int ROW_BYTES = SAVED * Long.BYTES;

    /** Ordinal before the first row. */
    public long after;
    public int rows;
    /** Whether the ledger waits until these rows, and all before them, are on disk. */
    public boolean isAwaited;
    private final long[] saved;
    /** A second range begins where the ledger's ring wraps. */
    private final List<Range> ranges = new ArrayList<>(List.of(new Range(), new Range()));
    private int used;

    public Portion(final int mostRows) {
        saved = new long[mostRows * SAVED];
    }

    /** Number of rows that still fit. */
    public int room() {
        return saved.length / SAVED - rows;
    }

    /** Adds rows that follow each other in memory. */
    public void add(
        final int count, final long[] words, final int at, final long[] balances, final int balancesAt, final long[] unconfirmed,
        final int unconfirmedAt) {
        if (used == 0 || !ranges.get(used - 1).endsAt(words, at, balances, balancesAt)) { // a record has one place in all three
            if (used == ranges.size()) {
                ranges.add(new Range());
            }
            ranges.get(used).begin(rows, words, at, balances, balancesAt);
            ranges.get(used++).unconfirmed(unconfirmed, unconfirmedAt);
        }
        for (int i = 0; i < count; i++) {
            RowView.save(words, at + i * ROW, saved, (rows + i) * SAVED);
        }
        ranges.get(used - 1).rows += count;
        rows += count;
    }

    /** Shows some rows in a view. If they do not follow each other in memory, it copies them to three arrays first. */
    void show(final int first, final int count, final RowView view, final long[] words, final long[] balances, final long[] unconfirmed) {
        view.saved(saved, first * SAVED).wrap(count, words, 0, balances, 0).unconfirmed(unconfirmed, 0);
        for (int i = 0; i < used; i++) {
            final Range range = ranges.get(i);
            final int from = Math.max(first, range.first);
            final int shared = Math.min(first + count, range.first + range.rows) - from;
            final int at = range.at + (from - range.first) * ROW;
            final int balancesAt = range.balancesAt + (from - range.first) * BALANCES;
            final int unconfirmedAt = range.unconfirmedAt + (from - range.first) * UNCONFIRMED;
            if (shared == count) {
                view.wrap(count, range.words, at, range.balances, balancesAt).unconfirmed(range.unconfirmed, unconfirmedAt);
            } else if (shared > 0) {
                System.arraycopy(range.words, at, words, (from - first) * ROW, shared * ROW);
                System.arraycopy(range.balances, balancesAt, balances, (from - first) * BALANCES, shared * BALANCES);
                System.arraycopy(range.unconfirmed, unconfirmedAt, unconfirmed, (from - first) * UNCONFIRMED, shared * UNCONFIRMED);
            }
        }
    }

    /** Removes all rows, and releases their memory. */
    public void clear() {
        while (used > 0) {
            ranges.get(--used).begin(0, null, 0, null, 0);
            ranges.get(used).unconfirmed(null, 0);
        }
        rows = 0;
        isAwaited = false;
    }

    /** Rows that follow each other in memory. */
    private static final class Range {
        /** Place of its first row in the portion. */
        private int first;
        private int rows;
        private long[] words;
        private int at;
        private long[] balances;
        private int balancesAt;
        private long[] unconfirmed;
        private int unconfirmedAt;

        void begin(final int place, final long[] newWords, final int newAt, final long[] newBalances, final int newBalancesAt) {
            first = place;
            rows = 0;
            words = newWords;
            at = newAt;
            balances = newBalances;
            balancesAt = newBalancesAt;
        }

        void unconfirmed(final long[] newUnconfirmed, final int newUnconfirmedAt) {
            unconfirmed = newUnconfirmed;
            unconfirmedAt = newUnconfirmedAt;
        }

        @SuppressWarnings("ReferenceEquality") // rows continue only within one array
        boolean endsAt(final long[] nextWords, final int nextAt, final long[] nextBalances, final int nextBalancesAt) {
            return nextWords == words && nextAt == at + rows * ROW && nextBalances == balances
                && nextBalancesAt == balancesAt + rows * BALANCES;
        }
    }
}
