package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.ChannelNumbers;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Review of one channel's open items. It books those that are facts on their orders, and makes a {@link Break} of each other one that is
 * not decided. Incoming money counts when both the books and a bill have it, and outgoing money as soon as either has it: so each item in
 * which the channel owes less than the books say is withheld. For one use.
 */
final class ChannelReview {
    /** Each item costs some reads. So many of one direction mean a wrong bill. */
    private static final int MOST_ITEMS = 100_000;

    final ChannelReconciliation reconciliation;
    final List<Break> findings = new ArrayList<>();
    /** Ids of all items and exceptions that it has reviewed, also of those that have no finding. */
    final Set<UUID> reviewed = new HashSet<>();

    private final Books books;
    private final Channel channel;
    private final NightReport report;
    private final Owners owners;
    private final RowBookings bookings;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, List<Entry>> byOrder = new HashMap<>();
    private Decisions decisions;
    private long gains;

    /** Item during the review. */
    private static final class Entry {
        final OpenItem item;
        final UUID id;
        Corrections.History history;
        boolean isDecided;
        boolean isWaiting;
        boolean isBooked;
        /** True if a rule will book it unless the next bill ends it. */
        boolean awaitsRule;
        /** True if only an operator can end it. */
        boolean isLeft;
        /** Amount that its accounts lose; negative = they gain it. */
        long loss;
        /** Null = they are not known. */
        Owners.Shares shares;
        boolean hasOwner;
        /** Amounts that merchants have still to give, and the most that they can lose; negative = they get money. */
        Map<Long, Long> dues = Map.of();
        Map<Long, Long> withheld = Map.of();

        Entry(final OpenItem item) {
            this.item = item;
            id = Corrections.uuid(item.id());
        }

        boolean isOpen() {
            return !isDecided && !isBooked;
        }

        boolean isGuess() {
            return loss != 0 && shares != null && shares.isGuess();
        }

        /** Amounts that a decision may move. */
        Map<Long, Long> knownDues() {
            return isGuess() ? Map.of() : dues;
        }
    }

    ChannelReview(final Books books, final ChannelReconciliation reconciliation, final NightReport report) {
        this.books = books;
        this.reconciliation = reconciliation;
        this.report = report;
        channel = reconciliation.channel();
        owners = new Owners(books, reconciliation.orders(), channel.account());
        bookings = new RowBookings(books, reconciliation, owners, report);
    }

    /** Reviews the items and the exceptions. Without the right to book, it changes nothing. */
    ChannelReview run(final boolean mayBook) throws IOException {
        read();
        entries.stream().filter(Entry::isOpen).filter(entry -> entry.history.records().isEmpty()).forEach(entry -> book(entry, mayBook));
        if (mayBook) {
            bookings.noteSteps();
        }
        final List<Entry> open = entries.stream().filter(Entry::isOpen).toList();
        open.forEach(this::divide);
        open.forEach(this::offset);
        open.forEach(this::coverShortfall);
        final LocalDate stop = stop(open);
        open.forEach(entry -> findings.add(finding(entry, lacksOwner(entry) && stop.isBefore(LocalDate.MAX), stop)));
        findings.addAll(reconciliation.exceptions().review(decisions, reconciliation.next(), reviewed));
        return this;
    }

    Decisions decisions() {
        return decisions;
    }

    /** Returns false if it has left out items in our favour. */
    boolean isWhole() {
        return gains <= MOST_ITEMS;
    }

    /** First date that the channel must not confirm. */
    LocalDate next() {
        return findings.stream().filter(Break::stops).map(Break::since).min(LocalDate::compareTo)
            .orElse(reconciliation.next());
    }

    /** Books an item on its order, if it has had no correction. Returns false if that is not possible. */
    boolean book(final UUID item) {
        return entries.stream().filter(entry -> entry.id.equals(item) && entry.history.records().isEmpty()
            && decisions.taken(item).isEmpty()).anyMatch(entry -> bookings.book(entry.item, unconfirmed(entry)));
    }

    /** Returns true if the postings of an item do not tell how much of it each merchant has. */
    boolean isGuess(final UUID item) {
        return entries.stream().anyMatch(entry -> entry.id.equals(item) && entry.isGuess());
    }

    /** Writes the list of open items for people, and shows the booked rows in the sheets of their bills. */
    void writeLists(final NightDirectory directory) throws IOException {
        final Map<UUID, Break> breaks = findings.stream().collect(Collectors.toMap(Break::item, shown -> shown));
        final Map<LocalDate, Map<Kind, Long>> booked = new TreeMap<>();
        NightDirectory.write(directory.file("open-" + channel.name() + ".csv"), OpenItem.COLUMNS, sheet -> {
            for (final Entry entry : entries.stream().filter(each -> !each.isDecided).toList()) {
                entry.item.write(sheet, entry.history.next(), entry.isBooked ? "booked" : breaks.get(entry.id).state().text(),
                    ChronoUnit.DAYS.between(entry.item.since(), report.today()), channel.money().decimals());
                if (entry.isBooked) {
                    booked.computeIfAbsent(entry.item.changed(), _ -> new EnumMap<>(Kind.class))
                        .merge(entry.item.kind(), entry.item.owed(), Long::sum);
                }
            }
        });
        for (final Map.Entry<LocalDate, Map<Kind, Long>> date : booked.entrySet()) {
            new BillSheet(channel, directory, date.getKey()).noteBooked(date.getValue());
        }
    }

    private void read() throws IOException {
        final List<OpenItem> items = new ArrayList<>();
        reconciliation.itemsOf(reconciliation.next().minusDays(1), item -> add(item, items));
        ChannelNumbers.translate(reconciliation.orders().numbers(), items).forEach(item -> entries.add(new Entry(item)));
        decisions = new Decisions(books, channel, Stream.concat(Stream.of(report.today().minusDays(Corrections.WATCHED_DAYS)),
            entries.stream().map(entry -> entry.item.since())).min(LocalDate::compareTo).orElseThrow());
        final Iterator<Corrections.History> histories = new Corrections(books, channel).of(entries.stream().map(entry -> entry.id).toList())
            .iterator();
        for (final Entry entry : entries) {
            final OpenItem item = entry.item;
            entry.history = histories.next();
            entry.isDecided = entry.history.decides(item.owed())
                || entry.history.decidedFormerly(item.owed(), !decisions.taken(entry.id).isEmpty());
            entry.isWaiting = !entry.isDecided && decisions.has(Decisions.waiting(entry.history.next(), shownAmount(entry)));
            entry.isLeft = entry.isWaiting || !entry.history.records().isEmpty() || !decisions.taken(entry.id).isEmpty()
                || (!item.isOnlyOurs() && !RowBookings.hasRule(item));
            reviewed.add(entry.id);
            if (!item.saleNo().isEmpty()) {
                byOrder.computeIfAbsent(item.saleNo(), _ -> new ArrayList<>(1)).add(entry);
            }
        }
    }

    private void add(final OpenItem item, final List<OpenItem> items) {
        if (item.atRisk() >= 0 && ++gains > MOST_ITEMS) {
            return;
        }
        if (items.size() - Math.min(gains, MOST_ITEMS) >= MOST_ITEMS) {
            throw new BadInputException("has too many open items to find the merchants of all, so it confirms nothing. Replace the bill "
                + "that is wrong, or fix the settings by which its rows match");
        }
        items.add(item);
    }

    /** A new row can take back or repeat an item that is left to an operator, so no rule books on such an order. */
    private void book(final Entry entry, final boolean mayBook) {
        final OpenItem item = entry.item;
        entry.isBooked = bookings.isBooked(item);
        if (entry.isBooked || !RowBookings.hasRule(item)) {
            return;
        }
        final boolean isSole = ofOrder(entry).noneMatch(other -> (other.isLeft && !other.isBooked) || mayBeSame(item, other));
        if (!mayBook || (isYoung(item) && item.kind() == Kind.PAYMENT)) { // the next bill can have another attempt
            entry.awaitsRule = isSole && bookings.canBook(item, unconfirmed(entry));
        } else {
            entry.isBooked = isSole && bookings.book(item, unconfirmed(entry));
        }
        entry.isLeft = !entry.isBooked && !entry.awaitsRule;
        if (entry.isLeft && !entry.isWaiting && !isYoung(item)) {
            bookings.advise(item);
        }
    }

    /** A refund that only the books have can be that of a row, in other parts. */
    private static boolean mayBeSame(final OpenItem row, final Entry other) {
        return row.kind() == Kind.REFUND && row.owed() < 0 && other.isOpen() && other.item.kind() == Kind.REFUND && other.item.isOnlyOurs();
    }

    private void divide(final Entry entry) {
        entry.loss = -entry.history.ofMerchants(entry.item.atRisk(), !decisions.taken(entry.id).isEmpty());
        entry.shares = owners.of(entry.item, Math.abs(entry.loss), unconfirmed(entry));
        entry.hasOwner = entry.shares != null;
        if (!entry.hasOwner) {
            entry.shares = owners.ofOtherChannel(entry.item, Math.abs(entry.loss));
        }
        entry.dues = lessTaken(entry, entry.shares == null ? Map.of() : entry.shares.charged());
        entry.withheld = entry.loss > 0 && entry.shares != null ? lessTaken(entry, entry.shares.withheld())
            : new LinkedHashMap<>(entry.dues);
    }

    /**
     * First date on which the losses without an owner exceed the plan's limit; the last of all dates if there is none. A chargeback is
     * always some merchant's, and so is a posting, so the limit is not for them.
     */
    private LocalDate stop(final List<Entry> open) {
        long room = channel.stopAbove();
        for (final Entry entry : open.stream().filter(ChannelReview::lacksOwner).sorted(Comparator.comparing(each -> each.item.since()))
            .toList()) {
            if (entry.loss > room || entry.item.kind() == Kind.CHARGEBACK || entry.item.posting() != null) {
                return entry.item.since();
            }
            room -= entry.loss;
        }
        return LocalDate.MAX;
    }

    private static boolean lacksOwner(final Entry entry) {
        return !entry.hasOwner && entry.loss > 0 && !entry.item.kind().isSummed() && (!entry.isWaiting || entry.item.posting() != null);
    }

    private Break finding(final Entry entry, final boolean isInExcess, final LocalDate stop) {
        final OpenItem item = entry.item;
        final boolean stops = isInExcess && !item.since().isBefore(stop);
        final boolean isCarried = entry.history.records().isEmpty() && (entry.awaitsRule || (item.mayArrive() && isYoung(item)));
        final List<Claim> claims = claims(entry, isCarried);
        final String subject = item.describe() + (entry.history.records().isEmpty() ? "" : " after its correction")
            + (stops ? ", whose merchant is not known" : "");
        return new Break(entry.history.next(), channel.name(), isCarried ? Break.State.CARRIED : Break.State.DIFFERENCE, item.since(),
            subject, channel.money().ledger(), shownAmount(entry), entry.knownDues(), entry.isWaiting && !stops, entry.id, item,
            item.owed() - entry.history.amount(), claims, stops);
    }

    /** Only the claims that a decision would move have the item's amount. The ledger so knows a break whose bill is lost. */
    private List<Claim> claims(final Entry entry, final boolean isCarried) {
        final List<Claim> claims = new ArrayList<>();
        final boolean hasAllDues = entry.dues.entrySet().stream()
            .allMatch(due -> entry.withheld.getOrDefault(due.getKey(), 0L) >= due.getValue());
        entry.withheld.forEach((account, amount) -> {
            final long due = hasAllDues ? entry.knownDues().getOrDefault(account, 0L) : 0;
            claims.add(claim(entry, isCarried, account, due, entry.item.owed()));
            claims.add(claim(entry, isCarried, account, amount - due, 0));
        });
        claims.removeIf(claim -> claim.amount() == 0 || (claim.amount() < 0 && isCarried));
        if (claims.stream().allMatch(claim -> claim.owed() == 0)
            && !(isCarried && claims.isEmpty() && (entry.loss <= 0 || !entry.hasOwner))) {
            claims.add(claim(entry, isCarried, 0, 0, entry.item.owed()));
        }
        return claims;
    }

    private Claim claim(final Entry entry, final boolean isCarried, final long account, final long amount, final long owed) {
        return new Claim(account, amount, cause(entry.item, isCarried), entry.shares == null ? entry.item.since() : entry.shares.date(),
            entry.shares == null ? Claim.NONE : entry.shares.posting(), channel.account(), entry.id, owed, entry.item.since());
    }

    /** Amounts that merchants have still to give of their shares; negative = to get. */
    private Map<Long, Long> lessTaken(final Entry entry, final Map<Long, Long> shares) {
        final Map<Long, Long> rest = new LinkedHashMap<>();
        shares.forEach((account, share) -> rest.put(account, Long.signum(entry.loss) * share));
        rest.keySet().removeIf(account -> !reconciliation.merchants().isPayee(account));
        decisions.taken(entry.id).forEach((account, taken) -> rest.merge(account, -taken, Long::sum));
        rest.values().removeIf(amount -> amount == 0);
        return rest;
    }

    /**
     * If no row confirms any of an order, the refunds that only the books have are part of the same loss, as far as no decision has given
     * them back.
     */
    private void offset(final Entry entry) {
        if (entry.loss > 0 && entry.hasOwner && entry.shares.isWholeSale(entry.item)) {
            ofOrder(entry).filter(other -> other.isOpen() && other.item.isUndoingOfOurs() && other.hasOwner && other.loss < 0)
                .forEach(other -> other.dues.forEach(
                    (account, due) -> entry.withheld.computeIfPresent(account, (_, amount) -> Math.max(0, amount + Math.min(0, due)))));
        }
    }

    /**
     * A seller of a cart can owe more than it holds of the order, for example after a refund. The channel has then not covered what the
     * others hold, so each of them waits with up to that shortfall. The order's first loss withholds that.
     */
    private void coverShortfall(final Entry entry) {
        final BillOrders.Found order = entry.loss > 0 && entry.hasOwner ? entry.shares.order() : null;
        if (order == null || (order.order().payees().size() == 1 && order.sales().count() <= 1)
            || !entry.equals(ofOrder(entry).filter(each -> each.loss > 0 && each.hasOwner).findFirst().orElse(null))) {
            return;
        }
        final Map<Long, Long> held = owners.holdings(order, reconciliation.next());
        final Map<Long, Long> owing = new HashMap<>();
        final Map<Long, Long> withheld = new HashMap<>();
        ofOrder(entry).forEach(each -> {
            decisions.taken(each.id).forEach((account, taken) -> held.merge(account, -taken, Long::sum));
            each.dues.forEach((account, due) -> owing.merge(account, Math.max(0, due), Long::sum));
            each.withheld.forEach((account, amount) -> withheld.merge(account, Math.max(0, amount), Long::sum));
        });
        final long shortfall = owing.entrySet().stream()
            .mapToLong(due -> Math.max(0, due.getValue() - Math.max(0, held.getOrDefault(due.getKey(), 0L)))).sum();
        held.keySet().removeIf(account -> !reconciliation.merchants().isPayee(account));
        held.forEach((account, amount) -> entry.withheld.merge(account,
            Math.clamp(amount - withheld.getOrDefault(account, 0L), 0, shortfall), Long::sum));
    }

    /** Postings of an item's order that no bill has. */
    private Set<UUID> unconfirmed(final Entry entry) {
        return ofOrder(entry).map(other -> other.item).filter(item -> item.hasOurSale() && -item.owed() == item.ourAmount())
            .map(item -> Corrections.uuid(item.posting())).collect(Collectors.toSet());
    }

    /** All items that can be of the same order, with the item itself. */
    private Stream<Entry> ofOrder(final Entry entry) {
        return byOrder.getOrDefault(entry.item.saleNo(), List.of(entry)).stream()
            .filter(other -> other.item.parts().fits(entry.item.parts()));
    }

    private boolean isYoung(final OpenItem item) {
        return !item.since().plusDays(channel.carryDays()).isBefore(reconciliation.next());
    }

    private static long shownAmount(final Entry entry) {
        final long uncorrected = entry.item.owed() - entry.history.amount();
        return uncorrected == 0 ? entry.item.owed() : uncorrected;
    }

    private static Claim.Cause cause(final OpenItem item, final boolean isCarried) {
        if (item.kind() == Kind.PAYMENT || (item.isOnlyOurs() && item.owed() < 0)) {
            return isCarried ? Claim.Cause.SALE_NOT_YET_CONFIRMED : Claim.Cause.SALE_NOT_CONFIRMED;
        }
        return item.kind() == Kind.REFUND ? Claim.Cause.REFUND : Claim.Cause.CHARGEBACK;
    }
}
