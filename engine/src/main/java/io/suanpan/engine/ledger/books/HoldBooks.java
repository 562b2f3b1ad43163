package io.suanpan.engine.ledger.books;

import static io.suanpan.engine.ledger.books.HoldTable.CAPTURED;
import static io.suanpan.engine.ledger.books.HoldTable.EXPIRY;
import static io.suanpan.engine.ledger.books.HoldTable.REMAINING;
import static io.suanpan.engine.ledger.books.HoldTable.TOTAL;
import static io.suanpan.engine.ledger.books.RecordTable.ID_HI;
import static io.suanpan.engine.ledger.books.RecordTable.ID_LO;

import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;

/**
 * Part of the {@link Books} that keeps live holds and their records, from the placing of a hold to its end. Each change
 * updates the digest and can be undone, as in the other books.
 */
public final class HoldBooks {
    private final HoldTable holds;
    private final ExpiryQueue expiries;
    private final RecordTable records;
    private final RecordBooks recordBooks;
    private final StateDigest digest;
    private final UndoLog undo;

    public HoldBooks(
        final HoldTable holds, final ExpiryQueue expiries, final RecordTable records, final RecordBooks recordBooks,
        final StateDigest digest, final UndoLog undo) {
        this.holds = holds;
        this.expiries = expiries;
        this.records = records;
        this.recordBooks = recordBooks;
        this.digest = digest;
        this.undo = undo;
    }

    /** Allocates a slot for a hold. The caller then enters its record, and calls {@link #place}. */
    public int take() {
        final int slot = holds.slots.take();
        if (undo.isWanted()) {
            undo.keep(holds.state, holds.at(slot), HoldTable.ROW);
            undo.push(UndoLog.HOLD_TAKEN, slot);
        }
        return slot;
    }

    /** Adds the hold of a new record, whose timeout runs from a time. */
    public void place(final int slot, final int record, final long now) {
        final int at = holds.at(slot);
        final int recordAt = records.at(record);
        final long timeoutNs = 1_000_000_000L * Integer.toUnsignedLong(records.timeoutS(recordAt));
        holds.words[at + REMAINING] = records.words[recordAt + RecordTable.AMOUNT];
        holds.words[at + EXPIRY] = timeoutNs == 0 ? 0 : now + timeoutNs;
        holds.words[at + CAPTURED] = 0;
        holds.words[at + TOTAL] = records.words[recordAt + RecordTable.AMOUNT];
        holds.words[at + HoldTable.CREATION] = RecordKeys.sequence(records, recordAt);
        holds.words[at + HoldTable.RECORD_TIMEOUT] = RecordTable.pair(record, records.timeoutS(recordAt));
        records.words[recordAt + RecordTable.HOLD_SLOT] = slot;
        enter(slot);
        enqueue(slot);
    }

    /** Lets a live hold expire a number of unsigned seconds after a time. Its record keeps the first timeout. */
    public void restart(final int slot, final int timeoutS, final long now) {
        leave(slot);
        dequeue(slot);
        note(slot);
        holds.words[holds.at(slot) + EXPIRY] = now + 1_000_000_000L * Integer.toUnsignedLong(timeoutS);
        holds.words[holds.at(slot) + HoldTable.RECORD_TIMEOUT] = RecordTable.pair(holds.record(slot), timeoutS);
        enter(slot);
        enqueue(slot);
    }

    /** Increases the amount of a hold. */
    public void raise(final int slot, final long amount) {
        note(slot);
        leave(slot);
        holds.words[holds.at(slot) + REMAINING] += amount;
        holds.words[holds.at(slot) + TOTAL] += amount;
        enter(slot);
    }

    /** Takes an amount for a capture. A part of it may exceed the hold. */
    public void capture(final int slot, final long amount, final long excess) {
        note(slot);
        leave(slot);
        holds.words[holds.at(slot) + REMAINING] -= amount - excess;
        holds.words[holds.at(slot) + CAPTURED] += amount;
        enter(slot);
    }

    /** Ends a live hold. Its record stays, unless its place in the ring was already overwritten. */
    public void end(final int slot, final HoldStatus status, final RulesVersion rules) {
        end(slot, status, rules, 0);
    }

    /** The same, on a book date that an expiry keeps. */
    public void end(final int slot, final HoldStatus status, final RulesVersion rules, final int bookDate) {
        final int at = holds.at(slot);
        leave(slot);
        dequeue(slot);
        final long total = holds.words[at + TOTAL];
        final boolean isDated = status == HoldStatus.EXPIRED && rules.has(RuleChange.DATED_EXPIRY);
        recordBooks.endHold(slot, status, isDated ? records.expiredWord(records.at(holds.record(slot)), total, bookDate) : total,
            holds.captured(slot) != 0 && rules.has(RuleChange.NUMBERS_ARE_ORDERS));
        note(slot);
        holds.slots.free(slot);
        if (undo.isWanted()) {
            undo.push(UndoLog.HOLD_FREED, slot);
        }
    }

    private void enqueue(final int slot) {
        if (holds.words[holds.at(slot) + EXPIRY] != 0) {
            if (undo.isWanted()) {
                undo.push(UndoLog.EXPIRY_ADDED, slot);
            }
            expiries.add(slot);
        }
    }

    private void dequeue(final int slot) {
        if (holds.words[holds.at(slot) + EXPIRY] != 0) {
            expiries.remove(slot);
            if (undo.isWanted()) {
                undo.push(UndoLog.EXPIRY_REMOVED, slot);
            }
        }
    }

    private void note(final int slot) {
        if (undo.isWanted()) {
            undo.push(UndoLog.HOLD_ROW, slot, holds.state, holds.at(slot), HoldTable.ROW);
        }
    }

    private void enter(final int slot) {
        digest.enter(hash(slot));
    }

    private void leave(final int slot) {
        digest.leave(hash(slot));
    }

    private long hash(final int slot) {
        final int at = holds.at(slot);
        final int recordAt = records.at(holds.record(slot));
        return StateDigest.hold(records.words[recordAt + ID_LO], records.words[recordAt + ID_HI],
            holds.words[at + REMAINING], holds.words[at + EXPIRY], holds.words[at + CAPTURED], holds.words[at + TOTAL]);
    }
}
