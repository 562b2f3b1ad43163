package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;

/**
 * Iterator over the legs of a payment. No record lists them: the id of leg n follows from the id of leg 1, and each leg says whether
 * there may be another. So it also finds the legs of payments that were made under older rules.
 */
public final class LegWalk {
    private static final int HOLD = Operation.HOLD.number();

    private final Books books;
    private final Idempotency idempotency;
    /** One record from the history. */
    private final RecordTable past = new RecordTable(1, 0);
    private final long[] row = new long[RecordHistory.ROW];

    private RecordHistory history;
    private long now;
    private long idLo;
    private long idHi;
    private long sequence;
    private boolean isOfEntry;
    private boolean mayHaveGaps;
    private boolean mayGoOn;
    private boolean isJustMade;
    private int leg;
    private RecordTable records;
    private int record;

    public LegWalk(final Books books, final Idempotency idempotency) {
        this.books = books;
        this.idempotency = idempotency;
    }

    /**
     * Moves to the record of an id, as leg 1.
     *
     * @param source finds records that have left the memory; null for commands, whose results must follow from the journal alone
     * @return false = the id is not known
     */
    public boolean start(final long lo, final long hi, final long time, final RecordHistory source) {
        return start(lo, hi, time, source, 0);
    }

    /** The same for an id with a {@linkplain RecordHistory#floor floor}. */
    public boolean start(final long lo, final long hi, final long time, final RecordHistory source, final long floor) {
        history = source;
        now = time;
        idLo = lo;
        idHi = hi;
        leg = 1;
        mayGoOn = false;
        isJustMade = false;
        if (!locate(lo, hi, floor)) {
            return false;
        }
        final int link = RecordRows.link(records.words, at());
        sequence = RecordKeys.sequence(records, at());
        isOfEntry = link == RecordRows.CHAINED;
        mayHaveGaps = records.kind(at()) == HOLD; // an open hold can outlast the records of later legs
        mayGoOn = link != RecordRows.LAST;
        return true;
    }

    /** Notes that the current command has made these legs. Each is then usually in the row after the one before, and needs no search. */
    public void justMade() {
        isJustMade = true;
    }

    /** Moves to the next leg; false = there is none, and the walk has no current record. */
    public boolean next() {
        while (mayGoOn && leg < Payment.MAX_LEGS) {
            leg++;
            final long lo = LegIds.legLo(idHi, idLo, leg);
            final long hi = LegIds.legHi(idHi, idLo, leg);
            if ((isJustMade && takeNextRow(lo, hi)) || (locate(lo, hi, 0) && isLeg())) {
                mayGoOn = RecordRows.link(records.words, at()) != RecordRows.LAST;
                return true;
            }
            mayGoOn = mayHaveGaps;
            history = null;
        }
        return false;
    }

    /** Whether there may be a leg after the current one. */
    public boolean mayGoOn() {
        return mayGoOn;
    }

    /** Number of the current leg, from 1. */
    public int leg() {
        return leg;
    }

    /** Table with the current record. */
    public RecordTable records() {
        return records;
    }

    public int record() {
        return record;
    }

    /** Index of the current record's first word. */
    public int at() {
        return records.at(record);
    }

    private boolean takeNextRow(final long lo, final long hi) {
        if (record == IdIndex.NONE || record + 1 >= records.ringRows() || !records.hasId(record + 1, lo, hi)) {
            return false;
        }
        record++;
        return isLeg();
    }

    private boolean isLeg() {
        final long own = RecordKeys.sequence(records, at());
        return isOfEntry ? RecordRows.isOfEntry(records.words, at()) && own == sequence + leg - 1
            : !records.isBare(at()) && own == sequence;
    }

    private boolean locate(final long lo, final long hi, final long floor) {
        records = books.records;
        record = idempotency.known(lo, hi, now);
        if (record != IdIndex.NONE) {
            return true;
        }
        final long[] old = history == null ? books.oldRows.recalled(lo, hi) : search(lo, hi, floor);
        if (old == null) {
            return false;
        }
        records = past;
        record = 0;
        System.arraycopy(old, 0, past.words, past.at(0), RecordTable.ROW);
        System.arraycopy(old, RecordTable.ROW, past.balances, past.balancesAt(0), RecordTable.BALANCES);
        return true;
    }

    /** Null = the history has no row of the id that counts. */
    private long[] search(final long lo, final long hi, final long floor) {
        return books.retention.mayBePast(lo, hi) && books.oldRows.find(history, lo, hi, floor, row) ? row : null;
    }
}
