package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Notes on bank accounts, in numbered series. A merchant's series has those that an operator has confirmed for it. A bank account's series
 * has the payouts by which the bank has called it closed, whoever they were for. The newest note of both counts.
 *
 * <pre>{@code
 * user_data_32  = fingerprint of the bank account
 * user_data_128 = id of the payout that has failed; 0 = an operator has confirmed the account
 * }</pre>
 */
public final class Payees {
    private static final long PREFIX = 0x5E7728;

    /** Newest word on a bank account. */
    public enum Status {
        UNKNOWN, CONFIRMED, CLOSED
    }

    private Payees() {}

    /** Reads the status of the bank account of each merchant. */
    public static List<Status> read(final Books books, final List<Merchant> merchants) {
        final Iterator<Transfer> firsts = books.records(merchants.stream()
            .flatMap(merchant -> Stream.of(confirmations(merchant), closures(merchant.party().fingerprint()))).map(ids -> ids.apply(0))
            .toList()).iterator();
        final List<Status> all = new ArrayList<>();
        for (final Merchant merchant : merchants) {
            final boolean hasConfirmations = firsts.next().result() != Reason.NOT_FOUND;
            final boolean hasClosures = firsts.next().result() != Reason.NOT_FOUND;
            all.add(hasConfirmations || hasClosures ? status(books, merchant) : Status.UNKNOWN);
        }
        return all;
    }

    /** Notes that the bank account of a payout is closed or wrong. It counts once for each payout. */
    public static void close(final Books books, final Transfer hold) {
        final int payee = PayoutRecord.of(hold).payee();
        add(books, hold.ledger(), closures(payee), note -> note.userData32(payee).userData128(hold.id()),
            notes -> notes.stream().anyMatch(note -> note.userData128().equals(hold.id())));
    }

    /** Notes that an operator has confirmed the bank account that a merchant has in its row. */
    public static void confirm(final Books books, final int ledger, final Merchant merchant) {
        add(books, ledger, confirmations(merchant), note -> note.userData32(merchant.party().fingerprint()),
            _ -> status(books, merchant) == Status.CONFIRMED);
    }

    private static void add(final Books books, final int ledger, final IntFunction<UUID> ids, final UnaryOperator<Command> data,
        final Predicate<List<Transfer>> isNoted) {
        for (List<Transfer> notes = books.series(ids); !isNoted.test(notes); notes = books.series(ids)) {
            NoteAccount.open(books, ledger);
            final Outcome outcome = books.send(data.apply(NoteAccount.note(ledger, ids.apply(notes.size()))));
            if (!Books.isDone(outcome) && !outcome.text().startsWith("exists")) {
                throw Books.declined("a note to account " + NoteAccount.account(ledger), outcome);
            }
        }
    }

    private static Status status(final Books books, final Merchant merchant) {
        final int payee = merchant.party().fingerprint();
        final long confirmedNs = newestNs(books.series(confirmations(merchant)), payee);
        if (newestNs(books.series(closures(payee)), payee) > confirmedNs) {
            return Status.CLOSED;
        }
        return confirmedNs == 0 ? Status.UNKNOWN : Status.CONFIRMED;
    }

    private static long newestNs(final List<Transfer> notes, final int payee) {
        return notes.stream().filter(note -> note.result() == Reason.OK && note.userData32() == payee).mapToLong(Transfer::timestampNs)
            .max().orElse(0);
    }

    private static IntFunction<UUID> confirmations(final Merchant merchant) {
        return number -> Checkpoint.id(PREFIX, number, 0, merchant.account());
    }

    private static IntFunction<UUID> closures(final int payee) {
        return number -> Checkpoint.id(PREFIX, number, 1, Integer.toUnsignedLong(payee));
    }
}
