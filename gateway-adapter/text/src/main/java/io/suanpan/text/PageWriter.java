package io.suanpan.text;

import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Names.Subject;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RowPage;
import io.suanpan.engine.ledger.books.PostingRole;
import io.suanpan.engine.sbe.BalanceRowDecoder;
import io.suanpan.engine.sbe.PageResultDecoder;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.sbe.TrialBalanceRowDecoder;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.UnconfirmedFrames;

/** Writes the rows of statements and trial balances, with the data of the page. Stateless. */
final class PageWriter {
    private PageWriter() {}

    static void write(final Operation operation, final PageResultDecoder page, final RowPage rows, final RecordTexts texts,
        final JsonBytes out) {
        if (operation == Operation.TRIAL_BALANCE) {
            out.name("book_date");
            RecordFormatter.writeBookDate(page.bookDate(), out);
        }
        if (page.truncatedAt() != 0) {
            out.name("truncated_at").plain(page.truncatedAt());
        }
        out.name(Fields.of(operation).rows()).startArray();
        for (int i = 0; i < rows.count(); i++) {
            out.startObject();
            switch (operation) {
                case ACCOUNT_TRANSFERS -> writeTransfer(rows.transfer(i), rows.balance(i), texts, out);
                case ACCOUNT_BALANCES -> writeBalance(rows.transfer(i), rows.balance(i), out);
                default -> writeSums(rows.trialBalance(i), texts, out);
            }
            out.endObject();
        }
        out.endArray();
    }

    /** Writes the legs that the ledger has made of one command, and their rule. */
    static void writeLegs(final RowPage legs, final RecordTexts texts, final JsonBytes out) {
        final String rule = legs.rule();
        if (!rule.isEmpty()) {
            out.name("rule").escaped(rule).name("rule_version").plain(legs.transfer(0).timeoutS());
        }
        out.name("legs").startArray();
        for (int i = 0; i < legs.count(); i++) {
            writeTransfer(legs.transfer(i), new RecordTexts(timestamp -> null, texts.names(), texts.keys()), out.startObject());
            out.endObject();
        }
        out.endArray();
    }

    private static void writeTransfer(
        final TransferResultDecoder row, final BalanceRowDecoder after, final RecordTexts texts, final JsonBytes out) {
        writeTransfer(row, texts, out);
        final String role = PostingRole.ofNumber(row.buffer().getByte(row.offset() - FrameMemory.HEADER + OrderFrames.ROW_ROLE)).text();
        if (role != null && OrderFrames.step(row) != 0) {
            out.name("role").text(role);
        }
        writeBalances(row, after, out);
    }

    static void writeTransfer(final TransferResultDecoder row, final RecordTexts texts, final JsonBytes out) {
        out.name("id").id(row.idHi(), row.idLo()).name("sequence").plain(row.recordSequence());
        RecordFormatter.writeTransfer(row, texts, out);
    }

    private static void writeBalance(final TransferResultDecoder row, final BalanceRowDecoder after, final JsonBytes out) {
        out.name("transfer_id").id(row.idHi(), row.idLo())
            .name("sequence").plain(row.recordSequence())
            .name("timestamp").plain(row.recordTimestamp());
        writeBalances(row, after, out);
    }

    private static void writeBalances(final TransferResultDecoder row, final BalanceRowDecoder after, final JsonBytes out) {
        RecordFormatter.writeBalances(after.debitsPending(), after.debitsPosted(), after.creditsPending(), after.creditsPosted(), out);
        if ((row.marks() & UnconfirmedFrames.ROW_MARK) != 0) {
            RecordFormatter.writeUnconfirmed(UnconfirmedFrames.after(row), out);
            RecordFormatter.writeSigned("unconfirmed_change", UnconfirmedFrames.change(row), out);
        }
    }

    private static void writeSums(final TrialBalanceRowDecoder row, final RecordTexts texts, final JsonBytes out) {
        texts.writeTerms(row.ledger(), Subject.ACCOUNT_CODE, row.code(), out);
        out.name("debits_pending").unsigned128(row.debitsPendingHi(), row.debitsPendingLo())
            .name("debits_posted").unsigned128(row.debitsPostedHi(), row.debitsPostedLo())
            .name("credits_pending").unsigned128(row.creditsPendingHi(), row.creditsPendingLo())
            .name("credits_posted").unsigned128(row.creditsPostedHi(), row.creditsPostedLo());
    }
}
