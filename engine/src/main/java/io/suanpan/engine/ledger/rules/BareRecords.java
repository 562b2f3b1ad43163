package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.wire.KeyFrames;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Records of ids that have no transfer but must not be accepted as new: declined ids, and ids that were reversed before
 * their payment arrived. A declined id keeps its command and the reason, so that people can find out why it failed.
 * Neither has accounts in {@link RecordTable#ACCOUNTS}: it is in no statement.
 */
public final class BareRecords {
    private static final int TRANSFER = Operation.TRANSFER.number();
    private static final long KIND_BITS = RecordTable.kindWord(0, 31, 0, 0, 0);

    private final Books books;
    private final Idempotency idempotency;
    private final RecordWriter writer;
    private final Evaluation evaluation;
    private final long[] copy = new long[RecordTable.ROW + RecordTable.BALANCES];

    public BareRecords(final Books books, final Idempotency idempotency, final RecordWriter writer, final Evaluation evaluation) {
        this.books = books;
        this.idempotency = idempotency;
        this.writer = writer;
        this.evaluation = evaluation;
    }

    /**
     * Uses up the id of the command that was evaluated last: it was new, and its decline is transient. So a retry
     * never becomes an approval. After a chain was undone the id may be known again: if the chain itself had pushed its record
     * out. The younger record then counts; of a hold that is live again, once it has ended.
     *
     * @param reason number of the result code
     * @param leg    leg of its payment that was declined; 0 = it has only one
     */
    public void recordDecline(final UnsafeBuffer buffer, final int offset, final int reason, final int leg) {
        final long idLo = CommandFrame.idLo(buffer, offset);
        final long idHi = CommandFrame.idHi(buffer, offset);
        final int former = books.recordBooks.find(idLo, idHi);
        if (former != IdIndex.NONE && !books.records.isLiveHold(books.records.at(former))) {
            books.recordBooks.releaseId(former);
        }
        final int record = write(buffer, offset, RecordTable.DECLINED);
        final int at = books.records.at(record);
        final long[] words = books.records.words;
        words[at + RecordTable.REASON] = RecordTable.pair(reason, leg);
        if (CommandFrame.ruleKey(buffer, offset) != 0) {
            words[at + RecordTable.USER_DATA_32_TIMEOUT] = RecordTable.pair(CommandFrame.userData32(buffer, offset), 0);
        }
        if (CommandFrame.operation(buffer, offset) == Operation.PAY.number()) {
            words[at + RecordTable.KIND] = (words[at + RecordTable.KIND] & ~KIND_BITS) | RecordTable.kindWord(0, TRANSFER, 0, 0, 0);
        }
        if (CommandFrame.isPayment(buffer, offset)) {
            words[at + RecordTable.ASKED_DEBIT] = CommandFrame.debitAccountId(buffer, offset);
            words[at + RecordTable.ASKED_CREDIT] = CommandFrame.creditAccountId(buffer, offset);
        }
        evaluation.store(books.records, record);
        enter(record);
    }

    /**
     * Uses up the id of a payment of which older rules have used up only a later leg, when its next attempt has come. The record is a copy
     * of that leg's, with the time, the sequence and the key of a command that is applied now.
     */
    void recordFollowedDecline(final long idLo, final long idHi, final int legRecord, final int leg, final UnsafeBuffer buffer,
        final int offset) {
        final RecordTable records = books.records;
        idempotency.claim(Mixing.mix(idLo, idHi), idLo, idHi, CommandFrame.timestamp(buffer, offset));
        System.arraycopy(records.words, records.at(legRecord), copy, 0, RecordTable.ROW);
        System.arraycopy(records.balances, records.balancesAt(legRecord), copy, RecordTable.ROW, RecordTable.BALANCES);
        copy[RecordTable.ID_LO] = idLo;
        copy[RecordTable.ID_HI] = idHi;
        copy[RecordTable.TERMS] &= ~RecordTable.terms(0, 0, TransferFlags.HAS_REFERENCE);
        copy[RecordTable.KIND] = RecordTable.kindWord(books.bookDate(), records.kind(records.at(legRecord)), 0, RecordTable.DECLINED,
            records.overcaptureBps(records.at(legRecord)));
        copy[RecordTable.TIMESTAMP] = CommandFrame.timestamp(buffer, offset);
        copy[RecordTable.REASON] = RecordTable.pair((int) copy[RecordTable.REASON], leg) | RecordRows.FOLLOWED;
        copy[RecordTable.LINKS] = 0;
        final int record = books.recordBooks.newRecord();
        System.arraycopy(copy, 0, records.words, records.at(record), RecordTable.ROW);
        System.arraycopy(copy, RecordTable.ROW, records.balances, records.balancesAt(record), RecordTable.BALANCES);
        RecordKeys.sign(records, records.at(record), CommandFrame.sequence(buffer, offset), KeyFrames.author(buffer, offset));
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
