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
 * Amounts that merchants lose or gain if one channel is right. One rule decides what is withheld: money in counts when books and bill both
 * have it, and money out as soon as either has it. Equal pairs leave no item, so the books show too much by each item in which the channel
 * owes less, whatever its kind. An item in the merchant's favour makes up for nothing. Only a sale of which the bills confirm nothing
 * shrinks by what the books have given back of it. For one review.
 */
final class Risks {
    /** Each owner costs some reads. So many differences mean a wrong bill, and a further loss stops its date. */
    private static final int MOST_OWNERS = 100_000;
    /** A person can know of a loss so long before its bill. */
    private static final int EARLY_DAYS = 7;

    private final Books books;
    private final ChannelNights nights;
    private final Facts facts;
    private final Bearings bearings;
    private final Map<UUID, Risk> risks = new LinkedHashMap<>();
    /** Items that a posting has ended on a date that is not reconciled. */
    private final Set<Id128> ended = new HashSet<>();
    private final List<Held> held = new ArrayList<>();
    /** Items of each sale, and the items whose shares are known, in the order in which they take transfers. */
    private Collection<List<Risk>> sales;
    private List<Risk> judged;
    private boolean isOverfull;
    private LocalDate unjudged = LocalDate.MAX;
    /** First date whose transfers of persons are judged. */
    private LocalDate explainedFrom = LocalDate.MAX;

    /** Open or corrected item. */
    static final class Risk {
        final OpenItem item;
        /** Null = none is known. */
        final Owner owner;
        final Break.State state;
        final Corrections.Booked corrections;
        /** Amount that its corrections lack. */
        final long uncorrected;
        /** Amounts that merchants lose by it; negative = they gain. */
        private final Map<Long, Owner.Share> shares = new LinkedHashMap<>();
        /** Transfers that count for it. */
        private final List<Transfer> given = new ArrayList<>();
        /** Amounts that merchants have still to give; negative = to get. */
        final Map<Long, Long> dues = new LinkedHashMap<>();
        /** Amounts that are withheld for it, by account. */
        final Map<Long, Held> open = new LinkedHashMap<>();
        /** Merchants whose shares were judged. */
        final Set<Long> merchants = new HashSet<>();
        /** True if a merchant has given or got money for it. */
        boolean isTouched;
        /** Date of its newest transfer. */
        private LocalDate moved = LocalDate.MIN;
        /** True if it is only a transfer of a person that no item explains. */
        boolean isUnexplained;
        /** Amount by which the channel owes more than the books say, as far as the merchants are concerned. */
        long rest;

        private Risk(final OpenItem item, final Owner owner, final Break.State state, final Corrections.Booked corrections,
            final long owed, final long uncorrected) {
            this.item = item;
            this.owner = owner;
            this.state = state;
            this.corrections = corrections;
            this.rest = owed;
            this.uncorrected = uncorrected;
        }

        /** Returns true if nothing is left for a person. */
        boolean isOver() {
            return state == Break.State.IN_SUSPENSE && dues.isEmpty() && open.isEmpty();
        }
    }

    Risks(final Books books, final ChannelNights nights, final Facts facts, final Bearings bearings) {
        this.books = books;
        this.nights = nights;
        this.facts = facts;
        this.bearings = bearings;
    }

    /** Takes an open item. Returns the accounts of its payees, if they are evident. */
    Set<Long> onOpen(final OpenItem item, final boolean isCarried, final Corrections.Booked corrections) {
        if (risks.size() >= MOST_OWNERS) {
            isOverfull = true;
            if (item.atRisk() < 0 && !item.kind().isSummed() && item.since().isBefore(unjudged)) {
                unjudged = item.since();
            }
            return Set.of();
        }
        final Owner own = nights.evidentOwner(item);
        final Risk risk = new Risk(item, own != null ? own : nights.likelyOwner(item),
            isCarried ? Break.State.CARRIED : Break.State.DIFFERENCE, corrections, item.atRisk(), item.owed() - corrections.amount());
        risk.shares.putAll(shares(risk.owner, -risk.rest));
        risks.put(Corrections.uuid(item.id()), risk);
        return own == null ? Set.of() : own.shares().keySet();
    }

    /**
     * Takes an item that has had a correction or a merchant's transfer, unless it is open.
     *
     * @param owed 0 = the present bills do not have it
     */
    void onCorrected(final OpenItem item, final long owed, final Corrections.Booked corrections, final long uncorrected) {
        if (!ended.contains(item.id()) && (owed != 0 || !isOverfull) && !risks.containsKey(Corrections.uuid(item.id()))) {
            final Risk risk = new Risk(item, nights.owner(item), uncorrected == 0 ? Break.State.IN_SUSPENSE : Break.State.DIFFERENCE,
                corrections, owed, uncorrected);
            risk.shares.putAll(shares(risk.owner, -owed));
            risks.put(Corrections.uuid(item.id()), risk);
        }
    }

    /** Takes an item that a posting of a later book date has ended. */
    void onBooked(final OpenItem item, final LocalDate date) {
        ended.add(item.id());
        addBorne(item, item.since(), date);
    }

    /** Takes an item that was open at the end of a book date. Call it after all that are open now. */
    void onEarlier(final OpenItem item, final LocalDate date) {
        final Risk now = risks.get(Corrections.uuid(item.id()));
        if ((now == null || now.rest == 0) && !ended.contains(item.id())) {
            addBorne(item, date, date.plusDays(1));
        }
    }

    /** Returns true if a transfer has moved the money of an item, or can have. Booking it on its order would then move it twice. */
    boolean mayBeBorne(final OpenItem item, final Corrections.Booked corrections) throws IOException {
        final Map<Long, Long> dues = new HashMap<>();
        shares(nights.owner(item), -item.owed()).forEach((account, share) -> dues.put(account, share.borne()));
        final List<Transfer> known = bearings.known(item, corrections, dues.keySet());
        return corrections.amount() != 0 || accounts(known).anyMatch(account -> Bearings.taken(known, account) != 0)
            || stray(item.since(), dues) != null;
    }

    /** Finds a transfer of a person that counts for no item, and has moved money the way that is due; null = there is none. */
    Transfer stray(final LocalDate since, final Map<Long, Long> dues) throws IOException {
        for (final Map.Entry<Long, Long> due : dues.entrySet()) {
            final List<Transfer> unused = bearings.unused(since.minusDays(EARLY_DAYS), due.getKey());
            if (Long.signum(Bearings.taken(unused, due.getKey())) * Long.signum(due.getValue()) > 0) {
                return unused.get(unused.size() - 1);
            }
        }
        return null;
    }

    /** First date of a loss whose owner was not looked up; the last of all dates if there is none. */
    LocalDate unjudged() {
        return unjudged;
    }

    /** Finds what the books have done about the items. Call it after all have come. */
    void prepare() throws IOException {
        final List<Risk> owned = risks.values().stream().filter(risk -> risk.owner != null).toList();
        sales = owned.stream()
            .collect(Collectors.groupingBy(risk -> risk.owner.sale(), LinkedHashMap::new, Collectors.toList())).values();
        owned.stream().filter(risk -> risk.rest < 0).forEach(this::takeSameMovement);
        sales.forEach(this::shrinkUnconfirmed);
        // An item that no bill has needs no owner: all that was transferred for it must go back.
        judged = risks.values().stream().filter(each -> each.owner != null || each.rest == 0)
            .sorted(Comparator.comparing((final Risk each) -> each.state != Break.State.IN_SUSPENSE)
                .thenComparing(each -> each.item.since()))
            .toList();
        for (final Risk risk : judged) {
            findKnown(risk);
        }
    }

    /** Returns true if this review has an item. */
    boolean has(final UUID item) {
        return risks.containsKey(item);
    }

    /** Judges all items, and returns the claims. Call it after the adoptions. */
    List<Held> judge(final LocalDate today) throws IOException {
        bearings.refresh();
        judged.forEach(this::judge);
        Stream.concat(sales.stream(), risks.values().stream().filter(risk -> risk.owner == null).map(List::of))
            .filter(sale -> sale.stream().allMatch(risk -> risk.isOver() && risk.moved.plusDays(Corrections.WATCHED_DAYS).isBefore(today)))
            .forEach(sale -> nights.corrections().retire(sale.stream().map(risk -> risk.item).toList(), today));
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
        bearings.refresh();
        for (final Transfer transfer : bearings.unused(first)) {
            final long account = accounts(List.of(transfer)).findAny().orElse(0L);
            final OpenItem item = OpenItem.unknown(Id128.of(transfer.id()), transfer.bookDate());
            if (!transfer.bookDate().isBefore(nights.next()) || undone.contains(transfer) || isCleared.test(item)
                || risks.containsKey(transfer.id()) || !listed.add(transfer.id())) {
                continue;
            }
            final Risk risk = new Risk(item, null, Break.State.IN_SUSPENSE,
                account == 0 ? null : nights.corrections().booked(transfer.id()), 0, 0);
            if (account == 0) {
                claimIfListed(risk, transfer.creditAccountId(), Bearings.taken(transfer, transfer.debitAccountId()), 0);
                continue;
            }
            final List<Transfer> given = Bearings
                .fitting(bearings.unused(item.since(), account), account, -Bearings.taken(transfer, account), 0)
                .stream().findFirst().orElse(List.of());
            if (!given.isEmpty()) {
                given.forEach(each -> bearings.use(item, each));
                undone.addAll(given);
                bearings.use(item, transfer);
            }
            risk.isUnexplained = true;
            risk.shares.put(account, Owner.Share.NONE);
            risks.put(transfer.id(), risk);
            risk.given.addAll(given);
            risk.given.add(transfer);
            judge(risk);
        }
    }

    /** Items that a person can still decide. */
    List<Risk> undecided() {
        return risks.values().stream().filter(risk -> !risk.isOver()).toList();
    }

    /** Returns true if an earlier claim is judged anew, or its item has ended. An owner that is no longer found ends nothing. */
    boolean hasJudged(final Held earlier) {
        if (earlier.isMargin() && !isOverfull && nights.merchants().mayJoin(earlier.claim().account())) {
            return true;
        }
        final Risk risk = risks.get(earlier.item());
        if (risk == null) {
            return !isOverfull && !(earlier.owed() == 0 && earlier.since().isBefore(explainedFrom) && isOfPerson(earlier.item()));
        }
        final boolean isDenied = earlier.isGain() ? earlier.owed() > 0 && risk.rest <= 0 : risk.rest >= 0;
        return isDenied || risk.merchants.contains(earlier.claim().account());
    }

    private boolean isOfPerson(final UUID id) {
        final Transfer record = books.record(id);
        return Stream.of(record.debitAccountId(), record.creditAccountId())
            .anyMatch(account -> nights.notes().isSuspense(account) && Bearings.taken(record, account) != 0)
            && Bearings.taken(record, nights.channel().account()) == 0;
    }

    private void takeSameMovement(final Risk risk) {
        final LocalDate date = facts.find(risk.item, risk.owner);
        if (date != null) {
            risk.shares.forEach((account, share) -> claim(risk, account, share.withheld(), risk.item.since(), date));
            risk.shares.replaceAll((account, share) -> Owner.Share.NONE);
            risk.rest = 0;
        }
    }

    private void shrinkUnconfirmed(final List<Risk> sale) {
        for (final Risk loss : sale) {
            if (loss.rest < 0 && loss.item.kind() == Kind.PAYMENT
                && -loss.item.owed() == (loss.item.isUndoneSale() ? loss.owner.gross() : loss.item.ourAmount())) {
                for (final Risk gain : sale.stream().filter(each -> each.rest > 0 && each.item.isUndoingOfOurs()).toList()) {
                    offset(gain, gain.owner, -shrink(loss, gain.owner, gain.rest, gain.item.since()));
                }
                facts.takeDebits(loss.owner, (step, amount) -> shrink(loss, loss.owner.of(books, step), amount, step.bookDate()));
            }
        }
    }

    /** Lets a posting of a book date bear a loss, up to an amount, for those who have given its money. Returns what it has borne. */
    private long shrink(final Risk loss, final Owner posting, final long most, final LocalDate date) {
        final long amount = Math.min(most, -loss.rest);
        offset(loss, posting, amount);
        shares(posting, amount).forEach((account, share) -> claim(loss, account, share.borne(), loss.item.since(), date));
        return amount;
    }

    private void offset(final Risk risk, final Owner posting, final long amount) {
        risk.rest += amount;
        shares(posting, -amount).forEach(
            (account, share) -> risk.shares.merge(account, new Owner.Share(share.borne(), share.borne(), share.gross()),
                Owner.Share::plus));
    }

    /** Finds the transfers that name an item. An item that is a person's transfer is left to {@link #judgeTransfers} until it has one. */
    private void findKnown(final Risk risk) throws IOException {
        risk.given.addAll(bearings.known(risk.item, risk.corrections, risk.shares.keySet()));
        risk.given.addAll(bearings.useNoted(risk.item));
        final UUID id = Corrections.uuid(risk.item.id());
        final Transfer own = risk.owner != null ? null
            : bearings.unused(risk.item.since()).stream().filter(each -> each.id().equals(id)).findAny().orElse(null);
        if (own != null && risk.given.isEmpty()) {
            risks.remove(id);
        } else if (own != null) {
            bearings.use(risk.item, own);
            risk.given.add(own);
        }
    }

    /** Asks for the transfers of persons that the items lack. */
    void ask(final Adoptions adoptions) throws IOException {
        bearings.refresh();
        for (final Risk risk : judged) {
            accounts(risk.given).forEach(account -> risk.shares.putIfAbsent(account, Owner.Share.NONE));
            if (risk.owner == null && risk.corrections.amount() != 0 && risk.shares.isEmpty()) {
                // A person can have passed on a correction whose item no bill has.
                final long amount = -risk.corrections.amount();
                final Adoptions.Want want = new Adoptions.Want(bearings, risk.item, risk.corrections, amount, amount, risk.given);
                for (final long account : accounts(bearings.unused(risk.item.since())).toList()) {
                    adoptions.ask(want, account);
                }
            }
            for (final Map.Entry<Long, Owner.Share> share : risk.shares.entrySet()) {
                final long due = due(risk, share.getKey(), risk.given);
                if (due != 0 && risk.state != Break.State.CARRIED) {
                    final long gross = due + share.getValue().gross() - share.getValue().borne();
                    adoptions.ask(new Adoptions.Want(bearings, risk.item, risk.corrections, due, gross, risk.given), share.getKey());
                }
            }
        }
    }

    /** Each account owes its share, less what transfers have taken from it. That is withheld, whatever has made it due. */
    private void judge(final Risk risk) {
        final List<Transfer> given = risk.given;
        accounts(given).forEach(account -> risk.shares.putIfAbsent(account, Owner.Share.NONE));
        given.sort(Comparator.comparingLong(Transfer::sequence));
        risk.moved = given.stream().map(Transfer::bookDate).filter(Objects::nonNull).max(LocalDate::compareTo).orElse(LocalDate.MIN);
        for (final long account : risk.shares.keySet()) {
            risk.merchants.add(account);
            risk.isTouched |= Bearings.taken(given, account) != 0;
            risk.dues.put(account, due(risk, account, given));
        }
        risk.dues.values().removeIf(due -> due == 0);
        final long owed = given.stream().anyMatch(each -> Bearings.isOfDecision(each) && accounts(List.of(each)).findAny().isPresent()) ? 0
            : risk.item.atRisk();
        risk.shares.keySet().forEach(account -> withhold(risk, account, given, owed));
        // What an account does not bear itself is withheld until the others have borne theirs.
        if (risk.rest < 0 && !(risk.isTouched && risk.dues.isEmpty())) {
            risk.shares.forEach((account, share) -> open(risk, account, Math.max(0, share.withheld() - Math.max(0, share.borne())),
                since(risk), owed, true));
        }
        if (risk.rest < 0 && risk.owner != null) {
            risk.owner.divide(-risk.rest).forEach((account, share) -> claimIfListed(risk, account, share.withheld(), owed));
        }
    }

    /** A settlement reads the lists anew, and can pay an account that they have gained since this review. */
    private void claimIfListed(final Risk risk, final long account, final long amount, final long owed) {
        if (amount > 0 && nights.merchants().mayJoin(account)) {
            add(risk, account, amount, since(risk), null, owed, true);
        }
    }

    /** A person can let a payee bear its part before fees, or divide the whole amount in another way. */
    private long due(final Risk risk, final long account, final List<Transfer> given) {
        final Owner.Share share = risk.shares.get(account);
        final long taken = Bearings.taken(given, account);
        final List<Transfer> byHand = given.stream().filter(transfer -> !Bearings.isOfDecision(transfer)).toList();
        final boolean isGross = taken == share.gross() && Bearings.taken(byHand, account) != 0;
        final boolean isWhole = risk.rest != 0 && accounts(byHand).findAny().isPresent()
            && accounts(given).mapToLong(each -> Bearings.taken(given, each)).sum() == -risk.rest;
        return isGross || isWhole ? 0 : share.borne() - taken;
    }

    /** A settlement sees only the transfers up to its cutoff, so each stretch between two has its own claim. */
    private void withhold(final Risk risk, final long account, final List<Transfer> given, final long owed) {
        final long due = risk.dues.getOrDefault(account, 0L);
        long lacking = Math.min(risk.shares.get(account).borne(), due + Bearings.taken(given, account));
        LocalDate since = since(risk);
        for (final Transfer transfer : given) {
            if (Bearings.taken(transfer, account) != 0) {
                claim(risk, account, lacking, since, transfer.bookDate());
                lacking -= Bearings.taken(transfer, account);
                since = transfer.bookDate();
            }
        }
        open(risk, account, due > 0 || risk.state != Break.State.CARRIED ? due : 0, since, owed, false);
    }

    /**
     * Adds an open claim, or a gain.
     *
     * @param owed amount of the item; 0 = a decision has moved money, so only a run that has its bills can decide it again
     */
    private void open(final Risk risk, final long account, final long amount, final LocalDate since, final long owed,
        final boolean isMargin) {
        if (amount != 0) {
            final Held open = add(risk, account, amount, since, null, owed, isMargin);
            if (amount > 0) {
                risk.open.merge(account, open, (one, other) -> one.with(one.claim().amount() + other.claim().amount(), null));
            }
        }
    }

    private void addBorne(final OpenItem item, final LocalDate since, final LocalDate borne) {
        if (item.owed() < 0) {
            final Risk risk = new Risk(item, nights.owner(item), Break.State.DIFFERENCE, null, item.owed(), 0);
            shares(risk.owner, -risk.rest).forEach((account, share) -> claim(risk, account, share.withheld(), since, borne));
        }
    }

    /** Shares of the accounts that a plan pays, in a loss; negative = a gain. The owner can be null. */
    private Map<Long, Owner.Share> shares(final Owner owner, final long loss) {
        final Map<Long, Owner.Share> shares = owner == null ? new HashMap<>() : owner.divide(Math.abs(loss));
        shares.keySet().removeIf(account -> !nights.merchants().has(account));
        shares.replaceAll((account, share) -> loss < 0 ? new Owner.Share(-share.borne(), -share.borne(), -share.gross()) : share);
        return shares;
    }

    /** Merchants that some transfers touch. */
    private Stream<Long> accounts(final List<Transfer> transfers) {
        return transfers.stream().flatMap(transfer -> Stream.of(transfer.debitAccountId(), transfer.creditAccountId())).distinct()
            .filter(account -> account != nights.channel().account() && !nights.notes().isSuspense(account)
                && nights.merchants().has(account));
    }

    private static LocalDate since(final Risk risk) {
        return risk.owner == null ? risk.item.since() : risk.owner.date();
    }

    /** Adds a claim that was borne on a date, if it has an amount. */
    private void claim(final Risk risk, final long account, final long amount, final LocalDate since, final LocalDate borne) {
        if (amount > 0) {
            add(risk, account, amount, since, borne, risk.item.owed(), false);
        }
    }

    private Held add(final Risk risk, final long account, final long amount, final LocalDate since, final LocalDate borne,
        final long owed, final boolean isMargin) {
        final UUID id = Corrections.uuid(risk.item.id());
        final Claim.Cause cause = switch (risk.item.kind()) {
            case PAYMENT -> risk.state == Break.State.CARRIED ? Claim.Cause.SALE_NOT_YET_CONFIRMED : Claim.Cause.SALE_NOT_CONFIRMED;
            case REFUND -> Claim.Cause.REFUND;
            default -> risk.owner == null ? Claim.Cause.SALE_NOT_CONFIRMED : Claim.Cause.CHARGEBACK;
        };
        held.add(new Held(new Claim(account, amount, cause, since, borne, risk.owner == null ? id : risk.owner.posting()), id, owed,
            risk.item.since(), risk.item.changed(), isMargin));
        return held.get(held.size() - 1);
    }
}
