package io.suanpan.engine.ledger;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * Search for the postings of disputes among all records of a span of time, newest first. It is for the records that the index of a history
 * lacks: the newest ones, and those that an older build has written. Allocates what it finds.
 */
public final class DisputeSearch {
    private static final int RECORDS_A_PART = 2_048;
    private static final int MOST_RECORDS = 1 << 22;
    /** A row of the history counts as this many records. */
    private static final int COST_OF_PAST = 32;

    private final long fromNs;
    private final long toNs;
    private final int limit;
    private final List<Id128> found = new ArrayList<>();
    private long nextNs;
    /** Record that comes next; -1 = the search has not begun. */
    private long ordinal = -1;
    private int passed;
    private boolean hasEnded;

    /** Prepares a search between two times, both included. */
    public DisputeSearch(final long fromNs, final long toNs, final int limit) {
        this.fromNs = fromNs;
        this.toNs = toNs;
        this.limit = limit;
        this.nextNs = toNs;
    }

    /** Runs the next part in the memory, on the ledger's thread. Returns false after the last. */
    public boolean run(final Ledger ledger) {
        final RecordTable records = ledger.books.records;
        if (ordinal < 0) {
            ordinal = lastWanted(ledger.memoryAfter(), records.inserted(),
                one -> RecordTable.insertionTime(records.words, records.at(records.rowOf(one))));
        }
        for (int i = 0; i < RECORDS_A_PART && !hasEnded && ordinal > ledger.memoryAfter(); i++) {
            take(records.words, records.at(records.rowOf(ordinal)), 1);
        }
        return !hasEnded && ordinal > ledger.memoryAfter();
    }

    /** Goes on in the history, on any thread. The search cannot pass a lost row. */
    public void finish(final RecordHistory history) {
        if (hasEnded) {
            return;
        }
        final long[] row = new long[RecordHistory.ROW];
        ordinal = lastWanted(0, ordinal, one -> history.read(one, row) ? RecordTable.insertionTime(row, 0) : 0);
        while (!hasEnded && ordinal > 0 && history.read(ordinal, row)) {
            take(row, 0, COST_OF_PAST);
        }
        if (!hasEnded && (ordinal == 0 || history.lost() == 0)) {
            nextNs = 0;
        }
    }

    /** Ids of the records that can be postings of disputes. */
    public List<Id128> found() {
        return found;
    }

    /** Time up to which a further search goes on; 0 = there is no older record. */
    public long nextNs() {
        return nextNs;
    }

    /** Records of one time stay together. */
    private void take(final long[] words, final int at, final int cost) {
        final long timeNs = RecordTable.insertionTime(words, at);
        if (timeNs < fromNs) {
            nextNs = fromNs - 1;
            hasEnded = true;
        } else if (timeNs <= nextNs && (found.size() >= limit || passed >= MOST_RECORDS)) {
            hasEnded = true;
        } else {
            if (!RecordTable.isAgain(words, at) && OrderMarks.mayBeOfDispute(words[at + RecordTable.KIND])) {
                found.add(new Id128(words[at + RecordTable.ID_HI], words[at + RecordTable.ID_LO]));
            }
            nextNs = timeNs - 1;
            passed += cost;
            ordinal--;
        }
    }

    /** Last ordinal up to a highest one whose time is not too new; the lowest if there is none above it. */
    private long lastWanted(final long lowest, final long highest, final LongUnaryOperator timeNs) {
        long low = lowest;
        for (long high = highest; low < high;) {
            final long middle = (low + high + 1) >>> 1;
            if (timeNs.applyAsLong(middle) > toNs) {
                high = middle - 1;
            } else {
                low = middle;
            }
        }
        return low;
    }
}
