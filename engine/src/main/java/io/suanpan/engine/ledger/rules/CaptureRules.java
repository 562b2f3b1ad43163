package io.suanpan.engine.ledger.rules;

import static io.suanpan.engine.command.CommandFrame.ALL;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.HoldTable;
import io.suanpan.engine.ledger.books.RecordTable;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rules of {@code capture}, after the hold was found and its terms were checked. The guards checked the held amount
 * when the hold was placed, so they do not check it again. An amount above the hold, where the hold allows it, is
 * checked like a new hold.
 */
public final class CaptureRules {
    private static final int BASIS = 10_000;

    private final Books books;
    private final RecordTable records;
    private final HoldTable holds;
    private final PostingChecks checks;
    private final VelocityRules velocityRules;
    private final RecordWriter recordWriter;
    private final Evaluation evaluation;

    public CaptureRules(
        final Books books, final PostingChecks checks, final VelocityRules velocityRules,
        final RecordWriter recordWriter, final Evaluation evaluation) {
        this.books = books;
        this.records = books.records;
        this.holds = books.holds;
        this.checks = checks;
        this.velocityRules = velocityRules;
        this.recordWriter = recordWriter;
        this.evaluation = evaluation;
    }

    public ResultCode apply(final UnsafeBuffer buffer, final int offset, final int at) {
        final long named = CommandFrame.amount(buffer, offset);
        if (!records.isLiveHold(at)) {
            final long ceiling = ceiling(records.held(at), records.overcaptureBps(at));
            return named > ceiling
                ? evaluation.declined(ResultCode.EXCEEDS_HOLD_AMOUNT, named, ceiling, ceiling) : records.ended(at);
        }
        final int slot = (int) records.words[at + RecordTable.HOLD_SLOT];
        final long held = holds.remaining(slot);
        final long amount = named == ALL ? held : named;
        final long excess = Math.max(0, amount - held);
        if (excess != 0) {
            final long ceiling = ceiling(holds.total(slot), records.overcaptureBps(at));
            final long left = ceiling - holds.captured(slot);
            if (amount > left) {
                return evaluation.declined(ResultCode.EXCEEDS_HOLD_AMOUNT, amount, left, ceiling);
            }
        }
        final int debit = records.debitRow(at);
        final int credit = records.creditRow(at);
        ResultCode code = checks.checkClosed(debit, credit);
        if (code == ResultCode.OK && excess != 0) {
            code = checks.checkGrowth(debit, credit, excess);
            evaluation.addHeld(held);
        }
        if (code == ResultCode.OK) {
            capture(buffer, offset, at, slot, debit, credit, amount, excess);
            evaluation.posted(amount, debit, credit);
        }
        return code;
    }

    private void capture(
        final UnsafeBuffer buffer, final int offset, final int at, final int slot, final int debit, final int credit,
        final long amount, final long excess) {
        final boolean isFinal = (CommandFrame.flags(buffer, offset) & TransferFlags.NOT_FINAL) == 0;
        final long held = holds.remaining(slot);
        final long freed = isFinal ? held : amount - excess;
        final int bookDate = records.bookDate(at);
        final int record = recordWriter.writeOnHold(buffer, offset, at, amount, amount == held ? RecordTable.TOOK_ALL : 0);
        // From here on the hold's record may stand elsewhere.
        books.post(debit, -freed, amount, 0, 0);
        books.post(credit, 0, 0, -freed, amount);
        if (excess != 0) {
            velocityRules.count(debit, excess, 0);
        }
        if (!isFinal) {
            books.holdBooks.capture(slot, amount, excess);
        } else {
            if (amount < held) {
                velocityRules.giveBack(debit, slot, bookDate, held - amount, 0);
            }
            books.holdBooks.end(slot, HoldStatus.CAPTURED, books.rules());
        }
        recordWriter.enter(record);
    }

    /** Most that all captures of a hold can take together, at most 2^63-1. */
    public static long ceiling(final long total, final int overcaptureBps) {
        if (overcaptureBps == 0) {
            return total;
        }
        final long room = Long.MAX_VALUE - total;
        final long shareOfRest = total % BASIS * overcaptureBps / BASIS;
        return total / BASIS > (room - shareOfRest) / overcaptureBps
            ? Long.MAX_VALUE : total + total / BASIS * overcaptureBps + shareOfRest;
    }
}
