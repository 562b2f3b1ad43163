package io.suanpan.text;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.FieldType;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.PaymentResult;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.keys.Bound;
import io.suanpan.engine.sbe.AccountResultDecoder;
import io.suanpan.engine.sbe.ClosingResultDecoder;
import io.suanpan.engine.sbe.DeclineResultDecoder;
import io.suanpan.engine.sbe.NameResultDecoder;
import io.suanpan.engine.sbe.OrderNameResultDecoder;
import io.suanpan.engine.sbe.OrderResultDecoder;
import io.suanpan.engine.sbe.PageResultDecoder;
import io.suanpan.engine.sbe.PostingResultDecoder;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.wire.UnconfirmedFrames;
import java.util.function.IntUnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes the results of a batch in the text format. Stateless. */
public final class ResultFormatter {
    private ResultFormatter() {}

    /**
     * Writes the answer to a line of commands without the references of transfers.
     *
     * @param line    line from the parser, but not a clock line
     * @param results results of the line's commands
     * @param out     is appended to, without a line end
     */
    public static void write(final TextLine line, final ResultBatch results, final JsonBytes out) {
        write(line, results, RecordTexts.NONE, out);
    }

    /**
     * Writes the answer to a line of commands: an object, or an array of them.
     *
     * @param line       as the parser returned it; not a clock line
     * @param results    of the line's commands
     * @param texts      references and names that the records show
     * @param out        is appended to, without a line end
     */
    public static void write(
        final TextLine line, final ResultBatch results, final RecordTexts texts, final JsonBytes out) {
        if (line.kind() == TextLine.Kind.OBJECT) {
            writeNext(line, results, texts, 0, out);
            return;
        }
        out.startArray();
        int next = 0;
        while (next < results.count()) {
            next = writeNext(line, results, texts, next, out);
        }
        out.endArray();
    }

    /**
     * Writes the answer to a clock line.
     *
     * @param out  is appended to, without a line end
     */
    public static void writeClock(final long atNs, final JsonBytes out) {
        out.startObject().name("op").text(CommandMembers.CLOCK).name("at_ns").plain(atNs).endObject();
    }

    /** Writes the answer to the command or payment at an index. Returns the index after it. */
    private static int writeNext(
        final TextLine line, final ResultBatch results, final RecordTexts texts, final int index, final JsonBytes out) {
        final Integer legs = line.payments().get(index);
        if (legs == null) {
            writeResult(line, results, texts, index, out);
            return index + 1;
        }
        writePayment(line, results, index, legs, out);
        return index + legs;
    }

    private static void writePayment(
        final TextLine line, final ResultBatch results, final int first, final int legs, final JsonBytes out) {
        final IntUnaryOperator codes = leg -> results.resultCode(first + leg);
        final ResultCode code = PaymentResult.code(legs, codes);
        final int brokenLeg = PaymentResult.brokenLeg(legs, codes);
        final PostingResultDecoder firstLeg = results.posting(first);
        out.startObject().name("op").text(CommandMembers.ENTRY);
        writeKey(line, results, first, out);
        out.name("result").text(code.text())
            .name("sequence").plain(firstLeg.sequence())
            .name("timestamp").plain(firstLeg.timestamp());
        if (brokenLeg > 0) {
            final int ofLedger = ResultFrame.leg(results.frames().buffer(), results.frames().offset(first + brokenLeg - 1));
            out.name("leg").plain(ofLedger == 0 ? brokenLeg : ofLedger);
            writeReason(results.posting(first + brokenLeg - 1).reason(), out);
            writeFigures(results, first + brokenLeg - 1, out);
            writeBound(results, first + brokenLeg - 1, out);
        }
        if (code == ResultCode.EXISTS) {
            out.name("replayed").bool(true);
        }
        writeMark(results, first, ResultFrame.DRY_RUN, Field.DRY_RUN.text(), out);
        out.name("legs").startArray();
        for (int leg = 0; leg < legs; leg++) {
            writeResult(line, results, RecordTexts.NONE, first + leg, out);
        }
        out.endArray().endObject();
    }

    private static void writeResult(
        final TextLine line, final ResultBatch results, final RecordTexts texts, final int index, final JsonBytes out) {
        final UnsafeBuffer buffer = results.frames().buffer();
        final int offset = results.frames().offset(index);
        final Operation operation = Operation.ofNumber(ResultFrame.operation(buffer, offset));
        out.startObject().name("op").text(operation.text());
        writeKey(line, results, index, out);
        switch (results.templateId(index)) {
            case AccountResultDecoder.TEMPLATE_ID -> writeAccount(results.account(index), texts, out);
            case TransferResultDecoder.TEMPLATE_ID -> writeTransfer(results.transfer(index), texts, out);
            case NameResultDecoder.TEMPLATE_ID -> NameMembers.write(results.names(index), out);
            case ClosingResultDecoder.TEMPLATE_ID -> writeClosing(results.closing(index), out);
            case PageResultDecoder.TEMPLATE_ID -> writePage(operation, results, texts, index, out);
            case OrderResultDecoder.TEMPLATE_ID -> OrderWriter.writeResult(results.result(index), out);
            case OrderNameResultDecoder.TEMPLATE_ID -> OrderWriter.writeFound(results.result(index), out);
            default -> writePosting(results.posting(index), operation, out);
        }
        writeFigures(results, index, out);
        writeBound(results, index, out);
        final String advice = operation.layout() == Operation.Layout.ORDER ? ResultCode.ofNumber(results.resultCode(index)).advice() : null;
        if (advice != null) {
            out.name("detail").text(advice);
        }
        if (ResultFrame.leg(buffer, offset) != 0) {
            out.name("leg").plain(ResultFrame.leg(buffer, offset));
        }
        if (ResultFrame.legs(buffer, offset) != 0 && !results.isOrder(index)) {
            PageWriter.writeLegs(results.rows(index), texts, out);
        }
        writeMark(results, index, ResultFrame.LEGS_OMITTED, "legs_omitted", out);
        writeMark(results, index, ResultFrame.DRY_RUN, Field.DRY_RUN.text(), out);
        out.endObject();
    }

    private static void writeBound(final ResultBatch results, final int index, final JsonBytes out) {
        if (results.passedBound(index) != 0) {
            out.name("bound").text(Bound.ofNumber(results.passedBound(index)).text());
        }
    }

    private static void writeMark(final ResultBatch results, final int index, final int mark, final String name, final JsonBytes out) {
        if ((ResultFrame.marks(results.frames().buffer(), results.frames().offset(index)) & mark) != 0) {
            out.name(name).bool(true);
        }
    }

    private static void writePosting(final PostingResultDecoder result, final Operation operation, final JsonBytes out) {
        final int number = result.resultCode();
        out.name("result").text(ResultCode.ofNumber(number).text())
            .name("sequence").plain(result.sequence())
            .name("timestamp").plain(result.timestamp());
        writeReason(result.reason(), out);
        if (number == ResultCode.DAY_CUT_NEEDED.number()) {
            out.name("detail").text(DayCuts.NO_DATE);
        }
        final boolean done = number == ResultCode.OK.number() || number == ResultCode.EXISTS.number();
        if (done && operation.layout() == Operation.Layout.TRANSFER) {
            final Reversed reversed = Reversed.ofNumber(result.reversed());
            if (reversed != null) {
                out.name("reversed").text(reversed.text());
            }
            out.name("amount").unsigned(result.amount());
        } else if (done && operation == Operation.SET_RULE) {
            out.name(Field.VERSION.text()).plain(result.amount());
        } else if (done && operation == Operation.FIND_ORDER) {
            out.name(Field.ID.text()).id(result.idHi(), result.idLo());
        }
        if ((result.marks() & ResultFrame.BALANCES) != 0) {
            writeBalances(result, out);
        }
        if ((result.marks() & ResultFrame.REPLAYED) != 0) {
            out.name("replayed").bool(true);
        }
    }

    /** Writes why the amount of a command was declined, if it was. */
    private static void writeFigures(final ResultBatch results, final int index, final JsonBytes out) {
        if (!results.isDeclineByAmount(index)) {
            return;
        }
        final DeclineResultDecoder result = results.decline(index);
        if (result.amount() != CommandFrame.ALL) {
            out.name("amount").unsigned(result.amount());
        }
        if (result.resultCode() == ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT.number()) {
            out.name("first_amount").unsigned(result.available());
        } else {
            RecordFormatter.writeLimited(result.available(), result.ruleLimit(), out);
        }
    }

    /** Writes the subject of a command as it was sent: an id, an account, a date, a rule, an order, or nothing for all books. */
    private static void writeKey(final TextLine line, final ResultBatch results, final int index, final JsonBytes out) {
        final UnsafeBuffer buffer = results.frames().buffer();
        final int offset = results.frames().offset(index);
        final Operation operation = Operation.ofNumber(ResultFrame.operation(buffer, offset));
        if (operation.layout() == Operation.Layout.NAME && ResultFrame.idLo(buffer, offset) == 0) {
            return; // of a ledger or a code
        }
        final Field subject = Fields.of(operation).at(0);
        final String echo = line.echoes().get(index);
        if (operation.layout() == Operation.Layout.ORDER) {
            if (echo != null) {
                out.literal(echo);
            }
        } else if (echo != null) {
            out.name(subject.text()).literal(echo);
        } else if (subject.type() == FieldType.ACCOUNT) {
            out.name(subject.text()).unsigned(ResultFrame.idLo(buffer, offset));
        } else if (subject.type() != FieldType.DATE && subject.type() != FieldType.RULE) {
            out.name(Field.ID.text()).id(ResultFrame.idHi(buffer, offset), ResultFrame.idLo(buffer, offset));
        }
    }

    private static void writeBalances(final PostingResultDecoder result, final JsonBytes out) {
        out.name("debit_account").startObject()
            .name("id").unsigned(result.debitAccountId())
            .name("version").unsigned(result.debitVersion());
        RecordFormatter.writeBalances(result.debitDebitsPending(), result.debitDebitsPosted(),
            result.debitCreditsPending(), result.debitCreditsPosted(), out);
        if (result.debitUnconfirmed() != UnconfirmedFrames.NO_FLAG) {
            RecordFormatter.writeUnconfirmed(UnconfirmedFrames.ofDebit(result), out);
        }
        RecordFormatter.writeAvailable(result.debitAvailable(), out);
        out.endObject().name("credit_account").startObject()
            .name("id").unsigned(result.creditAccountId())
            .name("version").unsigned(result.creditVersion());
        RecordFormatter.writeBalances(result.creditDebitsPending(), result.creditDebitsPosted(),
            result.creditCreditsPending(), result.creditCreditsPosted(), out);
        if (result.creditUnconfirmed() != UnconfirmedFrames.NO_FLAG) {
            RecordFormatter.writeUnconfirmed(UnconfirmedFrames.ofCredit(result), out);
        }
        RecordFormatter.writeAvailable(result.creditAvailable(), out);
        out.endObject();
    }

    private static void writeAccount(final AccountResultDecoder account, final RecordTexts texts, final JsonBytes out) {
        writeOk(account.sequence(), out);
        RecordFormatter.writeAccount(account, texts, out);
    }

    private static void writeTransfer(final TransferResultDecoder transfer, final RecordTexts texts, final JsonBytes out) {
        final ResultCode code = ResultCode.ofNumber(transfer.resultCode());
        out.name("result").text(code.text())
            .name("sequence").plain(transfer.sequence());
        if (code == ResultCode.ALREADY_REVERSED) {
            out.name("reversed_by").id(transfer.referenceHi(), transfer.referenceLo())
                .name("timestamp").plain(transfer.recordTimestamp());
            texts.writeKey(ResultFrame.key(transfer), out);
            return;
        }
        writeReason(transfer.reason(), out);
        RecordFormatter.writeTransfer(transfer, texts, out);
    }

    private static void writeReason(final int reason, final JsonBytes out) {
        if (reason != 0) {
            out.name("reason").text(ResultCode.ofNumber(reason).text());
        }
    }

    private static void writeClosing(final ClosingResultDecoder closing, final JsonBytes out) {
        writeOk(closing.sequence(), out);
        out.name("timestamp").plain(closing.timestamp()).name("book_date");
        RecordFormatter.writeBookDate(closing.bookDate(), out);
        RecordFormatter.writeBalances(
            closing.debitsPending(), closing.debitsPosted(), closing.creditsPending(), closing.creditsPosted(), out);
    }

    private static void writePage(
        final Operation operation, final ResultBatch results, final RecordTexts texts, final int index, final JsonBytes out) {
        final PageResultDecoder page = results.page(index);
        writeOk(page.sequence(), out);
        out.name("timestamp").plain(page.timestamp());
        if (operation == Operation.LOOKUP_RULE) {
            FeeMembers.write(results.rows(index).fees(), out.name(Field.VERSION.text()).plain(page.rowLimit()));
            return;
        }
        StatementCursor.write(results, index, out);
        PageWriter.write(operation, page, results.rows(index), texts, out);
    }

    private static void writeOk(final long sequence, final JsonBytes out) {
        out.name("result").text(ResultCode.OK.text()).name("sequence").plain(sequence);
    }
}
