package io.suanpan.history.blocks;

import static io.suanpan.engine.ledger.books.RecordTable.BALANCES;
import static io.suanpan.engine.ledger.books.RecordTable.KIND;
import static io.suanpan.engine.ledger.books.RecordTable.REFUNDED;
import static io.suanpan.engine.ledger.books.RecordTable.ROW;
import static io.suanpan.engine.ledger.books.RecordTable.UNCONFIRMED;

import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.RecordTable;

/**
 * Rows of one block, usually in the ledger's memory. The ledger can change their words {@link RecordTable#KIND} and
 * {@link RecordTable#REFUNDED} meanwhile, so these are read from a saved copy. Writer thread.
 */
public final class RowView {
    /** Saved words of each row. */
    public static final int SAVED = 2;

    private int count;
    private long[] words;
    private int at;
    private long[] balances;
    private int balancesAt;
    private long[] unconfirmed;
    private int unconfirmedAt;
    private long[] saved;
    private int savedAt;

    /** Saves the words of a row that can change. */
    public static void save(final long[] words, final int at, final long[] saved, final int savedAt) {
        saved[savedAt] = words[at + KIND];
        saved[savedAt + 1] = words[at + REFUNDED];
    }

    /** Sets the memory of the rows, and the indexes of the first one. */
    public RowView wrap(final int rows, final long[] newWords, final int newAt, final long[] newBalances, final int newBalancesAt) {
        count = rows;
        words = newWords;
        at = newAt;
        balances = newBalances;
        balancesAt = newBalancesAt;
        return this;
    }

    /** Sets the memory of their unconfirmed balances. */
    public RowView unconfirmed(final long[] newUnconfirmed, final int newUnconfirmedAt) {
        unconfirmed = newUnconfirmed;
        unconfirmedAt = newUnconfirmedAt;
        return this;
    }

    /** Sets the memory of their {@linkplain #save saved words}. */
    public RowView saved(final long[] newSaved, final int newSavedAt) {
        saved = newSaved;
        savedAt = newSavedAt;
        return this;
    }

    public int count() {
        return count;
    }

    /** A word that does not change. */
    public long word(final int row, final int word) {
        return words[at + row * ROW + word];
    }

    /** As {@link RecordTable#isAgain}. */
    public boolean isAgain(final int row) {
        return RecordTable.isAgain(saved, savedAt + row * SAVED - KIND);
    }

    boolean isOfDispute(final int row) {
        return OrderMarks.mayBeOfDispute(saved[savedAt + row * SAVED]);
    }

    /** Copies a row, and behind it its balances. */
    public void copy(final int row, final long[] target, final int targetAt) {
        System.arraycopy(words, at + row * ROW, target, targetAt, ROW);
        System.arraycopy(balances, balancesAt + row * BALANCES, target, targetAt + ROW, BALANCES);
        System.arraycopy(unconfirmed, unconfirmedAt + row * UNCONFIRMED, target, targetAt + ROW + BALANCES, UNCONFIRMED);
        target[targetAt + KIND] = saved[savedAt + row * SAVED];
        target[targetAt + REFUNDED] = saved[savedAt + row * SAVED + 1];
    }
}
