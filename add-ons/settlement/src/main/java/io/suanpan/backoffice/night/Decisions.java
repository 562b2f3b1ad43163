package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.NoteAccount;
import io.suanpan.backoffice.settle.stored.OwnCredits;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import io.suanpan.input.file.BadInputException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;

/**
 * Decisions on the breaks of one channel. The ledger alone has them: a decision that ends an item is one chain of its
 * {@linkplain Corrections correction} and its merchants' transfers, and any other is a note. For one review.
 */
final class Decisions {
    private final Books books;
    private final Channel channel;
    /** The present suspense account and the former ones. */
    private final Set<Long> suspenses = new LinkedHashSet<>();
    /** Amounts that decisions have taken from accounts, by item; negative = they have given them. */
    private final Map<UUID, Map<Long, Long>> taken = new HashMap<>();
    private final Map<UUID, LocalDate> items = new LinkedHashMap<>();
    /** Id of the note that the present suspense account lacks; null = it has one. */
    private UUID unnoted;

    /** Reads the decisions from a book date on. */
    Decisions(final Books books, final Channel channel, final LocalDate first) {
        this.books = books;
        this.channel = channel;
        findSuspenseAccounts();
        suspenses.forEach(suspense -> read(suspense, first));
    }

    /** Decided items, each with its first date. */
    Map<UUID, LocalDate> items() {
        return items;
    }

    /** Amounts that an item has taken from accounts so far; negative = it has given them. */
    Map<Long, Long> taken(final UUID item) {
        return taken.getOrDefault(item, Map.of());
    }

    /** Id of the note that lets a break wait. It has the amount, so that it does not hide what another bill makes of the item. */
    static UUID waiting(final UUID id, final long owed) {
        return BillRules.id("suanpan waiting " + id + ' ' + owed);
    }

    /** Id of the note that accepts an exception. */
    static UUID accepted(final UUID id) {
        return BillRules.id("suanpan accepted " + id);
    }

    boolean has(final UUID note) {
        return books.record(note).result() == Reason.OK;
    }

    void note(final UUID id) {
        note(id, 0);
    }

    /**
     * Ends an item, with all its bookings or none. Of two decisions on one break only the first succeeds, because both have its id.
     *
     * @param id          id of the break
     * @param uncorrected amount by which the channel owes more than its account shows
     * @param dues        amounts that accounts give; negative = they get them
     */
    void book(final UUID id, final UUID item, final LocalDate since, final Breaks.Choice choice, final long uncorrected,
        final Map<Long, Long> dues) {
        if (channel.suspense() == 0) {
            throw new BadInputException("the plan has no channels." + channel.name() + ".suspense, on which a decision books its "
                + "difference. Open such an account, and add the setting. Nothing was done");
        }
        if (unnoted != null) {
            note(unnoted, channel.suspense());
            unnoted = null;
        }
        final List<Command> commands = new ArrayList<>();
        final List<Command> credits = new ArrayList<>();
        dues.forEach((account, due) -> {
            final UUID own = unusedId(id, account);
            final Command transfer = Corrections.mark(transfer(own, account, due), item, since, choice);
            if (due > 0) {
                commands.addAll(OwnCredits.charge(books, own, transfer, account, channel.suspense(), due, channel.correctionCode()));
            } else {
                credits.add(transfer);
                credits.addAll(OwnCredits.confirm(books, own, channel.suspense(), account, -due, channel.correctionCode()));
            }
        });
        commands.add(Corrections.mark(transfer(id, channel.account(), uncorrected), item, since, choice));
        commands.addAll(credits);
        final Outcome outcome = books.send(Chain.of(commands));
        if (outcome.status() != Outcome.Status.SUCCEEDED) {
            throw new SettleException("the ledger has declined the bookings as " + outcome.text() + ". Nothing is booked, and what is "
                + "withheld stays withheld. If the merchant has too little money, decide again when it has enough");
        }
    }

    /** Transfer from an account to the suspense account; negative = the other way. */
    private Command transfer(final UUID id, final long account, final long amount) {
        return Command.transfer().id(id).debitAccountId(amount > 0 ? account : channel.suspense())
            .creditAccountId(amount > 0 ? channel.suspense() : account).amount(Math.abs(amount)).ledger(channel.money().ledger())
            .code(channel.correctionCode());
    }

    /** A declined transfer has used up its id. */
    private UUID unusedId(final UUID id, final long account) {
        final IntFunction<UUID> ids = attempt -> BillRules.id("suanpan decision " + id + ' ' + account + ' ' + attempt);
        return ids.apply(books.series(ids).size());
    }

    private void note(final UUID id, final long value) {
        NoteAccount.open(books, channel.money().ledger());
        books.require("the note of a decision", List.of(NoteAccount.note(channel.money().ledger(), id).userData64(value)));
    }

    /** The ledger has a note of each, so a changed plan hides no decision. */
    private void findSuspenseAccounts() {
        final IntFunction<UUID> ids = count -> BillRules.id("suanpan suspense " + channel.account() + ' ' + channel.codes() + ' ' + count);
        final List<Transfer> notes = books.series(ids);
        notes.stream().filter(note -> note.result() == Reason.OK).forEach(note -> suspenses.add(note.userData64()));
        unnoted = channel.suspense() != 0 && suspenses.add(channel.suspense()) ? ids.apply(notes.size()) : null;
    }

    private void read(final long suspense, final LocalDate first) {
        for (Statement next = Statement.of(suspense).newestFirst(); next != null;) {
            final Statement.Page page = books.read(next);
            if (page == null) {
                return;
            }
            final List<StatementRow> recent = page.rows().stream()
                .takeWhile(row -> row.bookDate() != null && !row.bookDate().isBefore(first)).toList();
            final List<StatementRow> byHand = new ArrayList<>();
            for (final StatementRow row : recent.stream().filter(each -> each.kind().equals("transfer")).toList()) {
                final boolean isCorrection = other(row, suspense) == channel.account();
                if (isCorrection && Corrections.choice(row) != null) {
                    items.put(row.userData128(), LocalDate.ofEpochDay(row.userData32()));
                } else if (!isCorrection && OwnCredits.isOfDecision(row)) {
                    add(row.userData128(), row, suspense);
                } else if (!isCorrection) {
                    byHand.add(row);
                }
            }
            readAttributions(byHand, suspense);
            next = recent.size() < page.rows().size() ? null : page.next();
        }
    }

    /** Release 0.7 has let a transfer by hand count for an item, and has noted that. */
    private void readAttributions(final List<StatementRow> rows, final long suspense) {
        final Iterator<Transfer> notes = books.records(rows.stream().map(row -> BillRules.id("suanpan bearing " + row.id())).toList())
            .iterator();
        for (final StatementRow row : rows) {
            final Transfer note = notes.next();
            if (note.result() == Reason.OK) {
                add(note.userData128(), row, suspense);
            }
        }
    }

    private void add(final UUID item, final Transfer transfer, final long suspense) {
        final long account = other(transfer, suspense);
        taken.computeIfAbsent(item, _ -> new LinkedHashMap<>()).merge(account, Corrections.taken(transfer, account), Long::sum);
    }

    private static long other(final Transfer transfer, final long account) {
        return transfer.debitAccountId() == account ? transfer.creditAccountId() : transfer.debitAccountId();
    }
}
