package io.suanpan.engine.ledger;

import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Retention;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.state.Lineage;
import io.suanpan.engine.state.StateException;
import java.time.Instant;
import java.util.stream.IntStream;

/**
 * Passes new records to a history. The history reads them from the ring of records later, so the feed lets the ledger wait
 * long before the ring could overwrite them. The ledger's thread; allocates nothing.
 */
final class HistoryFeed {
    /** Half of the rows that the ring has beyond the newest records. */
    private static final int MOST_LATE_UNWRITTEN = 1 << 15;
    private static final int SMALL_ENTRY_RECORDS = 1 << 11;
    private static final String CURE = ". With it, retries would be paid again. Put this ledger's own directory history back. If it is"
        + " lost, move this one away, and run suanpan history rebuild";

    private final Books books;
    private final Timeline timeline;
    private final RecordTable records;
    private final Retention retention;
    final RecordHistory history;
    /** Last record that the history has received. */
    private long fed;
    /** Last record that the history had written at the end of the last call. */
    private long written;
    /** Memory of the ring at the last call. */
    private long[] words;
    /** Whether the last call passed on only records that had left the memory. */
    private boolean wasLate;
    /** Rules that the history has received; null = none. */
    private RulesVersion rules;
    /** Lineage that the history has received. */
    private Lineage lineage = Lineage.NONE;

    /** Begins with the records that the history does not have. Records that have already left memory are lost for it. */
    HistoryFeed(final Books books, final Timeline timeline, final RecordHistory history, final long timestamp) {
        requireSame(history, timeline.lineage());
        this.timeline = timeline;
        this.books = books;
        this.records = books.records;
        this.retention = books.retention;
        this.history = history;
        final long memoryAfter = records.inserted() - records.size();
        fed = Math.max(memoryAfter, Math.min(history.durable(), records.inserted()));
        written = fed;
        words = records.words;
        if (fed > memoryAfter) {
            requireOwn(fed);
        }
        if (history.durable() < memoryAfter) {
            history.beginAfter(memoryAfter);
        } else {
            history.continueAfter(fed);
        }
        passRules();
        history.references().continueAfter(records.inserted(), timestamp);
        history.references().memoryAfter(memoryAfter);
        if (books.rules().has(RuleChange.HISTORY) && !books.rules().has(RuleChange.PACKED_REFERENCES)) {
            requireNewestReference();
        }
    }

    /** Refuses the history of another ledger. */
    private static void requireSame(final RecordHistory history, final Lineage own) {
        final String foreign = history.lineage().foreignTo("history: it", own);
        if (foreign != null) {
            throw new StateException(foreign + CURE);
        }
    }

    /** References that are not packed do not say how far they reach. But a log loses only its end. */
    private void requireNewestReference() {
        for (int younger = 0; younger < records.size(); younger++) {
            final int at = records.at(records.rowOf(records.inserted() - younger));
            if ((records.flags(at) & TransferFlags.HAS_REFERENCE) != 0 && !RecordTable.isAgain(words, at) && !records.isBare(at)) {
                history.references().requireNewest(words[at + RecordTable.TIMESTAMP]);
                return;
            }
        }
    }

    /**
     * Compares a record that both have. Its time has nanoseconds, so no other ledger has it at the same place, and neither has a copy of
     * this one that went another way before it.
     */
    private void requireOwn(final long ordinal) {
        final long[] row = new long[RecordHistory.ROW];
        final int at = records.at(records.rowOf(ordinal));
        if (history.read(ordinal, row) && IntStream.of(RecordTable.ID_LO, RecordTable.ID_HI, RecordTable.TIMESTAMP, RecordTable.SEQUENCE)
            .anyMatch(word -> row[word] != words[at + word])) {
            throw new StateException("history: it belongs to other books. Its record " + ordinal + " is from "
                + Instant.EPOCH.plusNanos(row[RecordTable.TIMESTAMP]) + ", that of this ledger from "
                + Instant.EPOCH.plusNanos(words[at + RecordTable.TIMESTAMP]) + CURE);
        }
    }

    /** Notes that the history has the references of all records. */
    @SuppressWarnings("ReferenceEquality") // every change makes a new lineage
    void endEntry() {
        if (lineage != timeline.lineage()) {
            lineage = timeline.lineage();
            history.lineage(lineage);
        }
        history.references().endEntry(records.inserted());
        history.references().memoryAfter(records.inserted() - records.size());
    }

    /** Returns true if a small entry will not wait for the history. */
    @SuppressWarnings("ReferenceEquality") // every change makes a new lineage
    boolean hasRoom() {
        final int mostUnwritten = retention.near() / 2;
        return !wasLate && lineage == timeline.lineage() && fed > 0 && history.hasRoom()
            && fed - history.written() + Math.min(SMALL_ENTRY_RECORDS, mostUnwritten / 2) <= mostUnwritten;
    }

    /** Passes on the records since the last call. No chain may be open. */
    @SuppressWarnings("ReferenceEquality") // a growth makes a new array
    void run() {
        if (records.inserted() - written > records.ringRows()) {
            throw new IllegalStateException("history: record " + (written + 1) + " has left memory before it was written");
        }
        passRules();
        // Under rules without a history, a record can change until it leaves the memory, and is not inserted again.
        final boolean isLate = retention.awaitsHistory();
        final long last = records.inserted() - (isLate ? records.size() : 0);
        while (fed < last) {
            final int record = records.rowOf(fed + 1);
            final int count = (int) Math.min(last - fed, records.ringRows() - record);
            history.append(fed + 1, count, records.words, records.at(record), records.balances, records.balancesAt(record),
                records.unconfirmed, records.unconfirmedAt(record));
            fed += count;
        }
        // What leaves the newest records must be found in the history. After a growth, it must release the old ring.
        if (fed - history.written() > (isLate ? MOST_LATE_UNWRITTEN : retention.near() / 2) || words != records.words
            || isLate != wasLate) {
            history.fsync();
            wasLate = isLate;
            words = records.words;
        }
        written = history.written();
    }

    private void passRules() {
        if (rules != books.rules() && records.inserted() > 0) { // an empty ledger may still get the rules of its journal
            rules = books.rules();
            history.rules(rules);
        }
    }
}
