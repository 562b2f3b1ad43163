package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Account of a currency that receives only notes: transfers of 0 whose user data stores state. They come from the control account of a
 * plan, or else from the currency's <em>author</em>. A list of numbers takes one note for every three. Each note has the length of its
 * list.
 */
public final class NoteAccount {
    private static final long PREFIX = 0x5E771F;
    private static final long AUTHOR = 0x5E7727;
    private static final int NUMBERS_A_NOTE = 3;
    /** Codes of the chart of accounts. */
    private static final int CONTROL_CODE = 2909;
    private static final int PAYOUT_CODE = 11;

    private NoteAccount() {}

    public static long account(final int ledger) {
        return PREFIX << Integer.SIZE | Integer.toUnsignedLong(ledger);
    }

    /** Account that sends the notes which belong to no plan. */
    public static long author(final int ledger) {
        return AUTHOR << Integer.SIZE | Integer.toUnsignedLong(ledger);
    }

    /** Opens the account if it is missing. If that fails, the ledger refuses the notes. */
    public static void open(final Books books, final SettlementPlan plan) {
        final List<Account> accounts = books.accounts(plan.controlAccount(), account(plan.ledger()));
        if (accounts.get(0) != null && accounts.get(1) == null) {
            books.send(Command.openAccount(account(plan.ledger())).ledger(plan.ledger()).code(accounts.get(0).code()));
        }
    }

    /** The same, and also the author's account. */
    public static void open(final Books books, final int ledger) {
        final long[] ids = {account(ledger), author(ledger)};
        final List<Account> accounts = books.accounts(ids);
        final int code = accounts.getFirst() == null ? CONTROL_CODE : accounts.getFirst().code();
        books.send(IntStream.range(0, ids.length).filter(i -> accounts.get(i) == null)
            .mapToObj(i -> Command.openAccount(ids[i]).ledger(ledger).code(code)).toList());
    }

    /** Note without data, which belongs to no plan. */
    public static Command note(final int ledger, final UUID id) {
        return Command.transfer().id(id).debitAccountId(author(ledger)).creditAccountId(account(ledger)).amount(0).ledger(ledger)
            .code(PAYOUT_CODE);
    }

    /** Note without data. */
    static Command note(final SettlementPlan plan, final UUID id) {
        return note(plan.ledger(), id).debitAccountId(plan.controlAccount()).code(plan.codes().payout());
    }

    /** Ids of the notes of a list. */
    static IntFunction<UUID> ids(final long prefix, final long series) {
        return part -> new UUID(prefix << 40 | (long) part << 16 | 8L << 12, series);
    }

    /** Notes with a list of numbers. */
    static List<Command> notes(final Function<UUID, Command> blank, final IntFunction<UUID> ids, final long[] numbers) {
        return IntStream.range(0, count(numbers.length)).mapToObj(part -> {
            final long[] own = Arrays.copyOfRange(numbers, part * NUMBERS_A_NOTE, (part + 1) * NUMBERS_A_NOTE);
            return blank.apply(ids.apply(part)).userData128(new UUID(own[0], own[1])).userData64(own[2]).userData32(numbers.length);
        }).toList();
    }

    /** Reads a list of numbers; null = the ledger lacks a note of that sender. */
    static long[] numbers(final Records books, final long sender, final IntFunction<UUID> ids) {
        final List<Transfer> notes = new ArrayList<>(List.of(books.record(ids.apply(0))));
        final Predicate<Transfer> isValid = note -> note.result() == Reason.OK && note.debitAccountId() == sender;
        final int length = notes.get(0).userData32();
        while (notes.size() < count(length) && isValid.test(notes.getLast())) {
            notes.addAll(books.records(IntStream.range(notes.size(), count(length)).limit(Books.BATCH).mapToObj(ids).toList()));
        }
        return notes.stream().allMatch(isValid) ? numbers(notes).limit(length).toArray() : null;
    }

    /** Reads the numbers of a few notes of a list. */
    static LongBuffer read(final Records books, final IntFunction<UUID> ids, final int first, final int end) {
        return LongBuffer.wrap(numbers(books.records(IntStream.range(first, end).mapToObj(ids).toList())).toArray());
    }

    /** Notes that some numbers take. */
    static int count(final int numbers) {
        return Math.max(1, Math.ceilDiv(numbers, NUMBERS_A_NOTE));
    }

    private static LongStream numbers(final List<Transfer> notes) {
        return notes.stream().flatMapToLong(note -> LongStream.of(note.userData128().getMostSignificantBits(),
            note.userData128().getLeastSignificantBits(), note.userData64()));
    }
}
