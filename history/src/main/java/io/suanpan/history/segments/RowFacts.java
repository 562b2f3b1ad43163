package io.suanpan.history.segments;

import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.history.filters.IdHash;

/** The few words of a row that the index of old ids needs. One thread. */
public final class RowFacts {
    /** Words of stored facts. */
    static final int WORDS = 4;
    private static final int OF_ORDER = 1;
    private static final int ATTEMPT = 2;
    private static final int AGAIN = 4;
    private static final int REFERENCED = 8;
    private static final int BITS = 4;

    public long ordinal;
    public long idHi;
    public long timestamp;
    /** Of an attempt: the hash of its scope. Of other rows: the low half of the id. */
    private long rest;
    private int bits;

    /** Returns true if a call on an order has made a row. The ledger itself has derived its id then. */
    public static boolean isOfOrder(final RecordTable records, final int at) {
        return IdHash.isDerived(records.words[at + RecordTable.ID_HI])
            && (OrderMarks.step(records, at) != 0 || records.kind(at) == RecordTable.NOTE);
    }

    public RowFacts take(final RecordTable records, final int at, final long itsOrdinal) {
        ordinal = itsOrdinal;
        idHi = records.words[at + RecordTable.ID_HI];
        timestamp = records.words[at + RecordTable.TIMESTAMP];
        rest = records.words[at + RecordTable.ID_LO];
        bits = (isOfOrder(records, at) ? OF_ORDER : 0) | (RecordTable.isAgain(records.words, at) ? AGAIN : 0)
            | ((records.flags(at) & TransferFlags.HAS_REFERENCE) != 0 ? REFERENCED : 0);
        if (isOfOrder() && OrderMarks.hasScope(records, at)) {
            bits |= ATTEMPT;
            rest = 0;
            for (int word = 0, bytes = Long.BYTES; bytes == Long.BYTES && word < OrderMarks.SCOPE_WORDS; word++) {
                final long text = OrderMarks.scope(records, at, word);
                bytes = ReferenceFrames.length(text);
                rest = IdHash.ofScope(rest, text, bytes);
            }
        }
        return this;
    }

    public boolean isOfOrder() {
        return (bits & OF_ORDER) != 0;
    }

    /** Returns true if it is of an order's attempt. Only these have the scope, and only their ids follow from a number. */
    public boolean isAttempt() {
        return (bits & ATTEMPT) != 0;
    }

    public boolean isAgain() {
        return (bits & AGAIN) != 0;
    }

    public boolean hasReference() {
        return (bits & REFERENCED) != 0;
    }

    /** Low half of the id; 0 for an attempt, whose key does not depend on it. */
    public long idLo() {
        return isAttempt() ? 0 : rest;
    }

    /** {@link IdHash#ofScope} of an attempt; 0 = its scope is empty. */
    public long scope() {
        return rest;
    }

    void store(final long[] words, final int at) {
        words[at] = ordinal << BITS | bits;
        words[at + 1] = idHi;
        words[at + 2] = timestamp;
        words[at + 3] = rest;
    }

    void load(final long[] words, final int at) {
        ordinal = words[at] >>> BITS;
        bits = (int) words[at] & ((1 << BITS) - 1);
        idHi = words[at + 1];
        timestamp = words[at + 2];
        rest = words[at + 3];
    }
}
