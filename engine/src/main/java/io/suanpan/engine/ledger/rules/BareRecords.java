package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.RecordTable;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Records of ids that have no transfer but must not be accepted as new: burnt ids, and ids that were reversed before
 * their payment arrived. A burnt id keeps its command and the reason, so that people can find out why it failed.
 * Neither has accounts in {@link RecordTable#ACCOUNTS}: it is in no statement.
 */
public final class BareRecords {
    private static final int HOLD = Operation.HOLD.number();

    private final Books books;
    private final Idempotency idempotency;
    private final RecordWriter writer;
    private final Ruling ruling;

    public BareRecords(final Books books, final Idempotency idempotency, final RecordWriter writer, final Ruling ruling) {
        this.books = books;
        this.idempotency = idempotency;
        this.writer = writer;
        this.ruling = ruling;
    }

    /**
     * Burns the id of the command that was judged last: as new, and declined for a reason that could have passed. So a retry
     * never becomes an approval. After a chain was undone the id may be known again: if the chain itself had pushed its record
     * out. The younger record then counts; of a hold that is live again, once it has ended.
     */
    public void burn(final UnsafeBuffer buffer, final int offset, final ResultCode reason) {
        final long idLo = CommandFrame.idLo(buffer, offset);
        final long idHi = CommandFrame.idHi(buffer, offset);
        final int former = books.recordBooks.find(idLo, idHi);
        if (former != IdIndex.NONE && !books.records.isLiveHold(books.records.at(former))) {
            books.recordBooks.releaseId(former);
        }
        final int record = write(buffer, offset, RecordTable.BURNT);
        final int at = books.records.at(record);
        final long[] words = books.records.words;
        words[at + RecordTable.REASON] = reason.number();
        if (CommandFrame.operation(buffer, offset) <= HOLD) {
            words[at + RecordTable.ASKED_DEBIT] = CommandFrame.debitAccountId(buffer, offset);
            words[at + RecordTable.ASKED_CREDIT] = CommandFrame.creditAccountId(buffer, offset);
        }
        ruling.store(books.records, record);
        enter(record);
    }

    /** Remembers that the original of a reverse, which is not known or has a tombstone already, is reversed. */
    public void entomb(final UnsafeBuffer buffer, final int offset) {
        final long idLo = CommandFrame.referenceLo(buffer, offset);
        final long idHi = CommandFrame.referenceHi(buffer, offset);
        final int former = idempotency.claim(Mixing.mix(idLo, idHi), idLo, idHi, CommandFrame.timestamp(buffer, offset));
        if (former != IdIndex.NONE) {
            books.recordBooks.releaseId(former);
        }
        final int record = write(buffer, offset, RecordTable.TOMBSTONE);
        final int at = books.records.at(record);
        final long[] words = books.records.words;
        words[at + RecordTable.ID_LO] = idLo;
        words[at + RecordTable.ID_HI] = idHi;
        words[at + RecordTable.REFERENCE_LO] = CommandFrame.idLo(buffer, offset);
        words[at + RecordTable.REFERENCE_HI] = CommandFrame.idHi(buffer, offset);
        enter(record);
    }

    private void enter(final int record) {
        if (!books.rules().has(RuleChange.BARE_RECORDS_HAVE_MEMBERS)) {
            books.formatOne.strip(record);
        }
        books.recordFilled(record, books.records.hash(books.records.at(record)));
    }

    private int write(final UnsafeBuffer buffer, final int offset, final int mark) {
        return writer.write(buffer, offset, 0, CommandFrame.amount(buffer, offset), CommandFrame.ledger(buffer, offset),
            CommandFrame.code(buffer, offset), 0, mark);
    }
}
