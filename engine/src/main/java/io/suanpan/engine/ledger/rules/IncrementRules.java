package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.RecordTable;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rules of {@code increment}, after the hold was found and its terms were checked. The additional amount is checked
 * like a new hold.
 */
public final class IncrementRules {
    private final Books books;
    private final RecordTable records;
    private final PostingChecks checks;
    private final VelocityRules velocityRules;
    private final RecordWriter recordWriter;
    private final Evaluation evaluation;

    public IncrementRules(
        final Books books, final PostingChecks checks, final VelocityRules velocityRules,
        final RecordWriter recordWriter, final Evaluation evaluation) {
        this.books = books;
        this.records = books.records;
        this.checks = checks;
        this.velocityRules = velocityRules;
        this.recordWriter = recordWriter;
        this.evaluation = evaluation;
    }

    public ResultCode apply(final UnsafeBuffer buffer, final int offset, final int at) {
        if (!records.isLiveHold(at)) {
            return records.ended(at);
        }
        final int debit = records.debitRow(at);
        final int credit = records.creditRow(at);
        final long amount = CommandFrame.amount(buffer, offset);
        ResultCode code = checks.checkClosed(debit, credit);
        if (code == ResultCode.OK) {
            code = checks.checkGrowth(debit, credit, amount);
        }
        if (code == ResultCode.OK) {
            final int slot = (int) records.words[at + RecordTable.HOLD_SLOT];
            final int record = recordWriter.writeOnHold(buffer, offset, at, amount, 0);
            books.post(debit, amount, 0, 0, 0);
            books.post(credit, 0, 0, amount, 0);
            velocityRules.count(debit, amount, 0);
            books.holdBooks.raise(slot, amount);
            recordWriter.enter(record);
            evaluation.posted(amount, debit, credit);
        }
        return code;
    }
}
