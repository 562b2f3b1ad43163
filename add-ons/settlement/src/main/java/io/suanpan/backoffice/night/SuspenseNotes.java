package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.AttributionNote;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.NoteAccount;
import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Notes in the ledger about manual suspense transfers: the item to which each is attributed, and the suspense accounts that a channel has
 * had. So a lost directory or a changed plan neither hides a transfer nor attributes it to another item. For one run.
 */
final class SuspenseNotes {
    private final Books books;
    private final Channel channel;
    /** Null = no plan pays a merchant, so nothing is noted. */
    private final Plan plan;
    private final List<Command> unsent = new ArrayList<>();
    /** Suspense accounts, each with the time at which the next has replaced it; null = not read yet. */
    private Map<Long, Long> suspenses;

    SuspenseNotes(final Books books, final Channel channel, final Plan plan) {
        this.books = books;
        this.channel = channel;
        this.plan = plan;
    }

    /** Statements of the present suspense account and of the former ones, newest first. */
    List<Statement> statements() {
        return suspenses().entrySet().stream().map(each -> each.getValue() == Long.MAX_VALUE ? Statement.of(each.getKey()).newestFirst()
            : Statement.of(each.getKey()).newestFirst().toNs(each.getValue())).toList();
    }

    Set<Long> accounts() {
        return suspenses().keySet();
    }

    boolean isSuspense(final long account) {
        return suspenses().containsKey(account);
    }

    /** Reads the notes that some transfers have, by their ids. */
    Map<UUID, AttributionNote> read(final List<Transfer> transfers) {
        final Map<UUID, AttributionNote> notes = new HashMap<>();
        for (int first = 0; first < transfers.size(); first += Books.BATCH) {
            final List<Transfer> some = transfers.subList(first, Math.min(transfers.size(), first + Books.BATCH));
            final Iterator<Transfer> records = books.records(some.stream().map(transfer -> id(transfer.id())).toList()).iterator();
            for (final Transfer transfer : some) {
                final Transfer note = records.next();
                if (note.result() == Reason.OK) {
                    notes.put(transfer.id(), AttributionNote.of(note));
                }
            }
        }
        return notes;
    }

    /** Notes that a transfer counts for an item. The first note stands. */
    void add(final UUID transfer, final UUID item, final LocalDate since) {
        if (plan != null) {
            unsent.add(new AttributionNote(item, channel.account(), since).toCommand(plan, id(transfer)));
        }
    }

    /** Puts the new notes into the ledger. */
    void send() {
        suspenses();
        if (!unsent.isEmpty()) {
            NoteAccount.open(books, plan);
        }
        for (int first = 0; first < unsent.size(); first += Books.BATCH) {
            books.send(unsent.subList(first, Math.min(unsent.size(), first + Books.BATCH))); // the directory has a declined one too
        }
        unsent.clear();
    }

    private Map<Long, Long> suspenses() {
        if (suspenses != null) {
            return suspenses;
        }
        final Map<Long, Long> found = new LinkedHashMap<>();
        long newest = 0;
        int count = 0;
        for (Transfer note = books.record(id(count)); note.result() != Reason.NOT_FOUND; note = books.record(id(++count))) {
            if (note.result() == Reason.OK) {
                found.replace(newest, note.timestampNs());
                newest = AttributionNote.suspenseAccount(note);
                found.put(newest, Long.MAX_VALUE);
            }
        }
        if (channel.suspense() != 0) {
            found.put(channel.suspense(), Long.MAX_VALUE);
        }
        if (channel.suspense() != 0 && channel.suspense() != newest && plan != null) {
            unsent.add(AttributionNote.ofSuspenseAccount(plan, id(count), channel.suspense()));
        }
        suspenses = found;
        return found;
    }

    private UUID id(final int suspense) {
        return BillRules.id("suanpan suspense " + channel.account() + ' ' + channel.codes() + ' ' + suspense);
    }

    private static UUID id(final UUID transfer) {
        return BillRules.id("suanpan bearing " + transfer);
    }
}
