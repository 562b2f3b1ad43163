package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RecordFrames;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Retention;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.state.StateException;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Guard of a ledger with a history: finds out, before a batch is applied, whether the ledger knows everything that it
 * needs. If a command names an id that an older record may have, the whole batch is refused without any effect. The
 * node then reads the history, and sends the batch again behind a {@code recall} and the records that it has found.
 *
 * <p>Only the ledger decides. So an old id is never accepted as new, even if the history answers late.
 */
public final class Recalls {
    private static final int RECALL = Operation.RECALL.number();
    /** Records that may come between a search on the ledger's thread and the batch that needs it: half of a batch's reserve. */
    private static final int FURTHER = 1 << 15;

    private final Books books;
    private final long[] record = new long[RecordHistory.ROW];
    private RecordHistory history;
    private boolean isNeeded;

    public Recalls(final Books books) {
        this.books = books;
    }

    /** Sets where {@link #find} searches. */
    public void history(final RecordHistory value) {
        history = value;
    }

    /** Examines the batch that starts at a command. Returns the index after its last command. */
    public int examine(final FrameWindow commands, final int first) {
        final UnsafeBuffer buffer = commands.buffer();
        final int start = commands.offset(first);
        final boolean isRecalled = CommandFrame.operation(buffer, start) == RECALL;
        isNeeded = isRecalled && CommandFrame.idLo(buffer, start) < books.retention.lastPast(0);
        final long pastNs = books.retention.pastNs();
        int next = first;
        int offset;
        do {
            offset = commands.offset(next++);
            isNeeded |= !isRecalled && namesPast(buffer, offset, pastNs);
        } while ((CommandFrame.control(buffer, offset) & CommandFrame.END_OF_BATCH) == 0);
        return next;
    }

    /** Whether the examined batch needs the history. */
    public boolean isNeeded() {
        return isNeeded;
    }

    private boolean namesPast(final UnsafeBuffer buffer, final int offset, final long pastNs) {
        final int operation = CommandFrame.operation(buffer, offset);
        return Operation.namesRecord(operation) && (isPast(CommandFrame.idLo(buffer, offset), CommandFrame.idHi(buffer, offset), pastNs)
            || (CommandFrame.namesOther(buffer, offset)
                && isPast(CommandFrame.referenceLo(buffer, offset), CommandFrame.referenceHi(buffer, offset), pastNs)));
    }

    private boolean isPast(final long idLo, final long idHi, final long pastNs) {
        if ((!Retention.mayBePast(idLo, idHi, pastNs) && !books.retention.isAhead(idLo, idHi, pastNs))
            || (idLo | idHi) == 0 || (idLo & idHi) == -1L) {
            return false;
        }
        final int known = books.recordBooks.find(idLo, idHi);
        return known == IdIndex.NONE || !books.recordBooks.stays(known);
    }

    /** Takes half of a record from the history; with the second half, the ledger remembers it again. */
    public void take(final UnsafeBuffer buffer, final int offset) {
        if (RecordFrames.read(buffer, offset, record)) {
            books.recordBooks.recall(record);
        }
    }

    /**
     * Whether a command with an id can need a {@code recall} soon. Together with {@link #upTo} and {@link #find}, this lets
     * the ledger's own thread do what a standalone node does before it submits a batch. The answers depend only on the
     * ledger's state: they are the same on all members of a cluster.
     */
    public boolean mayBeNeeded(final long idLo, final long idHi) {
        if (!books.retention.mayBePast(idLo, idHi, FURTHER) || (idLo | idHi) == 0 || (idLo & idHi) == -1L) {
            return false;
        }
        final int known = books.recordBooks.find(idLo, idHi);
        return known == IdIndex.NONE || !books.recordBooks.stays(known, FURTHER);
    }

    /** Last record that a {@code recall} names if {@link #find} was asked for all ids that may need it. */
    public long upTo() {
        return books.retention.lastPast(FURTHER);
    }

    /**
     * Finds the record of an id in memory, or else in the history. Reads the disk.
     *
     * @param row receives the record
     * @return false = the id is new
     */
    public boolean find(final long idLo, final long idHi, final long[] row) {
        final int known = books.recordBooks.find(idLo, idHi);
        if (known == IdIndex.NONE) {
            final long ordinal = history.find(idLo, idHi, row);
            if (ordinal == RecordHistory.LOST) {
                throw new StateException("history: it has lost records up to " + history.lost() + ", and a command may need one of them");
            }
            return ordinal != 0 && books.retention.counts(row);
        }
        final RecordTable records = books.records;
        System.arraycopy(records.words, records.at(known), row, 0, RecordTable.ROW);
        if (!records.isKept(known)) {
            System.arraycopy(records.balances, records.balancesAt(known), row, RecordTable.ROW, RecordTable.BALANCES);
        }
        return true;
    }
}
