package io.suanpan.text;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Names.Subject;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.sbe.AccountResultDecoder;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.wire.OrderFrames;
import java.math.BigInteger;
import java.time.LocalDate;

/** Writes the members of account and transfer records, as lookups and statements return them. Stateless. */
final class RecordFormatter {
    private RecordFormatter() {}

    /** Writes an account from its ledger on. */
    static void writeAccount(final AccountResultDecoder account, final RecordTexts texts, final JsonBytes out) {
        texts.writeTerms(account.ledger(), Subject.ACCOUNT_CODE, account.code(), out);
        CommandWriter.writeFlags(Operation.OPEN_ACCOUNT, account.flags(), out);
        out.name("user_data_128").id(account.userData128Hi(), account.userData128Lo())
            .name("user_data_64").unsigned(account.userData64())
            .name("user_data_32").plain(account.userData32());
        writeBalances(account.debitsPending(), account.debitsPosted(), account.creditsPending(), account.creditsPosted(), out);
        if ((account.flags() & AccountFlags.NEEDS_CONFIRMATION) != 0) {
            writeUnconfirmed(account.unconfirmed(), out);
        }
        out.name("credit_limit").unsigned(account.creditLimit());
        writeAvailable(account.available(), out);
        out.name("version").unsigned(account.version())
            .name("timestamp").plain(account.recordTimestamp());
        texts.writeKey(account.key(), out);
    }

    /**
     * Writes a transfer-like record from its kind on. A declined one has no status, and only what its command named: a capture
     * or refund has the accounts of its hold or original.
     */
    static void writeTransfer(final TransferResultDecoder transfer, final RecordTexts texts, final JsonBytes out) {
        final Operation kind = Operation.ofNumber(transfer.kind());
        final boolean hasReference = (transfer.flags() & TransferFlags.HAS_REFERENCE) != 0;
        final String reference = hasReference ? texts.references().apply(transfer.recordTimestamp()) : null;
        if (reference != null && reference.isEmpty()) {
            out.name("reference_lost").bool(true);
        } else if (reference != null) {
            out.name("reference").escaped(reference);
        }
        out.name("kind").text(kind.text());
        final boolean isDone = transfer.reason() == 0;
        if (isDone && kind == Operation.HOLD) {
            out.name("status").text(HoldStatus.ofNumber(transfer.status()).text())
                .name("remaining").unsigned(transfer.remaining());
        }
        if (isDone || Operations.isPayment(kind.number())) {
            out.name("debit_account_id").unsigned(transfer.debitAccountId())
                .name("credit_account_id").unsigned(transfer.creditAccountId());
        }
        final boolean isByAmount = !isDone && transfer.available() != ResultFrame.NONE;
        if (isDone || isByAmount || (kind != Operation.REVERSE && transfer.amount() != CommandFrame.ALL)) {
            out.name("amount").unsigned(transfer.amount());
        }
        if (isByAmount) {
            writeLimited(transfer.available(), transfer.ruleLimit(), out);
        }
        writeHistory(kind, transfer, out);
        writeOrigin(transfer, out);
        if (kind == Operation.HOLD) {
            out.name("timeout_s").plain(transfer.timeoutS());
        }
        if (kind == Operation.HOLD && transfer.overcaptureBps() != 0) {
            out.name("overcapture_bps").plain(transfer.overcaptureBps());
        }
        texts.writeTerms(transfer.ledger(), Subject.TRANSFER_CODE, transfer.code(), out);
        CommandWriter.writeFlags(Operation.TRANSFER, transfer.flags(), out);
        out.name("book_date");
        writeBookDate(transfer.bookDate(), out);
        out.name("timestamp").plain(transfer.recordTimestamp());
        texts.writeKey(ResultFrame.key(transfer), out);
    }

    /** Writes the step and the scope of an order, and the caller's data. */
    private static void writeOrigin(final TransferResultDecoder transfer, final JsonBytes out) {
        final int step = OrderFrames.step(transfer);
        final boolean hasScope = OrderFrames.hasScope(step);
        if (step != 0) {
            out.name("step").text(OrderEvent.Kind.ofNumber(step).text());
            OrderWriter.unlessEmpty(Field.SCOPE, hasScope ? OrderFrames.scope(transfer) : "", out);
        }
        if (OrderFrames.isByChannel(transfer)) {
            out.name("by_channel").bool(true);
        }
        out.name("user_data_128").id(hasScope ? 0 : transfer.userData128Hi(), hasScope ? 0 : transfer.userData128Lo())
            .name("user_data_64").unsigned(hasScope ? 0 : transfer.userData64())
            .name("user_data_32").plain(transfer.userData32());
    }

    /** Writes the four balances. */
    static void writeBalances(final long debitsPending, final long debitsPosted, final long creditsPending,
        final long creditsPosted, final JsonBytes out) {
        out.name("debits_pending").unsigned(debitsPending)
            .name("debits_posted").unsigned(debitsPosted)
            .name("credits_pending").unsigned(creditsPending)
            .name("credits_posted").unsigned(creditsPosted);
    }

    /** Writes an unconfirmed balance; null if the answer does not show it. */
    static void writeUnconfirmed(final long unconfirmed, final JsonBytes out) {
        if (unconfirmed == ResultFrame.NONE) {
            out.name("unconfirmed").literal("null");
        } else {
            out.name("unconfirmed").unsigned(unconfirmed);
        }
    }

    /** Writes an amount that can be negative. */
    static void writeSigned(final String name, final long amount, final JsonBytes out) {
        if (amount >= 0) {
            out.name(name).unsigned(amount);
        } else {
            out.name(name).sum(BigInteger.valueOf(amount));
        }
    }

    /** Writes an available amount, if there is one. */
    static void writeAvailable(final long available, final JsonBytes out) {
        if (available != ResultFrame.NONE) {
            writeSigned("available", available, out);
        }
    }

    /** Writes an available amount, and the limit behind it, unless that is 0. */
    static void writeLimited(final long available, final long limit, final JsonBytes out) {
        writeAvailable(available, out);
        if (limit != 0) {
            out.name("limit").unsigned(limit);
        }
    }

    /** Writes a date; null for the time before the first day-cut. */
    static void writeBookDate(final int epochDay, final JsonBytes out) {
        if (epochDay == 0) {
            out.literal("null");
        } else {
            out.text(LocalDate.ofEpochDay(epochDay).toString());
        }
    }

    /** Writes the origin of a record, and the later changes to it. */
    private static void writeHistory(final Operation kind, final TransferResultDecoder transfer, final JsonBytes out) {
        switch (kind) {
            case TRANSFER -> writeRefunded(transfer, out);
            case CAPTURE -> {
                writeRefunded(transfer, out);
                out.name("hold_id").id(transfer.referenceHi(), transfer.referenceLo())
                    .name("final").bool((transfer.flags() & TransferFlags.NOT_FINAL) == 0);
            }
            case RELEASE, INCREMENT -> out.name("hold_id").id(transfer.referenceHi(), transfer.referenceLo());
            case REFUND -> out.name("original_id").id(transfer.referenceHi(), transfer.referenceLo());
            case REVERSE -> {
                out.name("original_id").id(transfer.referenceHi(), transfer.referenceLo());
                if (transfer.reason() == 0) {
                    out.name("reversed").text(Reversed.ofNumber(transfer.status()).text());
                }
                if ((transfer.flags() & TransferFlags.NOT_FINAL) != 0) {
                    out.name("final").bool(false);
                }
            }
            default -> {}
        }
    }

    private static void writeRefunded(final TransferResultDecoder posting, final JsonBytes out) {
        if (posting.remaining() != 0) {
            out.name("refunded").unsigned(posting.remaining());
        }
    }
}
