package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Withholding.Held;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.Id128;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Exposure of merchants to the items of one channel: what they lose or gain if the channel is right. One rule decides what is withheld:
 * incoming money counts when both the books and the bill have it, and outgoing money as soon as either has it. So each item in which the
 * channel owes less than the books say is withheld, whatever its kind. An item in the merchant's favour offsets nothing. The one exception
 * is a sale that no bill confirms, if it is the whole order: its refunds in the books reduce it. For one review.
 */
final class Exposures {
    /** Each sale costs some reads. So many breaks mean a wrong bill, and a further loss stops its date. */
    private static final int MOST_SALES = 100_000;
    /** An operator can know of a loss so long before its bill. */
    private static final int EARLY_DAYS = 7;

    private final Books books;
    private final ChannelReconciliation reconciliation;
    private final RowBookings rowBookings;
    private final SuspenseTransfers suspenseTransfers;
    private final Map<UUID, Exposure> exposures = new LinkedHashMap<>();
    /** Items that a posting has ended on a date that is not reconciled. */
    private final Set<Id128> ended = new HashSet<>();
    private final List<Held> held = new ArrayList<>();
    /** Items of each sale, and the items whose shares are known, in the order in which they take transfers. */
    private Collection<List<Exposure>> sales;
    private List<Exposure> judged;
    private boolean isOverfull;
    private LocalDate unjudged = LocalDate.MAX;
    /** First date whose transfers of operators are judged. */
    private LocalDate explainedFrom = LocalDate.MAX;

    /** Open or corrected item. */
    static final class Exposure {
        final OpenItem item;
        /** Null = none is known. */
        final ItemSale itemSale;
        final Break.State state;
        final Corrections.Booked corrections;
        /** Amount that its corrections lack. */
        final long uncorrected;
        /** Amounts that merchants lose by it; negative = they gain. */
        private final Map<Long, ItemSale.Share> shares = new LinkedHashMap<>();
        /** Transfers that count for it. */
        private final List<Transfer> given = new ArrayList<>();
        /** Amounts that merchants have still to give; negative = to get. */
        final Map<Long, Long> dues = new LinkedHashMap<>();
        /** Amounts that are withheld for it, by account. */
        final Map<Long, Held> open = new LinkedHashMap<>();
        /** Merchants whose shares were judged. */
        final Set<Long> merchants = new HashSet<>();
        /** Merchants with money of its order, whether it concerns them or not. */
        private final Set<Long> holders = new HashSet<>();
        /** True if a merchant has given or got money for it. */
        boolean isTouched;
        /** Date of its newest transfer. */
        private LocalDate moved = LocalDate.MIN;
        /** True if it is only a transfer of an operator that no item explains. */
        boolean isUnexplained;
        /** Amount by which the channel owes more than the books say, as far as the merchants are concerned. */
        long rest;

        private Exposure(final OpenItem item, final ItemSale itemSale, final Break.State state, final Corrections.Booked corrections,
            final long owed, final long uncorrected) {
            this.item = item;
            this.itemSale = itemSale;
            this.state = state;
            this.corrections = corrections;
            this.rest = owed;
            this.uncorrected = uncorrected;
        }

        /** Returns true if nothing is left for an operator. */
        boolean isOver() {
            return state == Break.State.IN_SUSPENSE && dues.isEmpty() && open.isEmpty();
        }
    }

    Exposures(final Books books, final ChannelReconciliation reconciliation, final RowBookings rowBookings,
        final SuspenseTransfers suspenseTransfers) {
        this.books = books;
        this.reconciliation = reconciliation;
        this.rowBookings = rowBookings;
        this.suspenseTransfers = suspenseTransfers;
    }

    /** Takes an open item. Returns the accounts of its payees, if they are evident. */
    Set<Long> onOpen(final OpenItem item, final boolean isCarried, final Corrections.Booked corrections) {
        if (exposures.size() >= MOST_SALES) {
            isOverfull = true;
            if (item.atRisk() < 0 && !item.kind().isSummed() && item.since().isBefore(unjudged)) {
                unjudged = item.since();
            }
            return Set.of();
        }
        final ItemSale own = reconciliation.evidentSale(item);
        final Exposure exposure = new Exposure(item, own != null ? own : reconciliation.likelySale(item),
            isCarried ? Break.State.CARRIED : Break.State.DIFFERENCE, corrections, item.atRisk(), item.owed() - corrections.amount());
        exposure.shares.putAll(shares(exposure.itemSale, -exposure.rest));
        exposures.put(Corrections.uuid(item.id()), exposure);
        return own == null ? Set.of() : own.shares().keySet();
    }

    /**
     * Takes an item that has had a correction or a merchant's transfer, unless it is open.
     *
     * @param owed 0 = the present bills do not have it
     */
    void onCorrected(final OpenItem item, final long owed, final Corrections.Booked corrections, final long uncorrected) {
        if (!ended.contains(item.id()) && (owed != 0 || !isOverfull) && !exposures.containsKey(Corrections.uuid(item.id()))) {
            final Exposure exposure = new Exposure(item, reconciliation.itemSale(item),
                uncorrected == 0 ? Break.State.IN_SUSPENSE : Break.State.DIFFERENCE,
                corrections, owed, uncorrected);
            exposure.shares.putAll(shares(exposure.itemSale, -owed));
            exposures.put(Corrections.uuid(item.id()), exposure);
        }
    }

    /** Takes an item that a posting of a later book date has ended. */
    void onBooked(final OpenItem item, final LocalDate date) {
        ended.add(item.id());
        addBorne(item, item.since(), date);
    }

    /** Takes an item that was open at the end of a book date. Call it after all that are open now. */
    void onEarlier(final OpenItem item, final LocalDate date) {
        final Exposure now = exposures.get(Corrections.uuid(item.id()));
        if ((now == null || now.rest == 0) && !ended.contains(item.id())) {
            addBorne(item, date, date.plusDays(1));
        }
    }

    /** Returns true if a transfer has moved the money of an item, or can have. Booking it on its order would then move it twice. */
    boolean mayBeBorne(final OpenItem item, final Corrections.Booked corrections) throws IOException {
        final Map<Long, Long> dues = new HashMap<>();
        shares(reconciliation.itemSale(item), -item.owed()).forEach((account, share) -> dues.put(account, share.charged()));
        final List<Transfer> known = suspenseTransfers.known(item, corrections, dues.keySet());
        return corrections.amount() != 0 || accounts(known).anyMatch(account -> SuspenseTransfers.taken(known, account) != 0)
            || stray(item.since(), dues) != null;
    }

    /** Finds a transfer of an operator that counts for no item, and has moved money the way that is due; null = there is none. */
    Transfer stray(final LocalDate since, final Map<Long, Long> dues) throws IOException {
        for (final Map.Entry<Long, Long> due : dues.entrySet()) {
            final List<Transfer> unused = suspenseTransfers.unused(since.minusDays(EARLY_DAYS), due.getKey());
            if (Long.signum(SuspenseTransfers.taken(unused, due.getKey())) * Long.signum(due.getValue()) > 0) {
                return unused.get(unused.size() - 1);
            }
        }
        return null;
    }

    /** First date of a loss whose sale was not looked up; the last of all dates if there is none. */
    LocalDate unjudged() {
        return unjudged;
    }

    /** Finds what the books have done about the items. Call it after all have come. */
    void prepare() throws IOException {
        final List<Exposure> owned = exposures.values().stream().filter(exposure -> exposure.itemSale != null).toList();
        sales = owned.stream()
            .collect(Collectors.groupingBy(exposure -> exposure.itemSale.sale(), LinkedHashMap::new, Collectors.toList())).values();
        owned.stream().filter(exposure -> exposure.rest < 0).forEach(this::takeSameMovement);
        sales.forEach(this::shrinkUnconfirmed);
        // An item that no bill has needs no known sale: all that was transferred for it must go back.
        judged = exposures.values().stream().filter(each -> each.itemSale != null || each.rest == 0)
            .sorted(Comparator.comparing((final Exposure each) -> each.state != Break.State.IN_SUSPENSE)
                .thenComparing(each -> each.item.since()))
            .toList();
        for (final Exposure exposure : judged) {
            findKnown(exposure);
        }
    }

    /** Returns true if this review has an item. */
    boolean has(final UUID item) {
        return exposures.containsKey(item);
    }

    /** Judges all items, and returns the claims. Call it after the adoptions. */
    List<Held> judge(final LocalDate today) throws IOException {
        suspenseTransfers.refresh();
        judged.forEach(this::judge);
        sales.forEach(this::coverShortfall);
        Stream.concat(sales.stream(), exposures.values().stream().filter(exposure -> exposure.itemSale == null).map(List::of))
            .filter(sale -> sale.stream()
                .allMatch(exposure -> exposure.isOver() && exposure.moved.plusDays(Corrections.WATCHED_DAYS).isBefore(today)))
            .forEach(sale -> reconciliation.corrections().retire(sale.stream().map(exposure -> exposure.item).toList(), today));
        return held;
    }

    /**
     * Makes an item of each transfer between a merchant and the suspense account that counts for none, from a date on. It has the id of
     * the transfer, and its claims join those of {@link #judge}. Call it after all channels are judged.
     *
     * @param listed transfers that other channels have made items of. It gets those of this one
     */
    void judgeTransfers(final LocalDate first, final Predicate<OpenItem> isCleared, final Set<UUID> listed) throws IOException {
        explainedFrom = first;
        final Set<Transfer> undone = new HashSet<>();
        suspenseTransfers.refresh();
        for (final Transfer transfer : suspenseTransfers.unused(first)) {
            final long account = accounts(List.of(transfer)).findAny().orElse(0L);
            final OpenItem item = OpenItem.unknown(Id128.of(transfer.id()), transfer.bookDate());
            if (!transfer.bookDate().isBefore(reconciliation.next()) || undone.contains(transfer) || isCleared.test(item)
                || exposures.containsKey(transfer.id()) || !listed.add(transfer.id())) {
                continue;
            }
            final Exposure exposure = new Exposure(item, null, Break.State.IN_SUSPENSE,
                account == 0 ? null : reconciliation.corrections().booked(transfer.id()), 0, 0);
            if (account == 0) {
                claimIfListed(exposure, transfer.creditAccountId(), SuspenseTransfers.taken(transfer, transfer.debitAccountId()), 0);
                continue;
            }
            final List<Transfer> given = SuspenseTransfers
                .fitting(suspenseTransfers.unused(item.since(), account), account, -SuspenseTransfers.taken(transfer, account), 0)
                .stream().findFirst().orElse(List.of());
            if (!given.isEmpty()) {
                given.forEach(each -> suspenseTransfers.use(item, each));
                undone.addAll(given);
                suspenseTransfers.use(item, transfer);
            }
            exposure.isUnexplained = true;
            exposure.shares.put(account, ItemSale.Share.NONE);
            exposures.put(transfer.id(), exposure);
            exposure.given.addAll(given);
            exposure.given.add(transfer);
            judge(exposure);
        }
    }

    /** Items that an operator can still decide. */
    List<Exposure> undecided() {
        return exposures.values().stream().filter(exposure -> !exposure.isOver()).toList();
    }

    /** Returns true if an earlier claim is judged anew, or its item has ended. A sale that is no longer found ends nothing. */
    boolean hasJudged(final Held earlier) {
        if (earlier.isMargin() && !isOverfull && reconciliation.merchants().mayJoin(earlier.claim().account())) {
            return true;
        }
        final Exposure exposure = exposures.get(earlier.item());
        if (exposure == null) {
            return !isOverfull && !(earlier.owed() == 0 && earlier.since().isBefore(explainedFrom) && isOfPerson(earlier.item()));
        }
        final boolean isDenied = earlier.isGain() ? earlier.owed() > 0 && exposure.rest <= 0 : exposure.rest >= 0;
        return isDenied || exposure.merchants.contains(earlier.claim().account())
            || exposure.holders.contains(earlier.claim().account());
    }

    private boolean isOfPerson(final UUID id) {
        final Transfer record = books.record(id);
        return Stream.of(record.debitAccountId(), record.creditAccountId())
            .anyMatch(account -> reconciliation.notes().isSuspense(account) && SuspenseTransfers.taken(record, account) != 0)
            && SuspenseTransfers.taken(record, reconciliation.channel().account()) == 0;
    }

    private void takeSameMovement(final Exposure exposure) {
        final LocalDate date = rowBookings.find(exposure.item, exposure.itemSale);
        if (date != null) {
            exposure.shares.forEach((account, share) -> claim(exposure, account, share.withheld(), exposure.item.since(), date));
            exposure.shares.replaceAll((account, share) -> ItemSale.Share.NONE);
            exposure.rest = 0;
        }
    }

    private void shrinkUnconfirmed(final List<Exposure> sale) {
        for (final Exposure loss : sale) {
            if (loss.rest < 0 && loss.item.kind() == Kind.PAYMENT && loss.itemSale.isWhollyLost(loss.item)) {
                for (final Exposure gain : sale.stream().filter(each -> each.rest > 0 && each.item.isUndoingOfOurs()).toList()) {
                    offset(gain, gain.itemSale, -shrink(loss, gain.itemSale, gain.rest, gain.item.since()));
                }
                rowBookings.takeDebits(loss.itemSale,
                    (step, amount) -> shrink(loss, loss.itemSale.of(books, step), amount, step.bookDate()));
            }
        }
    }

    /** Charges a loss to a posting of a book date, up to an amount, for those who have given its money. Returns the amount charged. */
    private long shrink(final Exposure loss, final ItemSale posting, final long most, final LocalDate date) {
        final long amount = Math.min(most, -loss.rest);
        offset(loss, posting, amount);
        shares(posting, amount).forEach((account, share) -> claim(loss, account, share.charged(), loss.item.since(), date));
        return amount;
    }

    private void offset(final Exposure exposure, final ItemSale posting, final long amount) {
        exposure.rest += amount;
        shares(posting, -amount).forEach(
            (account, share) -> exposure.shares.merge(account, new ItemSale.Share(share.charged(), share.charged(), share.gross()),
                ItemSale.Share::plus));
    }

    /**
     * Finds the transfers that name an item. An item that is an operator's transfer is left to {@link #judgeTransfers} until it has one.
     */
    private void findKnown(final Exposure exposure) throws IOException {
        exposure.given.addAll(suspenseTransfers.known(exposure.item, exposure.corrections, exposure.shares.keySet()));
        exposure.given.addAll(suspenseTransfers.useNoted(exposure.item));
        final UUID id = Corrections.uuid(exposure.item.id());
        final Transfer own = exposure.itemSale != null ? null
            : suspenseTransfers.unused(exposure.item.since()).stream().filter(each -> each.id().equals(id)).findAny().orElse(null);
        if (own != null && exposure.given.isEmpty()) {
            exposures.remove(id);
        } else if (own != null) {
            suspenseTransfers.use(exposure.item, own);
            exposure.given.add(own);
        }
    }

    /** Asks for the transfers of operators that the items lack. */
    void ask(final TransferAttribution attribution) throws IOException {
        suspenseTransfers.refresh();
        for (final Exposure exposure : judged) {
            accounts(exposure.given).forEach(account -> exposure.shares.putIfAbsent(account, ItemSale.Share.NONE));
            if (exposure.itemSale == null && exposure.corrections.amount() != 0 && exposure.shares.isEmpty()) {
                // An operator can have passed on a correction whose item no bill has.
                final long amount = -exposure.corrections.amount();
                final TransferAttribution.Need need = new TransferAttribution.Need(suspenseTransfers, exposure.item, exposure.corrections,
                    amount, amount, exposure.given);
                for (final long account : accounts(suspenseTransfers.unused(exposure.item.since())).toList()) {
                    attribution.ask(need, account);
                }
            }
            for (final Map.Entry<Long, ItemSale.Share> share : exposure.shares.entrySet()) {
                final long due = due(exposure, share.getKey(), exposure.given);
                if (due != 0 && exposure.state != Break.State.CARRIED) {
                    final long gross = due + share.getValue().gross() - share.getValue().charged();
                    attribution.ask(
                        new TransferAttribution.Need(suspenseTransfers, exposure.item, exposure.corrections, due, gross, exposure.given),
                        share.getKey());
                }
            }
        }
    }

    /** Each account owes its share, less what transfers have taken from it. That is withheld, whatever has made it due. */
    private void judge(final Exposure exposure) {
        final List<Transfer> given = exposure.given;
        accounts(given).forEach(account -> exposure.shares.putIfAbsent(account, ItemSale.Share.NONE));
        given.sort(Comparator.comparingLong(Transfer::sequence));
        exposure.moved = given.stream().map(Transfer::bookDate).filter(Objects::nonNull).max(LocalDate::compareTo).orElse(LocalDate.MIN);
        for (final long account : exposure.shares.keySet()) {
            exposure.merchants.add(account);
            exposure.isTouched |= SuspenseTransfers.taken(given, account) != 0;
            exposure.dues.put(account, due(exposure, account, given));
        }
        exposure.dues.values().removeIf(due -> due == 0);
        final long owed = owed(exposure);
        exposure.shares.keySet().forEach(account -> withhold(exposure, account, given, owed));
        // The part of the others is withheld from an account until they are charged.
        if (exposure.rest < 0 && !(exposure.isTouched && exposure.dues.isEmpty())) {
            exposure.shares
                .forEach((account, share) -> open(exposure, account, Math.max(0, share.withheld() - Math.max(0, share.charged())),
                    since(exposure), owed, true));
        }
        if (exposure.rest < 0 && exposure.itemSale != null) {
            exposure.itemSale.divide(-exposure.rest).forEach((account, share) -> claimIfListed(exposure, account, share.withheld(), owed));
        }
    }

    /** Amount of an item for its claims; 0 = a decision has moved money for it. */
    private long owed(final Exposure exposure) {
        return exposure.given.stream()
            .anyMatch(each -> SuspenseTransfers.isOfDecision(each) && accounts(List.of(each)).findAny().isPresent()) ? 0
                : exposure.item.atRisk();
    }

    /**
     * An account can owe more than it holds of an order, for example after a refund. The channel has then not covered what the others
     * hold, so each of them waits with up to that shortfall until the account is charged.
     */
    private void coverShortfall(final List<Exposure> sale) {
        final ItemSale itemSale = sale.get(0).itemSale;
        final List<Exposure> losses = sale.stream().filter(each -> each.dues.values().stream().anyMatch(due -> due > 0)).toList();
        if (itemSale.order() == null || (itemSale.order().order().payees().size() == 1 && itemSale.order().sales().count() <= 1)) {
            return;
        }
        final Map<Long, Long> holdings = itemSale.holdings(books, reconciliation::hasRead);
        holdings.keySet().removeIf(account -> !reconciliation.merchants().has(account));
        sale.forEach(each -> each.holders.addAll(holdings.keySet()));
        holdings
            .replaceAll((account, amount) -> amount - sale.stream().mapToLong(each -> SuspenseTransfers.taken(each.given, account)).sum());
        final Map<Long, Long> owing = new HashMap<>();
        losses.forEach(each -> each.dues.forEach((account, due) -> owing.merge(account, Math.max(0, due), Long::sum)));
        final long shortfall = owing.entrySet().stream()
            .mapToLong(due -> Math.max(0, due.getValue() - Math.max(0, holdings.getOrDefault(due.getKey(), 0L)))).sum();
        holdings.forEach((account, amount) -> {
            final long free = amount - sale.stream().map(each -> each.open.get(account)).filter(Objects::nonNull)
                .mapToLong(open -> open.claim().amount()).sum();
            if (shortfall > 0 && free > 0) {
                open(losses.get(0), account, Math.min(shortfall, free), since(losses.get(0)), owed(losses.get(0)), true);
            }
        });
    }

    /** A settlement reads the lists anew, and can pay an account that they have gained since this review. */
    private void claimIfListed(final Exposure exposure, final long account, final long amount, final long owed) {
        if (amount > 0 && reconciliation.merchants().mayJoin(account)) {
            add(exposure, account, amount, since(exposure), null, owed, true);
        }
    }

    /** An operator can charge a payee its part before fees, or divide the whole amount in another way. */
    private long due(final Exposure exposure, final long account, final List<Transfer> given) {
        final ItemSale.Share share = exposure.shares.get(account);
        final long taken = SuspenseTransfers.taken(given, account);
        final List<Transfer> byHand = given.stream().filter(transfer -> !SuspenseTransfers.isOfDecision(transfer)).toList();
        final boolean isGross = taken == share.gross() && SuspenseTransfers.taken(byHand, account) != 0;
        final boolean isWhole = exposure.rest != 0 && accounts(byHand).findAny().isPresent()
            && accounts(given).mapToLong(each -> SuspenseTransfers.taken(given, each)).sum() == -exposure.rest;
        return isGross || isWhole ? 0 : share.charged() - taken;
    }

    /** A settlement sees only the transfers up to its cutoff, so each stretch between two has its own claim. */
    private void withhold(final Exposure exposure, final long account, final List<Transfer> given, final long owed) {
        final long due = exposure.dues.getOrDefault(account, 0L);
        long lacking = Math.min(exposure.shares.get(account).charged(), due + SuspenseTransfers.taken(given, account));
        LocalDate since = since(exposure);
        for (final Transfer transfer : given) {
            if (SuspenseTransfers.taken(transfer, account) != 0) {
                claim(exposure, account, lacking, since, transfer.bookDate());
                lacking -= SuspenseTransfers.taken(transfer, account);
                since = transfer.bookDate();
            }
        }
        open(exposure, account, due > 0 || exposure.state != Break.State.CARRIED ? due : 0, since, owed, false);
    }

    /**
     * Adds an open claim, or a gain.
     *
     * @param owed amount of the item; 0 = a decision has moved money, so only a run that has its bills can decide it again
     */
    private void open(final Exposure exposure, final long account, final long amount, final LocalDate since, final long owed,
        final boolean isMargin) {
        if (amount != 0) {
            final Held open = add(exposure, account, amount, since, null, owed, isMargin);
            if (amount > 0) {
                exposure.open.merge(account, open, (one, other) -> one.with(one.claim().amount() + other.claim().amount(), null));
            }
        }
    }

    private void addBorne(final OpenItem item, final LocalDate since, final LocalDate charged) {
        if (item.owed() < 0) {
            final Exposure exposure = new Exposure(item, reconciliation.itemSale(item), Break.State.DIFFERENCE, null, item.owed(), 0);
            shares(exposure.itemSale, -exposure.rest)
                .forEach((account, share) -> claim(exposure, account, share.withheld(), since, charged));
        }
    }

    /** Shares of the accounts that a plan pays, in a loss; negative = a gain. The sale can be null. */
    private Map<Long, ItemSale.Share> shares(final ItemSale itemSale, final long loss) {
        final Map<Long, ItemSale.Share> shares = itemSale == null ? new HashMap<>() : itemSale.divide(Math.abs(loss));
        shares.keySet().removeIf(account -> !reconciliation.merchants().has(account));
        shares.replaceAll((account, share) -> loss < 0 ? new ItemSale.Share(-share.charged(), -share.charged(), -share.gross()) : share);
        return shares;
    }

    /** Merchants that some transfers touch. */
    private Stream<Long> accounts(final List<Transfer> transfers) {
        return transfers.stream().flatMap(transfer -> Stream.of(transfer.debitAccountId(), transfer.creditAccountId())).distinct()
            .filter(account -> account != reconciliation.channel().account() && !reconciliation.notes().isSuspense(account)
                && reconciliation.merchants().has(account));
    }

    private static LocalDate since(final Exposure exposure) {
        return exposure.itemSale == null ? exposure.item.since() : exposure.itemSale.date();
    }

    /** Adds a claim that was charged on a date, if it has an amount. */
    private void claim(final Exposure exposure, final long account, final long amount, final LocalDate since, final LocalDate charged) {
        if (amount > 0) {
            add(exposure, account, amount, since, charged, exposure.item.owed(), false);
        }
    }

    private Held add(final Exposure exposure, final long account, final long amount, final LocalDate since, final LocalDate charged,
        final long owed, final boolean isMargin) {
        final UUID id = Corrections.uuid(exposure.item.id());
        final Claim.Cause cause = switch (exposure.item.kind()) {
            case PAYMENT -> exposure.state == Break.State.CARRIED ? Claim.Cause.SALE_NOT_YET_CONFIRMED : Claim.Cause.SALE_NOT_CONFIRMED;
            case REFUND -> Claim.Cause.REFUND;
            default -> exposure.itemSale == null ? Claim.Cause.SALE_NOT_CONFIRMED : Claim.Cause.CHARGEBACK;
        };
        held.add(new Held(new Claim(account, amount, cause, since, charged, exposure.itemSale == null ? id : exposure.itemSale.posting()),
            id, owed,
            exposure.item.since(), exposure.item.changed(), isMargin));
        return held.get(held.size() - 1);
    }
}
