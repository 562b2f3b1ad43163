package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.OrderNumber;
import io.suanpan.backoffice.settle.stored.AttributionNote;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.DecisionTag;
import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.Id128;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Transfers between merchants and the suspense account, which charge an item to a merchant or pay it out. The transfers of a decision carry
 * their channel, item and first date, so the ledger alone shows what was decided. A manual transfer is found by its amount, and counts for
 * one item. For one review.
 */
final class SuspenseTransfers {
    private static final int MOST_PARTS = 16;

    private final Books books;
    private final ChannelReconciliation reconciliation;
    /** Transfers of operators that count for no item yet, oldest first. */
    private final List<Transfer> unused = new ArrayList<>();
    /** Newest date of a correction, by the key of its item. */
    private final Map<Id128, LocalDate> corrected = new HashMap<>();
    private final Map<UUID, AttributionNote> notes = new HashMap<>();
    private final Set<UUID> seen = new HashSet<>();
    /** Next pages of the suspense accounts, each with the date of the oldest row so far. */
    private final List<Cursor> cursors = new ArrayList<>();

    private record Cursor(Statement older, LocalDate reached) {}

    SuspenseTransfers(final Books books, final ChannelReconciliation reconciliation) {
        this.books = books;
        this.reconciliation = reconciliation;
        reconciliation.notes().statements().forEach(statement -> cursors.add(new Cursor(statement, LocalDate.MAX)));
    }

    /** Amount that a transfer has taken from an account; negative = it has given it. */
    static long taken(final Transfer transfer, final long account) {
        final long moved = transfer.result() == Reason.OK ? transfer.amount() - transfer.refunded() : 0;
        return (transfer.debitAccountId() == account ? moved : 0) - (transfer.creditAccountId() == account ? moved : 0);
    }

    static long taken(final List<Transfer> transfers, final long account) {
        return transfers.stream().mapToLong(transfer -> taken(transfer, account)).sum();
    }

    /** Transfers that decisions have made or tried, oldest first. */
    static List<Transfer> decided(final Books books, final UUID item, final long account) {
        return IntStream.iterate(0, attempt -> attempt + 1).mapToObj(attempt -> books.record(id(item, account, attempt)))
            .takeWhile(record -> record.result() != Reason.NOT_FOUND).toList();
    }

    /** Book date on which a decision has last moved money of an account; null = none has. */
    static LocalDate decidedOn(final Books books, final UUID item, final long account) {
        return decided(books, item, account).stream().filter(transfer -> taken(transfer, account) != 0).map(Transfer::bookDate)
            .max(LocalDate::compareTo).orElse(null);
    }

    /** Next transfer of a decision, which takes an amount from an account; negative = gives it. */
    static Command transfer(final Books books, final Channel channel, final Break item, final long account, final long amount) {
        return mark(channel, item, Command.transfer().id(id(item.id(), account, decided(books, item.id(), account).size()))
            .debitAccountId(amount > 0 ? account : channel.suspense()).creditAccountId(amount > 0 ? channel.suspense() : account)
            .amount(Math.abs(amount)).ledger(channel.money().ledger()).code(channel.correctionCode()).userData128(item.id()));
    }

    /** Marks a transfer of a decision. A correction must have the id of its item. */
    static Command mark(final Channel channel, final Break item, final Command transfer) {
        return tag(channel).writeTo(transfer, item.since());
    }

    static boolean isOfDecision(final Transfer transfer) {
        return DecisionTag.isOn(transfer);
    }

    /** First date of the item of a transfer; null = no decision of this channel has made it. */
    static LocalDate since(final Channel channel, final Transfer transfer) {
        return tag(channel).since(transfer);
    }

    /** All transfers that are known to belong to an item. An operator can book its correction against the merchant. */
    List<Transfer> known(final OpenItem item, final Corrections.Booked corrections, final Set<Long> accounts) {
        final List<UUID> noted = reconciliation.corrections().suspenseTransfers(item);
        final Map<UUID, Transfer> known = new LinkedHashMap<>();
        if (!noted.isEmpty() || !corrections.records().isEmpty()) {
            Stream.concat(Stream.of(corrections.records(), books.records(noted)),
                accounts.stream().map(account -> decided(books, Corrections.uuid(item.id()), account))).flatMap(List::stream)
                .filter(transfer -> transfer.result() == Reason.OK).forEach(transfer -> known.put(transfer.id(), transfer));
        }
        return new ArrayList<>(known.values());
    }

    /** Transfers that operators have booked from a date on, and that count for no item. */
    List<Transfer> unused(final LocalDate first) throws IOException {
        read(first);
        return unused.stream().filter(transfer -> !transfer.bookDate().isBefore(first)).toList();
    }

    /** Drops those that any channel has used since they were read. */
    void refresh() throws IOException {
        if (!unused.isEmpty()) {
            final Set<UUID> used = reconciliation.suspenseTransfers();
            unused.removeIf(transfer -> used.contains(transfer.id()));
        }
    }

    /** Lets an item take the transfers that the ledger has noted for it, and returns them. */
    List<Transfer> useNoted(final OpenItem item) throws IOException {
        read(item.since());
        final UUID id = Corrections.uuid(item.id());
        final List<Transfer> own = notes.isEmpty() ? List.of()
            : unused.stream().filter(transfer -> isTaken(transfer) && notes.get(transfer.id()).item().equals(id)).toList();
        own.forEach(transfer -> use(item, transfer));
        return own;
    }

    /** Returns true if an earlier run has let a transfer count for an item, which can have ended since. */
    boolean isTaken(final Transfer transfer) {
        return notes.containsKey(transfer.id()) && !notes.get(transfer.id()).item().equals(transfer.id());
    }

    /** Returns true if a transfer has fitted several items. */
    boolean isContested(final Transfer transfer) {
        return reconciliation.isContested(transfer) || notes.containsKey(transfer.id());
    }

    /** Makes a transfer an item of its own. */
    void contest(final Transfer transfer) {
        if (!notes.containsKey(transfer.id())) {
            reconciliation.notes().add(transfer.id(), transfer.id(), transfer.bookDate());
        }
        if (!reconciliation.isContested(transfer)) {
            reconciliation.corrections().onContested(transfer);
        }
    }

    /** Returns true if an item with one of some keys was corrected from a date on. */
    boolean hasCorrection(final LocalDate first, final List<Id128> keys) throws IOException {
        read(first);
        return keys.stream().anyMatch(key -> !corrected.getOrDefault(key, LocalDate.MIN).isBefore(first));
    }

    /** Those of one account. */
    List<Transfer> unused(final LocalDate first, final long account) throws IOException {
        return unused(first).stream().filter(transfer -> taken(transfer, account) != 0).toList();
    }

    /** Finds each of some transfers, and then the oldest ones together, that take one of two amounts from an account. */
    static List<List<Transfer>> fitting(final List<Transfer> own, final long account, final long amount, final long other) {
        return Stream.concat(own.stream().map(List::of),
            IntStream.rangeClosed(2, Math.min(own.size(), MOST_PARTS)).mapToObj(count -> own.subList(0, count))).filter(some -> {
                final long sum = taken(some, account);
                return sum != 0 && (sum == amount || sum == other);
            }).toList();
    }

    /** Lets a transfer count for an item. */
    void use(final OpenItem item, final Transfer transfer) {
        unused.remove(transfer);
        reconciliation.corrections().onCharged(item, transfer.id());
        if (!notes.containsKey(transfer.id())) {
            reconciliation.notes().add(transfer.id(), Corrections.uuid(item.id()), item.since());
        }
    }

    private void read(final LocalDate first) throws IOException {
        for (int i = 0; i < cursors.size(); i++) {
            while (cursors.get(i).older != null && !cursors.get(i).reached.isBefore(first)) {
                cursors.set(i, read(cursors.get(i)));
            }
        }
    }

    private Cursor read(final Cursor cursor) throws IOException {
        final Statement.Page page = books.read(cursor.older);
        final Set<UUID> used = reconciliation.suspenseTransfers();
        final List<Transfer> found = new ArrayList<>();
        LocalDate reached = cursor.reached;
        for (final StatementRow row : page == null ? List.<StatementRow>of() : page.rows()) {
            reached = Objects.requireNonNullElse(row.bookDate(), LocalDate.MIN);
            if (row.debitAccountId() == reconciliation.channel().account() || row.creditAccountId() == reconciliation.channel().account()) {
                corrected.merge(Id128.of(row.userData128()), reached, (one, other) -> one.isAfter(other) ? one : other);
            } else if (row.bookDate() != null && row.kind().equals("transfer") && row.refunded() < row.amount() && !isOfDecision(row)
                && !used.contains(row.id()) && seen.add(row.id())) {
                found.add(row);
            }
        }
        notes.putAll(reconciliation.notes().read(found));
        // An item of a date that is not compared keeps its transfer.
        found.removeIf(transfer -> isTaken(transfer) && !reconciliation.knowsItemOf(notes.get(transfer.id())));
        unused.addAll(found);
        unused.sort(Comparator.comparingLong(Transfer::sequence).thenComparingLong(Transfer::timestampNs));
        return new Cursor(page == null ? null : page.next(), reached);
    }

    /** Channels can share an account, and a name can change. */
    private static DecisionTag tag(final Channel channel) {
        return new DecisionTag(OrderNumber.hash(channel.account() + " " + channel.codes()).lo());
    }

    private static UUID id(final UUID item, final long account, final int attempt) {
        return BillRules.id("suanpan decision " + item + ' ' + account + ' ' + attempt);
    }
}
