package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.RecordTable;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rules of {@code reverse}: releases a live hold, refunds a posting completely, or blocks an unknown id. The order of
 * the guard clauses is the precedence of the results.
 */
public final class ReverseRules {
    private static final int HOLD = Operation.HOLD.number();

    private final Books books;
    private final RecordTable records;
    private final Idempotency idempotency;
    private final RefundRules refundRules;
    private final Releases releases;
    private final BareRecords bareRecords;
    private final RecordWriter recordWriter;
    private final Evaluation evaluation;

    public ReverseRules(
        final Books books, final Idempotency idempotency, final RefundRules refundRules, final Releases releases,
        final BareRecords bareRecords, final RecordWriter recordWriter, final Evaluation evaluation) {
        this.books = books;
        this.records = books.records;
        this.idempotency = idempotency;
        this.refundRules = refundRules;
        this.releases = releases;
        this.bareRecords = bareRecords;
        this.recordWriter = recordWriter;
        this.evaluation = evaluation;
    }

    /** Checks a command with a new id, and applies it if all checks pass. */
    public ResultCode apply(final UnsafeBuffer buffer, final int offset) {
        final ResultCode code = RefundRules.checkOriginalId(buffer, offset);
        if (code != ResultCode.OK) {
            return code;
        }
        final int original = idempotency.known(CommandFrame.referenceLo(buffer, offset),
            CommandFrame.referenceHi(buffer, offset), CommandFrame.timestamp(buffer, offset));
        if (original == IdIndex.NONE) {
            return entomb(buffer, offset, false);
        }
        final int at = records.at(original);
        if (records.kind(at) == RecordTable.NOTE || (records.isHoldOfOrder(at) && !records.isDeclined(at))
            || (records.sharesFees(at) && !books.rules().has(RuleChange.CAPTURE_CAN_BE_UNDONE))) {
            return ResultCode.BELONGS_TO_ORDER;
        }
        if (records.isDisputed(at)) {
            return ResultCode.ORDER_DISPUTED;
        }
        if (records.isBare(at)) {
            return entomb(buffer, offset, records.isDeclined(at));
        }
        if (records.kind(at) == HOLD) {
            return records.isLiveHold(at) ? release(buffer, offset, at) : records.ended(at);
        }
        return records.isPosting(at) ? refund(buffer, offset, original) : ResultCode.ORIGINAL_NOT_REFUNDABLE;
    }

    /** Reverses one leg of a payment. A hold that was released or has expired has nothing to give back, and stops no other leg. */
    ResultCode applyLeg(final UnsafeBuffer buffer, final int offset) {
        final int original = idempotency.known(CommandFrame.referenceLo(buffer, offset),
            CommandFrame.referenceHi(buffer, offset), CommandFrame.timestamp(buffer, offset));
        if (original == IdIndex.NONE) {
            return ResultCode.ORIGINAL_NOT_FOUND; // the reversals of later legs have pushed it out of a ledger without a history
        }
        final ResultCode code = apply(buffer, offset);
        if (code != ResultCode.HOLD_ALREADY_RELEASED && code != ResultCode.HOLD_EXPIRED) {
            return code;
        }
        final int at = records.at(original);
        final int debit = records.debitRow(at);
        final int credit = records.creditRow(at);
        final int record = recordWriter.write(buffer, offset, records.words[at + RecordTable.ACCOUNTS], 0,
            records.ledger(at), records.code(at), Reversed.HOLD.number(), 0);
        books.post(debit, 0, 0, 0, 0);
        books.post(credit, 0, 0, 0, 0);
        recordWriter.enter(record);
        evaluation.posted(0, debit, credit);
        evaluation.reversed(Reversed.HOLD);
        return ResultCode.OK;
    }

    /** Blocks an unknown id. A declined id needs no record, because it is declined forever. */
    private ResultCode entomb(final UnsafeBuffer buffer, final int offset, final boolean isDeclined) {
        if (books.retention.isExpired(
            CommandFrame.referenceHi(buffer, offset), CommandFrame.timestamp(buffer, offset))) {
            return ResultCode.ORIGINAL_NOT_FOUND;
        }
        final int record = recordWriter.write(buffer, offset, 0, 0, 0, 0, Reversed.TOMBSTONE.number(), 0);
        recordWriter.enter(record);
        if (!isDeclined) {
            bareRecords.entomb(buffer, offset);
        }
        evaluation.reversed(Reversed.TOMBSTONE);
        return ResultCode.OK;
    }

    private ResultCode release(final UnsafeBuffer buffer, final int offset, final int at) {
        final int slot = (int) records.words[at + RecordTable.HOLD_SLOT];
        final long held = books.holds.remaining(slot);
        final int debit = records.debitRow(at);
        final int credit = records.creditRow(at);
        final int record = recordWriter.write(buffer, offset, records.words[at + RecordTable.ACCOUNTS], held,
            records.ledger(at), records.code(at), Reversed.HOLD.number(), 0);
        releases.end(slot, HoldStatus.RELEASED);
        recordWriter.enter(record);
        evaluation.posted(held, debit, credit);
        evaluation.reversed(Reversed.HOLD);
        return ResultCode.OK;
    }

    private ResultCode refund(final UnsafeBuffer buffer, final int offset, final int original) {
        final ResultCode code = refundRules.giveBack(buffer, offset, original,
            refundRules.refundable(records.at(original)), Reversed.POSTING.number(), 0);
        if (code == ResultCode.OK) {
            evaluation.reversed(Reversed.POSTING);
        }
        return code;
    }
}
