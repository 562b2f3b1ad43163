package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Account of a currency that receives only notes: transfers of 0 from control accounts, whose user data stores state. A list of numbers
 * takes one note for every three. Each note has the length of its list.
 */
public final class NoteAccount {
    private static final long PREFIX = 0x5E771F;
    private static final int NUMBERS_A_NOTE = 3;
    private static final int NUMBERS_A_CLAIM = 6;

    private NoteAccount() {}

    static long account(final int ledger) {
        return PREFIX << Integer.SIZE | Integer.toUnsignedLong(ledger);
    }

    /** Opens the account if it is missing. If that fails, the ledger refuses the notes. */
    public static void open(final Books books, final Plan plan) {
        final List<Account> accounts = books.accounts(plan.controlAccount(), account(plan.ledger()));
        if (accounts.get(0) != null && accounts.get(1) == null) {
            books.send(Command.openAccount(account(plan.ledger())).ledger(plan.ledger()).code(accounts.get(0).code()));
        }
    }

    /** Control accounts that have written the newest notes of a currency. */
    public static Set<Long> writers(final Books books, final int ledger) {
        final Statement.Page page = books.read(Statement.of(account(ledger)).newestFirst().limit(Books.ROWS));
        return page == null ? Set.of() : page.rows().stream().map(Transfer::debitAccountId).collect(Collectors.toSet());
    }

    /** Note without data. */
    static Command note(final Plan plan, final UUID id) {
        return Command.transfer().id(id).debitAccountId(plan.controlAccount()).creditAccountId(account(plan.ledger())).amount(0)
            .ledger(plan.ledger()).code(plan.codes().payout());
    }

    /** Notes with a list of numbers. */
    static List<Command> notes(final Plan plan, final IntFunction<UUID> ids, final long[] numbers) {
        return IntStream.range(0, count(numbers.length)).mapToObj(part -> {
            final long[] own = Arrays.copyOfRange(numbers, part * NUMBERS_A_NOTE, (part + 1) * NUMBERS_A_NOTE);
            return note(plan, ids.apply(part)).userData128(new UUID(own[0], own[1])).userData64(own[2]).userData32(numbers.length);
        }).toList();
    }

    /** Reads a list of numbers; null = the ledger lacks a note of that control account. */
    static long[] numbers(final Records books, final long control, final IntFunction<UUID> ids) {
        final List<Transfer> notes = new ArrayList<>(List.of(books.record(ids.apply(0))));
        final Predicate<Transfer> isValid = note -> note.result() == Reason.OK && note.debitAccountId() == control;
        final int length = notes.get(0).userData32();
        while (notes.size() < count(length) && isValid.test(notes.get(notes.size() - 1))) {
            notes.addAll(books.records(IntStream.range(notes.size(), count(length)).limit(Books.BATCH).mapToObj(ids).toList()));
        }
        return !notes.stream().allMatch(isValid) ? null
            : notes.stream().flatMapToLong(note -> LongStream.of(note.userData128().getMostSignificantBits(),
                note.userData128().getLeastSignificantBits(), note.userData64())).limit(length).toArray();
    }

    static LongStream encode(final List<Claim> claims) {
        return claims.stream().flatMapToLong(claim -> LongStream.of(claim.account(), claim.amount(), claim.cause().ordinal(),
            claim.since().toEpochDay() << Integer.SIZE | (claim.isOpen() ? 0 : claim.charged().toEpochDay()),
            claim.posting().getMostSignificantBits(), claim.posting().getLeastSignificantBits()));
    }

    /** Reads the claims from an index to the end. */
    static List<Claim> decode(final long[] numbers, final int first) {
        final List<Claim> claims = new ArrayList<>();
        for (int at = first; at < numbers.length; at += NUMBERS_A_CLAIM) {
            final int charged = (int) numbers[at + 3];
            claims.add(new Claim(numbers[at], numbers[at + 1], Claim.Cause.values()[(int) numbers[at + 2]],
                LocalDate.ofEpochDay(numbers[at + 3] >> Integer.SIZE), charged == 0 ? null : LocalDate.ofEpochDay(charged),
                new UUID(numbers[at + 4], numbers[at + 5])));
        }
        return claims;
    }

    private static int count(final int numbers) {
        return Math.max(1, (numbers + NUMBERS_A_NOTE - 1) / NUMBERS_A_NOTE);
    }
}
