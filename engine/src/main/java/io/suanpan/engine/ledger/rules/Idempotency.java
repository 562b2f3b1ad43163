package io.suanpan.engine.ledger.rules;

import static io.suanpan.engine.command.CommandFrame.ALL;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.recall.NumberUse;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Results for ids that the ledger knows: {@code exists} if the content is the same; the first field that differs if it
 * is not; {@code id_already_failed} if the command was declined for a temporary reason.
 */
public final class Idempotency {
    private static final int BALANCING = TransferFlags.BALANCING_DEBIT | TransferFlags.BALANCING_CREDIT;
    private static final int NOT_COMPARED = TransferFlags.MORE_LEGS | TransferFlags.DRY_RUN;
    private static final int TRANSFER = Operation.TRANSFER.number();
    private static final int PAY = Operation.PAY.number();
    private static final int HOLD = Operation.HOLD.number();
    private static final int CAPTURE = Operation.CAPTURE.number();
    private static final int REVERSE = Operation.REVERSE.number();

    private final Books books;
    private final Evaluation evaluation;

    public Idempotency(final Books books, final Evaluation evaluation) {
        this.books = books;
        this.evaluation = evaluation;
    }

    /** The record of an id at a time, or {@link IdIndex#NONE}. Changes nothing, because a chain looks ahead. */
    public int known(final long idLo, final long idHi, final long now) {
        final int record = books.recordBooks.find(idLo, idHi);
        return record != IdIndex.NONE && books.retention.isKnown(books.records.at(record), now) ? record : IdIndex.NONE;
    }

    /**
     * Like {@link #known}, but for a command that is being applied: an expired record loses its id, so that an id never
     * has more than one record.
     */
    public int claim(final long hash, final long idLo, final long idHi, final long now) {
        int record = books.ids.mayHave(hash) ? books.ids.find(hash, idLo, idHi) : IdIndex.NONE;
        while (record != IdIndex.NONE && !books.retention.isKnown(books.records.at(record), now)) {
            books.recordBooks.releaseId(record);
            record = books.ids.find(hash, idLo, idHi);
        }
        return record;
    }

    /** Record that a command with a known id repeats. A reversal can keep the id of a {@code refund} for its {@code refund_order}. */
    public int repeated(final UnsafeBuffer buffer, final int offset, final int record) {
        if (books.records.kind(books.records.at(record)) != REVERSE || books.records.isBare(books.records.at(record))
            || (CommandFrame.flags(buffer, offset) & TransferFlags.HAS_REFERENCE) == 0
            || NumberUse.of(buffer, offset) != NumberUse.REFUND) {
            return record;
        }
        final int made = known(NumberUse.refundLo(buffer, offset), NumberUse.refundHi(buffer, offset),
            CommandFrame.timestamp(buffer, offset));
        return made != IdIndex.NONE && isRefundOfOrder(books.records.at(made)) ? made : record;
    }

    /** Returns true if a call on an order has made a record, so that no command with an id may repeat, follow or change it. */
    public boolean belongsToOrder(final int record) {
        return record != IdIndex.NONE && OrderMarks.step(books.records, books.records.at(record)) != 0
            && books.rules().has(RuleChange.ORDERS_STAND_APART);
    }

    /** Compares a transfer-like command with the record of its id. */
    public ResultCode compare(final UnsafeBuffer buffer, final int offset, final int record) {
        final RecordTable records = books.records;
        final int at = records.at(record);
        if (belongsToOrder(record)) {
            return ResultCode.BELONGS_TO_ORDER;
        }
        if (records.isDeclined(at)) {
            evaluation.load(records, record);
            return ResultCode.ID_ALREADY_FAILED;
        }
        if (records.isBare(at)) {
            return ResultCode.ALREADY_REVERSED;
        }
        final int operation = CommandFrame.operation(buffer, offset);
        final int rule = RecordRows.rule(records.words, at);
        final boolean isCaptured = Operations.isPayment(operation) && isCapturedPayment(at);
        final int kind = isCaptured ? TRANSFER : records.kind(at);
        final int first = rule != FeeRules.NONE && kind == TRANSFER ? PAY : kind;
        final int flags = isCaptured ? flagsAsPayment(records.flags(at), rule) : records.flags(at);
        if (first != operation || (((flags ^ CommandFrame.flags(buffer, offset)) & ~NOT_COMPARED) != 0 && !isRefundOfOrder(at))) {
            return ResultCode.EXISTS_WITH_DIFFERENT_FLAGS;
        }
        if (CommandFrame.ruleKey(buffer, offset) != (rule == FeeRules.NONE ? 0 : books.feeRules.key(rule))) {
            return ResultCode.EXISTS_WITH_DIFFERENT_RULE;
        }
        if ((operation == TRANSFER || operation == HOLD) && records.timeoutS(at) != CommandFrame.timeoutS(buffer, offset)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_TIMEOUT;
        }
        return Operations.isPayment(operation) ? compareFresh(buffer, offset, at)
            : Operations.isOnHold(operation) ? compareOnHold(buffer, offset, at)
            : compareOnOriginal(buffer, offset, at);
    }

    /** The note of such a refund has its flags, and whether it has asked for all. */
    private boolean isRefundOfOrder(final int at) {
        return OrderMarks.step(books.records, at) == OrderEvent.Kind.REFUND.number() && books.records.kind(at) == Operation.REFUND.number()
            && books.rules().has(RuleChange.CALL_ENDS_CHAIN);
    }

    /** Returns true if a record is a capture that has taken the id of a payment, or of one of its legs. */
    private boolean isCapturedPayment(final int at) {
        final RecordTable records = books.records;
        return records.kind(at) == CAPTURE && records.role(at) == Roles.NONE && (records.flags(at) & TransferFlags.HAS_REFERENCE) != 0
            && ReferenceIds.mayBeDerived(records.words[at + RecordTable.ID_HI], records.words[at + RecordTable.ID_LO])
            && books.rules().has(RuleChange.PAYMENT_REPEATS_CAPTURE);
    }

    /** The legs of a whole capture stand for those of an {@code entry}, which are linked. */
    private static int flagsAsPayment(final int flags, final int rule) {
        return (flags & ~TransferFlags.WHOLE)
            | (rule == FeeRules.NONE && (flags & TransferFlags.MORE_LEGS) != 0 ? TransferFlags.LINKED : 0);
    }

    private ResultCode compareFresh(final UnsafeBuffer buffer, final int offset, final int at) {
        final RecordTable records = books.records;
        final long[] words = records.words;
        if (debitId(at) != CommandFrame.debitAccountId(buffer, offset)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_DEBIT_ACCOUNT_ID;
        }
        if (creditId(at) != CommandFrame.creditAccountId(buffer, offset)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_CREDIT_ACCOUNT_ID;
        }
        final long first = words[at + RecordTable.AMOUNT];
        final long amount = CommandFrame.amount(buffer, offset);
        if ((records.flags(at) & BALANCING) != 0 ? amount < first : amount != first) {
            return differentAmount(buffer, offset, at);
        }
        final ResultCode userData = records.kind(at) == CAPTURE ? compareInheritedUserData(buffer, offset, at)
            : compareUserData(buffer, offset, at);
        if (userData != ResultCode.EXISTS) {
            return userData;
        }
        if (records.ledger(at) != CommandFrame.ledger(buffer, offset)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_LEDGER;
        }
        if (records.code(at) != CommandFrame.code(buffer, offset)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_CODE;
        }
        return records.overcaptureBps(at) != CommandFrame.overcaptureBps(buffer, offset)
            ? ResultCode.EXISTS_WITH_DIFFERENT_OVERCAPTURE_BPS : ResultCode.EXISTS;
    }

    private ResultCode compareUserData(final UnsafeBuffer buffer, final int offset, final int at) {
        final long[] words = books.records.words;
        if (words[at + RecordTable.USER_DATA_128_LO] != CommandFrame.userData128Lo(buffer, offset)
            || words[at + RecordTable.USER_DATA_128_HI] != CommandFrame.userData128Hi(buffer, offset)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_USER_DATA_128;
        }
        if (words[at + RecordTable.USER_DATA_64] != CommandFrame.userData64(buffer, offset)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_USER_DATA_64;
        }
        return books.records.userData32(at) != CommandFrame.userData32(buffer, offset)
            ? ResultCode.EXISTS_WITH_DIFFERENT_USER_DATA_32 : ResultCode.EXISTS;
    }

    private long debitId(final int at) {
        return books.accounts.rows[AccountTable.rowOf(books.records.debitOrdinal(at))];
    }

    private long creditId(final int at) {
        return books.accounts.rows[AccountTable.rowOf(books.records.creditOrdinal(at))];
    }

    /** Compares with the hold, because a capture, release or increment takes missing fields from its hold. */
    private ResultCode compareOnHold(final UnsafeBuffer buffer, final int offset, final int at) {
        final RecordTable records = books.records;
        final long[] words = records.words;
        if (words[at + RecordTable.REFERENCE_LO] != CommandFrame.referenceLo(buffer, offset)
            || words[at + RecordTable.REFERENCE_HI] != CommandFrame.referenceHi(buffer, offset)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_HOLD_ID;
        }
        if (isNamedAndDiffers(CommandFrame.debitAccountId(buffer, offset), debitId(at))) {
            return ResultCode.EXISTS_WITH_DIFFERENT_DEBIT_ACCOUNT_ID;
        }
        if (isNamedAndDiffers(CommandFrame.creditAccountId(buffer, offset), creditId(at))) {
            return ResultCode.EXISTS_WITH_DIFFERENT_CREDIT_ACCOUNT_ID;
        }
        if (!isAmount(at, CommandFrame.amount(buffer, offset))) {
            return differentAmount(buffer, offset, at);
        }
        final ResultCode userData = compareInheritedUserData(buffer, offset, at);
        if (userData != ResultCode.EXISTS) {
            return userData;
        }
        if (isNamedAndDiffers(CommandFrame.ledger(buffer, offset), records.ledger(at))) {
            return ResultCode.EXISTS_WITH_DIFFERENT_LEDGER;
        }
        return isNamedAndDiffers(CommandFrame.code(buffer, offset), records.code(at))
            ? ResultCode.EXISTS_WITH_DIFFERENT_CODE : ResultCode.EXISTS;
    }

    private ResultCode compareInheritedUserData(final UnsafeBuffer buffer, final int offset, final int at) {
        final RecordTable records = books.records;
        final long[] words = records.words;
        final int marks = records.marks(at);
        final long lo = CommandFrame.userData128Lo(buffer, offset);
        final long hi = CommandFrame.userData128Hi(buffer, offset);
        if ((lo | hi) == 0
            ? (marks & RecordTable.HAS_HOLDS_USER_DATA_128) == 0
            : words[at + RecordTable.USER_DATA_128_LO] != lo || words[at + RecordTable.USER_DATA_128_HI] != hi) {
            return ResultCode.EXISTS_WITH_DIFFERENT_USER_DATA_128;
        }
        final long userData64 = CommandFrame.userData64(buffer, offset);
        if (userData64 == 0
            ? (marks & RecordTable.HAS_HOLDS_USER_DATA_64) == 0
            : words[at + RecordTable.USER_DATA_64] != userData64) {
            return ResultCode.EXISTS_WITH_DIFFERENT_USER_DATA_64;
        }
        final int userData32 = CommandFrame.userData32(buffer, offset);
        if (userData32 == 0
            ? (marks & RecordTable.HAS_HOLDS_USER_DATA_32) == 0
            : records.userData32(at) != userData32) {
            return ResultCode.EXISTS_WITH_DIFFERENT_USER_DATA_32;
        }
        return ResultCode.EXISTS;
    }

    /** A refund or reverse has accounts, ledger and code from its original, and a reverse the amount too. */
    private ResultCode compareOnOriginal(final UnsafeBuffer buffer, final int offset, final int at) {
        final RecordTable records = books.records;
        final long[] words = records.words;
        if (words[at + RecordTable.REFERENCE_LO] != CommandFrame.referenceLo(buffer, offset)
            || words[at + RecordTable.REFERENCE_HI] != CommandFrame.referenceHi(buffer, offset)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_ORIGINAL_ID;
        }
        if (records.kind(at) != REVERSE && !isAmount(at, CommandFrame.amount(buffer, offset))) {
            return differentAmount(buffer, offset, at);
        }
        return compareUserData(buffer, offset, at);
    }

    /** Returns true if a named amount is the first one; all that there is now means all that there was then. */
    private boolean isAmount(final int at, final long named) {
        return named == ALL
            ? (books.records.marks(at) & RecordTable.TOOK_ALL) != 0 || isRefundOfOrder(at)
            : named == books.records.words[at + RecordTable.AMOUNT];
    }

    /** Notes both amounts, the first one as what would be accepted. */
    private ResultCode differentAmount(final UnsafeBuffer buffer, final int offset, final int at) {
        return evaluation.declined(ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT, CommandFrame.amount(buffer, offset),
            books.records.words[at + RecordTable.AMOUNT], 0);
    }

    private static boolean isNamedAndDiffers(final long named, final long first) {
        return named != 0 && named != first;
    }
}
