package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.cache.Lookahead;
import io.suanpan.engine.wire.KeyFrames;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes the record of a transfer-like command. This may overwrite the oldest record, and moves it if it belongs to a
 * live hold. Callers must read what they need from other records before.
 */
public final class RecordWriter {
    private final Books books;
    private final RecordTable records;
    private final Lookahead lookahead;

    private int rule;
    private int last;

    public RecordWriter(final Books books, final Lookahead lookahead) {
        this.books = books;
        this.lookahead = lookahead;
        this.records = books.records;
    }

    /** Sets the fee rule that the next records have used, or {@link FeeRules#NONE}. */
    void rule(final int value) {
        rule = value;
    }

    /** The record that was written last. */
    int last() {
        return last;
    }

    /**
     * Creates a record from the frame and the checked values. Its id is known only after {@link #enter}.
     *
     * @param accounts accounts as in {@link RecordTable#ACCOUNTS}
     * @param status   status of a hold, or the kind of object that a reverse undid
     */
    public int write(
        final UnsafeBuffer buffer, final int offset, final long accounts, final long amount, final int ledger,
        final int code, final int status, final int marks) {
        final int record = accounts == 0 ? books.recordBooks.newRecord() : books.recordBooks.newPosting();
        final long[] words = records.words;
        final int at = records.at(record);
        words[at + RecordTable.ID_LO] = CommandFrame.idLo(buffer, offset);
        words[at + RecordTable.ID_HI] = CommandFrame.idHi(buffer, offset);
        words[at + RecordTable.ACCOUNTS] = accounts;
        words[at + RecordTable.AMOUNT] = amount;
        words[at + RecordTable.REFERENCE_LO] = CommandFrame.referenceLo(buffer, offset);
        words[at + RecordTable.REFERENCE_HI] = CommandFrame.referenceHi(buffer, offset);
        words[at + RecordTable.USER_DATA_128_LO] = CommandFrame.userData128Lo(buffer, offset);
        words[at + RecordTable.USER_DATA_128_HI] = CommandFrame.userData128Hi(buffer, offset);
        words[at + RecordTable.USER_DATA_64] = CommandFrame.userData64(buffer, offset);
        words[at + RecordTable.USER_DATA_32_TIMEOUT] = RecordTable.pair(
            CommandFrame.userData32(buffer, offset), CommandFrame.timeoutS(buffer, offset) | rule);
        words[at + RecordTable.TERMS] = RecordTable.terms(ledger, code, CommandFrame.flags(buffer, offset) & ~TransferFlags.DRY_RUN);
        words[at + RecordTable.KIND] = RecordTable.kindWord(
            books.bookDate(), CommandFrame.operation(buffer, offset), status, marks,
            CommandFrame.overcaptureBps(buffer, offset));
        words[at + RecordTable.TIMESTAMP] = CommandFrame.timestamp(buffer, offset);
        RecordKeys.sign(records, at, CommandFrame.sequence(buffer, offset), KeyFrames.author(buffer, offset));
        words[at + RecordTable.REFUNDED] = 0;
        words[at + RecordTable.LINKS] = 0;
        last = record;
        return record;
    }

    /** Like {@link #write}, for a command that takes missing fields from its hold. */
    public int writeOnHold(
        final UnsafeBuffer buffer, final int offset, final int holdAt, final long amount, final int marks) {
        final long[] words = records.words;
        final boolean hasData = !records.isHoldOfOrder(holdAt);
        final long holdsLo = hasData ? words[holdAt + RecordTable.USER_DATA_128_LO] : 0;
        final long holdsHi = hasData ? words[holdAt + RecordTable.USER_DATA_128_HI] : 0;
        final long holds64 = hasData ? words[holdAt + RecordTable.USER_DATA_64] : 0;
        final int holds32 = records.userData32(holdAt);
        final long namedLo = CommandFrame.userData128Lo(buffer, offset);
        final long namedHi = CommandFrame.userData128Hi(buffer, offset);
        final boolean inherits128 = (namedLo | namedHi) == 0;
        final long lo = inherits128 ? holdsLo : namedLo;
        final long hi = inherits128 ? holdsHi : namedHi;
        final long named64 = CommandFrame.userData64(buffer, offset);
        final long data64 = named64 == 0 ? holds64 : named64;
        final int named32 = CommandFrame.userData32(buffer, offset);
        final int data32 = named32 == 0 ? holds32 : named32;
        final int inherited = (lo == holdsLo && hi == holdsHi ? RecordTable.HAS_HOLDS_USER_DATA_128 : 0)
            | (data64 == holds64 ? RecordTable.HAS_HOLDS_USER_DATA_64 : 0)
            | (data32 == holds32 ? RecordTable.HAS_HOLDS_USER_DATA_32 : 0);

        final int record = write(buffer, offset, words[holdAt + RecordTable.ACCOUNTS], amount,
            records.ledger(holdAt), records.code(holdAt), 0, marks | inherited);
        final int at = records.at(record);
        words[at + RecordTable.USER_DATA_128_LO] = lo;
        words[at + RecordTable.USER_DATA_128_HI] = hi;
        words[at + RecordTable.USER_DATA_64] = data64;
        words[at + RecordTable.USER_DATA_32_TIMEOUT] = RecordTable.pair(data32, rule);
        return record;
    }

    /** Enters the record of the current command into the index, after everything else was done. */
    public void enter(final int record) {
        final int at = records.at(record);
        final long hash = lookahead.idHash(records.words[at + RecordTable.ID_LO], records.words[at + RecordTable.ID_HI]);
        if (records.words[at + RecordTable.ACCOUNTS] == 0) {
            books.recordFilled(record, hash);
        } else {
            books.recordFilled(record, hash, records.debitRow(at), records.creditRow(at));
        }
    }
}
