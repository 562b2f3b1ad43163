package io.suanpan.backoffice.night;

import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.reconcile.CorrectionFile;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.OrderNumber;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Items of one channel that an operator has corrected or cleared. They are no longer open, but are still tracked: a bill can be replaced, a
 * correction can be reversed, and the amount must still be charged to a merchant or written off. The file has a line for each, with its
 * state, its suspense transfers and the item. It can be rebuilt from the bills and the ledger.
 */
final class Corrections {
    /** Items that withhold nothing are watched so long. */
    static final int WATCHED_DAYS = 92;

    private final Books books;
    private final Channel channel;
    private final long account;
    private final Path file;
    /** Null = not read yet. */
    private Map<Id128, Entry> entries;
    private final Map<Id128, Set<Id128>> idsByKey = new HashMap<>();
    private boolean isChanged;

    /** State of an entry. */
    enum State {
        /** The present bills have the item. */
        STANDING,
        /** They may have another amount, or no such item. */
        DOUBTED,
        /** The bills have it, but only a replaced one makes it a break again. */
        ENDED
    }

    /** Item, and the transfers that have charged it to its merchants. */
    record Entry(OpenItem item, State state, List<UUID> suspenseTransfers) {
        /** Item for the amount by which the corrections are wrong now. */
        OpenItem rest(final Booked booked) {
            return item.miscorrected((state == State.STANDING ? item.owed() : 0) - booked.amount);
        }
    }

    /**
     * All corrections of an item.
     *
     * @param amount  by which they have raised what the channel owes
     * @param next    id for another one
     * @param records those that were done
     */
    record Booked(long amount, Id128 next, List<Transfer> records) {}

    Corrections(final Books books, final Channel channel, final NightDirectory directory) {
        this.books = books;
        this.channel = channel;
        this.account = channel.account();
        this.file = directory.file(name(channel));
    }

    /** Name of the file. */
    static String name(final Channel channel) {
        return "corrected-" + channel.name() + ".txt";
    }

    /** Reads the corrections of some items from the ledger. The first has the id of its item, and each further id follows from the last. */
    List<Booked> booked(final List<OpenItem> items) {
        final List<Booked> all = new ArrayList<>();
        while (all.size() < items.size()) {
            final List<OpenItem> some = items.subList(all.size(), Math.min(items.size(), all.size() + Books.BATCH));
            final Iterator<Transfer> firsts = books.records(some.stream().map(item -> uuid(item.id())).toList()).iterator();
            some.forEach(item -> all.add(booked(item.id(), firsts.next())));
        }
        return all;
    }

    List<Entry> entries() throws IOException {
        return List.copyOf(read().values());
    }

    /** Notes an item of the present bills. */
    void onItem(final OpenItem item, final long booked, final boolean isCleared) throws IOException {
        final Entry old = read().get(item.id());
        if (booked != 0 && booked == item.owed()) {
            put(new Entry(item, State.STANDING, suspenseTransfers(item)));
        } else if (booked != 0 || old != null || isCleared) {
            put(new Entry(item, isCleared ? State.ENDED : State.DOUBTED, suspenseTransfers(item)));
        }
    }

    /** Items with a key that the present bills have, and that are no longer open. */
    List<OpenItem> decided(final Id128 key) {
        return idsByKey.getOrDefault(key, Set.of()).stream().map(entries::get)
            .filter(entry -> entry != null && entry.state != State.DOUBTED).map(Entry::item).toList();
    }

    /**
     * Notes the transfers of decisions that the ledger has from a book date on. An item that no bill brings back stays unconfirmed.
     *
     * @param isAlone true if no other channel has the account, so that each proposed correction on it is this one's
     */
    void recover(final Statement suspense, final LocalDate first, final boolean isAlone) throws IOException {
        read();
        for (Statement next = suspense; next != null;) {
            final Statement.Page page = books.read(next);
            for (final StatementRow row : page == null ? List.<StatementRow>of() : page.rows()) {
                if (row.bookDate() == null || row.bookDate().isBefore(first)) {
                    return;
                }
                recover(row, isAlone);
            }
            next = page == null ? null : page.next();
        }
    }

    private void recover(final StatementRow row, final boolean isAlone) {
        final boolean isCorrection = row.debitAccountId() == account || row.creditAccountId() == account;
        final Id128 id = Id128.of(isCorrection ? row.id() : row.userData128());
        LocalDate since = SuspenseTransfers.since(channel, row);
        if (since == null && isCorrection && isAlone && !entries.containsKey(id)) {
            since = CorrectionFile.since(id, account, Id128.of(row.userData128()), row.bookDate().minusDays(WATCHED_DAYS), row.bookDate());
        }
        if (since != null && !since.isBefore(channel.firstDate()) && !entries.containsKey(id)) {
            put(new Entry(OpenItem.unknown(id, since), State.DOUBTED, List.of()));
        }
        if (since != null && !isCorrection && entries.containsKey(id) && !entries.get(id).suspenseTransfers.contains(row.id())) {
            onCharged(entries.get(id).item, row.id());
        }
    }

    /** Notes that the bills from a date on are compared again. */
    void doubtFrom(final LocalDate date) throws IOException {
        entries().stream().filter(entry -> !entry.item.changed().isBefore(date))
            .forEach(entry -> put(new Entry(entry.item, State.DOUBTED, entry.suspenseTransfers)));
    }

    List<UUID> suspenseTransfers(final OpenItem item) {
        return entries.containsKey(item.id()) ? entries.get(item.id()).suspenseTransfers : List.of();
    }

    /** A merchant can be charged for an item before it is corrected. */
    void onCharged(final OpenItem item, final UUID transfer) {
        put(new Entry(item, entries.containsKey(item.id()) ? entries.get(item.id()).state : State.DOUBTED,
            Stream.concat(suspenseTransfers(item).stream(), Stream.of(transfer)).toList()));
    }

    /** Notes an operator's transfer that fits several items. It is an item of its own from now on. */
    void onContested(final Transfer transfer) {
        put(new Entry(OpenItem.unknown(Id128.of(transfer.id()), transfer.bookDate()), State.DOUBTED, List.of()));
    }

    boolean isContested(final Transfer transfer) {
        return entries.containsKey(Id128.of(transfer.id()));
    }

    /** Ends items that withhold nothing, if all of them are corrected and old. Forgets those that no bill has. */
    void retire(final List<OpenItem> items, final LocalDate today) {
        if (items.stream().allMatch(item -> entries.containsKey(item.id()) && item.changed().plusDays(WATCHED_DAYS).isBefore(today))) {
            for (final OpenItem item : items) {
                final Entry old = entries.get(item.id());
                if (old.state == State.DOUBTED) {
                    entries.remove(item.id());
                    isChanged = true;
                } else {
                    put(new Entry(old.item, State.ENDED, old.suspenseTransfers));
                }
            }
        }
    }

    void save() throws IOException {
        if (isChanged) {
            NightDirectory.write(file, entries.values().stream().map(Corrections::line).collect(Collectors.joining()));
            isChanged = false;
        }
    }

    static UUID uuid(final Id128 id) {
        return new UUID(id.hi(), id.lo());
    }

    /** The same for one item, by its id. */
    Booked booked(final UUID item) {
        return booked(Id128.of(item), books.record(item));
    }

    private Booked booked(final Id128 first, final Transfer ofFirst) {
        final List<Transfer> records = new ArrayList<>();
        long amount = 0;
        Id128 id = first;
        for (Transfer record = ofFirst; record.result() != Reason.NOT_FOUND; record = books.record(uuid(id))) {
            if (record.result() == Reason.OK && (record.debitAccountId() == account || record.creditAccountId() == account)) {
                amount += (record.amount() - record.refunded()) * (record.debitAccountId() == account ? 1 : -1);
                records.add(record);
            }
            id = OrderNumber.hash("suanpan correction after " + id);
        }
        return new Booked(amount, id, records);
    }

    private void put(final Entry entry) {
        final Entry old = entries.put(entry.item.id(), entry);
        isChanged |= old == null || !line(old).equals(line(entry));
        index(entry.item);
    }

    private void index(final OpenItem item) {
        idsByKey.computeIfAbsent(item.key(), any -> new HashSet<>()).add(item.id());
    }

    private static String line(final Entry entry) {
        return entry.state + " " + entry.suspenseTransfers.stream().map(UUID::toString).collect(Collectors.joining(",")) + ' '
            + entry.item.line()
            + '\n';
    }

    private Map<Id128, Entry> read() throws IOException {
        if (entries == null) {
            final Map<Id128, Entry> found = new LinkedHashMap<>();
            for (final String line : FileLookup.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                try {
                    final String[] words = line.split(" ", 3);
                    final OpenItem item = OpenItem.ofLine(words[2]);
                    index(item);
                    found.put(item.id(), new Entry(item, State.valueOf(words[0]),
                        Stream.of(words[1].split(",", -1)).filter(id -> !id.isEmpty()).map(UUID::fromString).toList()));
                } catch (final RuntimeException e) {
                    throw new BadInputException(file.toString(), found.size() + 1L, "is damaged. Take the file from your backup");
                }
            }
            entries = found;
        }
        return entries;
    }
}
