package io.suanpan.engine.ledger;

import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.RuleNames;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.keys.Bound;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.Scopes;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Search for the attempts to pay an order among the records in memory and then in a history, newest first. Run each part on the ledger's
 * thread, between two entries. Allocates what it finds.
 */
public final class AttemptSearch {
    private static final int RECORDS_A_PART = 256;
    private static final int MOST_RECORDS = 1 << 18;
    /** A row of the history counts as this many records. */
    private static final int COST_OF_PAST = 8;
    private static final int HOLD = Operation.HOLD.number();
    private static final int TRANSFER = Operation.TRANSFER.number();

    private final long accountId;
    private final Kind kind;
    private final Bounds bounds;
    private final int limit;
    private final List<Attempt> found = new ArrayList<>();
    private final UnsafeBuffer scope = new UnsafeBuffer(new byte[OrderFrames.SCOPE_BYTES]);
    private long nextNs;
    private int passed;
    private int fromDate;
    private int toDate = Integer.MAX_VALUE;
    /** Time and ordinal up to which the history is still to be searched; 0 = it is not. */
    private long pastNs;
    private long pastOrdinal;
    /** Wanted rows of the history, newest first; null before the first. */
    private RecordTable loaded;
    private int loadedCount;
    private boolean isAtLostRow;

    /** Attempts that are wanted. */
    public enum Kind {
        ANY, DECLINED,
        /** Authorizations, and payments of which something has gone back. */
        EVENTFUL
    }

    /**
     * Record of an attempt.
     *
     * @param status null = it is no hold, or was declined
     */
    public record Attempt(long timestamp, String scope, boolean isDeclined, HoldStatus status, long refunded) {}

    /**
     * Prepares a search up to a time.
     *
     * @param accountId payer or payee; 0 = any
     */
    public AttemptSearch(final long accountId, final Kind kind, final Bounds bounds, final long toNs, final int limit) {
        this.accountId = accountId;
        this.kind = kind;
        this.bounds = bounds;
        this.nextNs = toNs;
        this.limit = limit;
    }

    /** Limits the search to a range of book dates, as epoch days; 0 = no limit. */
    public AttemptSearch between(final int first, final int last) {
        fromDate = first;
        toDate = last == 0 ? Integer.MAX_VALUE : last;
        return this;
    }

    /** Runs the next part in the memory. Returns false after the last. */
    public boolean run(final Ledger ledger) {
        final RecordTable records = ledger.books.records;
        final AccountWalk accounts = new AccountWalk(ledger);
        final int end = passed + RECORDS_A_PART;
        for (int younger = younger(records); younger < records.size(); younger++, passed++) {
            if (records.insertionTime(younger) <= nextNs && (passed >= end || found.size() >= limit)) { // records of one time stay together
                return found.size() < limit && passed < MOST_RECORDS;
            }
            nextNs = Math.min(nextNs, records.insertionTime(younger) - 1);
            final int at = records.at(records.rowOf(records.inserted() - younger));
            if (isTooOld(records, at)) {
                nextNs = 0;
                return false;
            }
            if (mayOpen(records, at) && isOfKind(records, at) && hasParty(ledger, accounts, records, at)) {
                take(records, at);
            }
        }
        pastNs = nextNs;
        pastOrdinal = ledger.memoryAfter();
        nextNs = 0;
        return false;
    }

    /** Reads the next rows of the history for {@link #runLoaded}, on any thread. Returns false if the search has ended. */
    public boolean load(final RecordHistory history) {
        if (pastNs == 0) {
            return false;
        }
        final long[] row = new long[RecordHistory.ROW];
        if (loaded == null) {
            loaded = new RecordTable(RECORDS_A_PART, 0);
            pastOrdinal = lastWanted(history, row);
        }
        loadedCount = 0;
        for (; pastOrdinal > 0 && loadedCount < RECORDS_A_PART; pastOrdinal--) {
            if (!history.read(pastOrdinal, row)) {
                isAtLostRow = history.lost() > 0;
                break;
            }
            final long timeNs = RecordTable.insertionTime(row, 0);
            if (timeNs <= pastNs && (found.size() + loadedCount >= limit || passed >= MOST_RECORDS)) {
                nextNs = pastNs;
                return loadedCount > 0;
            }
            pastNs = Math.min(pastNs, timeNs - 1);
            passed += COST_OF_PAST;
            final int at = loaded.at(loadedCount);
            System.arraycopy(row, 0, loaded.words, at, RecordTable.ROW);
            if (isTooOld(loaded, at)) {
                break;
            }
            if (mayOpen(loaded, at) && (kind != Kind.DECLINED || loaded.isDeclined(at))) {
                history.refresh(row);
                System.arraycopy(row, 0, loaded.words, at, RecordTable.ROW);
                loadedCount++;
            }
        }
        nextNs = isAtLostRow ? pastNs : 0;
        return loadedCount > 0;
    }

    /** Checks those rows. The memory can have a newer state of each. */
    public void runLoaded(final Ledger ledger) {
        final AccountWalk accounts = new AccountWalk(ledger);
        for (int i = 0; i < loadedCount; i++) {
            final int old = loaded.at(i);
            final int newer = ledger.books.recordBooks.find(loaded.words[old + RecordTable.ID_LO], loaded.words[old + RecordTable.ID_HI]);
            final RecordTable records = newer == IdIndex.NONE ? loaded : ledger.books.records;
            final int at = newer == IdIndex.NONE ? old : records.at(newer);
            if (isOfKind(records, at) && hasParty(ledger, accounts, records, at)) {
                take(records, at);
            }
        }
    }

    public List<Attempt> found() {
        return found;
    }

    /** Returns true if lost rows have stopped the search before it has found anything. */
    public boolean isBlocked() {
        return isAtLostRow && found.isEmpty();
    }

    /** Time up to which a further search goes on; 0 = nothing older is wanted. */
    public long nextNs() {
        return nextNs;
    }

    /** Number of the records that the search has behind it. */
    private int younger(final RecordTable records) {
        int low = 0;
        for (int high = records.size(); low < high;) {
            final int middle = (low + high) >>> 1;
            if (records.insertionTime(middle) > nextNs || isTooNew(records, middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** A record that was inserted again has an old book date. The nearest one before it that was not tells the date of that time. */
    private boolean isTooNew(final RecordTable records, final int younger) {
        for (int i = younger; toDate != Integer.MAX_VALUE && i < Math.min(records.size(), younger + RECORDS_A_PART); i++) {
            final int at = records.at(records.rowOf(records.inserted() - i));
            if (!RecordTable.isAgain(records.words, at)) {
                return records.bookDate(at) > toDate;
            }
        }
        return false;
    }

    private boolean isTooOld(final RecordTable records, final int at) {
        return records.bookDate(at) < fromDate && !RecordTable.isAgain(records.words, at);
    }

    /** As {@link #younger}: the last row of a history that is not behind the search. */
    private long lastWanted(final RecordHistory history, final long[] row) {
        long low = 0;
        for (long high = pastOrdinal; low < high;) {
            final long middle = (low + high + 1) >>> 1;
            boolean isRead = history.read(middle, row);
            final boolean isPassed = isRead && RecordTable.insertionTime(row, 0) > pastNs;
            for (int i = 1; isRead && i < RECORDS_A_PART && RecordTable.isAgain(row, 0); i++) {
                isRead = history.read(middle - i, row);
            }
            if (isPassed || (isRead && (int) row[RecordTable.KIND] > toDate)) {
                high = middle - 1;
            } else {
                low = middle;
            }
        }
        return low;
    }

    private boolean mayOpen(final RecordTable records, final int at) {
        final long[] words = records.words;
        final boolean mayOpen = records.kind(at) == TRANSFER || records.kind(at) == HOLD
            || (records.isPosting(at) && !records.isBare(at) && records.role(at) == Roles.NONE); // a capture can have the order's id
        if (!mayOpen || RecordTable.isAgain(words, at) || records.role(at) > Roles.SALE
            || (records.flags(at) & TransferFlags.HAS_REFERENCE) == 0
            || !(OrderMarks.hasScope(records, at)
                || ReferenceIds.mayBeDerived(words[at + RecordTable.ID_HI], words[at + RecordTable.ID_LO]))) {
            return false;
        }
        return records.bookDate(at) <= toDate;
    }

    private boolean isOfKind(final RecordTable records, final int at) {
        return switch (kind) {
            case ANY -> true;
            case DECLINED -> records.isDeclined(at);
            case EVENTFUL -> !records.isDeclined(at) && (records.kind(at) == HOLD || records.words[at + RecordTable.REFUNDED] != 0);
        };
    }

    /** As in a lookup, a key sees a decline only if it has both accounts. */
    private boolean hasParty(final Ledger ledger, final AccountWalk accounts, final RecordTable records, final int at) {
        final boolean isDeclined = records.isDeclined(at);
        final long payer = isDeclined ? records.words[at + RecordTable.ASKED_DEBIT] : ledger.books.accounts.rows[records.debitRow(at)];
        final long payee = isDeclined ? records.words[at + RecordTable.ASKED_CREDIT] : ledger.books.accounts.rows[records.creditRow(at)];
        if (accountId != 0 && accountId != payer && accountId != payee) {
            return false;
        }
        return isDeclined ? accounts.isInside(payer, bounds) && accounts.isInside(payee, bounds)
            : accounts.isInside(payer, bounds) || accounts.isInside(payee, bounds);
    }

    private void take(final RecordTable records, final int at) {
        for (int word = 0; word < OrderMarks.SCOPE_WORDS; word++) {
            scope.putLong(word * Long.BYTES, OrderMarks.hasScope(records, at) ? OrderMarks.scope(records, at, word) : 0,
                ByteOrder.LITTLE_ENDIAN);
        }
        if (bounds.allows(Bound.SCOPES, RuleNames.key(scope, 0)) && bounds.allows(Bound.CODES, records.code(at))
            && bounds.allows(Bound.LEDGERS, Integer.toUnsignedLong(records.ledger(at)))) {
            final boolean isDone = !records.isDeclined(at);
            found.add(new Attempt(records.words[at + RecordTable.TIMESTAMP], Scopes.text(scope, 0), !isDone,
                isDone && records.kind(at) == HOLD ? HoldStatus.ofNumber(records.status(at)) : null,
                isDone && records.isPosting(at) ? records.words[at + RecordTable.REFUNDED] : 0));
        }
    }
}
