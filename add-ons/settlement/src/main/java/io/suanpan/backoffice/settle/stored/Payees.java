package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Notes on the bank accounts of merchants: an operator has confirmed one, or the bank has called it closed. The notes of a merchant are
 * numbered, and the newest about a bank account counts.
 *
 * <pre>{@code
 * user_data_32 = fingerprint of the bank account
 * user_data_64 = epoch day of the payout that has failed; 0 = an operator has confirmed the account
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
        final Iterator<Transfer> firsts = books.records(merchants.stream().map(merchant -> id(merchant.account(), 0)).toList()).iterator();
        final List<Status> all = new ArrayList<>();
        for (final Merchant merchant : merchants) {
            all.add(firsts.next().result() == Reason.NOT_FOUND ? Status.UNKNOWN
                : status(notes(books, merchant.account()), merchant.party().fingerprint()));
        }
        return all;
    }

    /** Notes that the bank account of a payout is closed or wrong. It counts once for each payout. */
    public static void close(final Books books, final Transfer hold) {
        final long day = Step.date(hold.id()).toEpochDay();
        add(books, hold.ledger(), hold.debitAccountId(), PayoutRecord.of(hold).payee(), day,
            notes -> notes.stream().anyMatch(note -> note.userData64() == day));
    }

    /** Notes that an operator has confirmed the bank account that a merchant has in its row. */
    public static void confirm(final Books books, final int ledger, final Merchant merchant) {
        final int payee = merchant.party().fingerprint();
        add(books, ledger, merchant.account(), payee, 0, notes -> status(notes, payee) == Status.CONFIRMED);
    }

    private static void add(final Books books, final int ledger, final long account, final int payee, final long day,
        final Predicate<List<Transfer>> isNoted) {
        for (List<Transfer> notes = notes(books, account); !isNoted.test(notes); notes = notes(books, account)) {
            NoteAccount.open(books, ledger);
            final Outcome outcome = books.send(NoteAccount.note(ledger, id(account, notes.size())).userData32(payee).userData64(day));
            if (!Books.isDone(outcome) && !outcome.text().startsWith("exists")) {
                throw Books.declined("a note to account " + NoteAccount.account(ledger), outcome);
            }
        }
    }

    private static Status status(final List<Transfer> notes, final int payee) {
        return notes.stream().filter(note -> note.result() == Reason.OK && note.userData32() == payee)
            .max(Comparator.comparingLong(Transfer::timestampNs)).map(note -> note.userData64() == 0 ? Status.CONFIRMED : Status.CLOSED)
            .orElse(Status.UNKNOWN);
    }

    private static List<Transfer> notes(final Books books, final long account) {
        return IntStream.iterate(0, number -> number + 1).mapToObj(number -> books.record(id(account, number)))
            .takeWhile(note -> note.result() != Reason.NOT_FOUND).toList();
    }

    private static UUID id(final long account, final int number) {
        return Checkpoint.id(PREFIX, number, 0, account);
    }
}
