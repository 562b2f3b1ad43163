package io.suanpan.engine.ledger.rules;

import static io.suanpan.engine.command.CommandFrame.ALL;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.RecordTable;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rules of {@code refund}: gives back at most what a transfer or capture has posted. The order of the guard clauses is
 * the precedence of the results.
 */
public final class RefundRules {
    private final Books books;
    private final RecordTable records;
    private final Idempotency idempotency;
    private final PostingChecks checks;
    private final RecordWriter recordWriter;
    private final Evaluation evaluation;

    public RefundRules(
        final Books books, final Idempotency idempotency, final PostingChecks checks, final RecordWriter recordWriter,
        final Evaluation evaluation) {
        this.books = books;
        this.records = books.records;
        this.idempotency = idempotency;
        this.checks = checks;
        this.recordWriter = recordWriter;
        this.evaluation = evaluation;
    }

    /** Checks a command with a new id, and applies it if all checks pass. */
    public ResultCode apply(final UnsafeBuffer buffer, final int offset) {
        final ResultCode code = checkOriginalId(buffer, offset);
        if (code != ResultCode.OK) {
            return code;
        }
        final int original = idempotency.known(CommandFrame.referenceLo(buffer, offset),
            CommandFrame.referenceHi(buffer, offset), CommandFrame.timestamp(buffer, offset));
        if (original == IdIndex.NONE || records.isBare(records.at(original))) {
            return ResultCode.ORIGINAL_NOT_FOUND;
        }
        final int at = records.at(original);
        if (!records.isPosting(at)) {
            return ResultCode.ORIGINAL_NOT_REFUNDABLE;
        }
        final long left = refundable(at);
        final long named = CommandFrame.amount(buffer, offset);
        final long amount = named == ALL ? left : named;
        if (records.sharesFees(at) && (CommandFrame.flags(buffer, offset) & TransferFlags.PROPORTIONAL) != 0
            && (amount < left || !books.rules().has(RuleChange.CAPTURE_CAN_BE_UNDONE))) {
            return ResultCode.BELONGS_TO_ORDER;
        }
        if (named == ALL && left == 0 && records.isDisputed(at) && books.rules().has(RuleChange.REFUND_HEEDS_ORDER)) {
            return ResultCode.ORDER_DISPUTED;
        }
        if (amount > left) {
            return evaluation.declined(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, amount, left, records.words[at + RecordTable.AMOUNT]);
        }
        if (amount > 0 && records.isPostingWith(at, RecordTable.EXCESS_BIT)) { // only the order tells what its payer is still charged
            return ResultCode.ORDER_DISPUTED;
        }
        return giveBack(buffer, offset, original, amount, 0, amount == left ? RecordTable.TOOK_ALL : 0);
    }

    /** Checks the id of an original by itself, for refunds and reverses. */
    public static ResultCode checkOriginalId(final UnsafeBuffer buffer, final int offset) {
        final long originalLo = CommandFrame.referenceLo(buffer, offset);
        final long originalHi = CommandFrame.referenceHi(buffer, offset);
        if ((originalLo | originalHi) == 0) {
            return ResultCode.ORIGINAL_ID_MUST_NOT_BE_ZERO;
        }
        if ((originalLo & originalHi) == -1L) {
            return ResultCode.ORIGINAL_ID_MUST_NOT_BE_MAX;
        }
        return originalLo == CommandFrame.idLo(buffer, offset) && originalHi == CommandFrame.idHi(buffer, offset)
            ? ResultCode.ORIGINAL_ID_MUST_BE_DIFFERENT : ResultCode.OK;
    }

    /** Amount of a posting that can still be refunded. */
    public long refundable(final int at) {
        return Math.max(0, records.words[at + RecordTable.AMOUNT] - records.words[at + RecordTable.REFUNDED]);
    }

    /** Refunds an amount of a posting, at most the rest, if its accounts allow it. */
    public ResultCode giveBack(
        final UnsafeBuffer buffer, final int offset, final int original, final long amount, final int reversed,
        final int marks) {
        final int at = records.at(original);
        final int debit = records.creditRow(at);
        final int credit = records.debitRow(at);
        final ResultCode code = checks.checkReturn(debit, credit, amount);
        if (code == ResultCode.OK) {
            books.recordBooks.refund(original, amount);
            books.transfer(debit, credit, amount);
            final int record = recordWriter.write(buffer, offset,
                RecordTable.pair(records.creditOrdinal(at), records.debitOrdinal(at)), amount, records.ledger(at),
                records.code(at), reversed, marks);
            recordWriter.enter(record);
            evaluation.posted(amount, debit, credit);
        }
        return code;
    }
}
