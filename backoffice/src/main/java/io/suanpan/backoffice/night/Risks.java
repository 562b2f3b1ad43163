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
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Amounts that merchants lose or gain if one channel is right. One rule decides what is withheld: money in counts when books and bill both
 * have it, and money out as soon as either has it. Equal pairs leave no item, so the books show too much by each item in which the channel
 * owes less, whatever its kind. An item in the merchant's favour makes up for nothing. Only a sale of which the bills confirm nothing
 * shrinks by what the books have given back of it. For one review.
 */
final class Risks {
    /** Each owner costs some reads. So many differences mean a wrong bill, and the others count as having none. */
    private static final int MOST_OWNERS = 100_000;

    private final ChannelNights nights;
    private final Facts facts;
    private final Bearings bearings;
    private final Map<UUID, Risk> risks = new LinkedHashMap<>();
    /** Items that a posting has ended on a date that is not reconciled. */
    private final Set<Id128> ended = new HashSet<>();
    private final List<Held> held = new ArrayList<>();
    private boolean isOverfull;

    /** Open or corrected item. */
    static final class Risk {
        final OpenItem item;
        /** Null = none is known. */
        final Owner owner;
        final Break.State state;
        final Corrections.Booked corrections;
        /** Amount that its corrections lack. */
        final long uncorrected;
        /** Amounts that merchants have still to give; negative = to get. */
        final Map<Long, Long> dues = new LinkedHashMap<>();
        final List<Held> open = new ArrayList<>();
        /** Merchants whose shares were judged. */
        final Set<Long> merchants = new HashSet<>();
        /** True if a merchant has given or got money for it. */
        boolean isTouched;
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

    Risks(final Books books, final ChannelNights nights, final Facts facts) {

        this.nights = nights;
        this.facts = facts;
        bearings = new Bearings(books, nights);
    }

    /** Takes an open item. Returns the accounts of its payees. */
    Set<Long> onOpen(final OpenItem item, final boolean isCarried, final Corrections.Booked corrections) {
        if (risks.size() >= MOST_OWNERS) {
            isOverfull = true;
            return Set.of();
        }
        final Risk risk = new Risk(item, nights.owner(item), isCarried ? Break.State.CARRIED : Break.State.DIFFERENCE, corrections,
            item.owed(), item.owed() - corrections.amount());
        risks.put(Corrections.uuid(item.id()), risk);
        return risk.owner == null ? Set.of() : risk.owner.shares().keySet();
    }

    /**
     * Takes an item that has had a correction or a merchant's transfer, unless it is open.
     *
     * @param owed 0 = the present bills do not have it
     */
    void onCorrected(final OpenItem item, final long owed, final Corrections.Booked corrections, final long uncorrected) {
        if (!ended.contains(item.id()) && (owed != 0 || !isOverfull)) {
            risks.computeIfAbsent(Corrections.uuid(item.id()), id -> new Risk(item, nights.owner(item),
                uncorrected == 0 ? Break.State.IN_SUSPENSE : Break.State.DIFFERENCE, corrections, owed, uncorrected));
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
        final Owner owner = nights.owner(item);
        final int sign = -Long.signum(item.owed());
        for (final Map.Entry<Long, Owner.Share> share : shares(item, owner, item.owed()).entrySet()) {
            if (bearings.known(item, corrections, share.getKey()).amount() != 0
                || bearings.find(item, share.getKey(), sign * share.getValue().borne(), sign * share.getValue().gross()) != null) {
                return true;
            }
        }
        return corrections.amount() != 0;
    }

    /** Judges all items, and returns the claims. */
    List<Held> judge(final LocalDate today) throws IOException {
        final List<Risk> owned = risks.values().stream().filter(risk -> risk.owner != null).toList();
        final Collection<List<Risk>> sales = owned.stream()
            .collect(Collectors.groupingBy(risk -> risk.owner.sale(), LinkedHashMap::new, Collectors.toList())).values();
        owned.stream().filter(risk -> risk.rest < 0).forEach(this::takeSameMovement);
        sales.forEach(this::shrinkUnconfirmed);
        // A transfer to the suspense account is first that of the oldest item in it.
        for (final Risk risk : owned.stream().sorted(Comparator.comparing((final Risk each) -> each.state != Break.State.IN_SUSPENSE)
            .thenComparing(each -> each.item.since())).toList()) {
            judge(risk);
        }
        Stream.concat(sales.stream(), risks.values().stream().filter(risk -> risk.owner == null).map(List::of))
            .filter(sale -> sale.stream().allMatch(Risk::isOver))
            .forEach(sale -> nights.corrections().retire(sale.stream().map(risk -> risk.item).toList(), today));
        return held;
    }

    /** Items that a person can still decide. */
    List<Risk> undecided() {
        return risks.values().stream().filter(risk -> !risk.isOver()).toList();
    }

    /** Returns true if an earlier claim is judged anew, or its item has ended. An owner that is no longer found ends nothing. */
    boolean hasJudged(final Held earlier) {
        final Risk risk = risks.get(earlier.item());
        return risk == null ? !isOverfull : risk.merchants.contains(earlier.claim().account()) || (!earlier.isGain() && risk.rest >= 0);
    }

    private void takeSameMovement(final Risk risk) {
        final LocalDate date = facts.find(risk.item, risk.owner);
        if (date != null) {
            shrink(risk, -risk.rest, date);
        }
    }

    private void shrinkUnconfirmed(final List<Risk> sale) {
        for (final Risk loss : sale) {
            if (loss.rest < 0 && loss.item.kind() == Kind.PAYMENT
                && -loss.item.owed() == (loss.item.isUndoneSale() ? loss.owner.gross() : loss.item.ourAmount())) {
                sale.stream().filter(gain -> gain.rest > 0 && gain.item.isUndoingOfOurs())
                    .forEach(gain -> gain.rest -= shrink(loss, gain.rest, gain.item.since()));
                facts.takeDebits(loss.owner, (amount, date) -> shrink(loss, amount, date));
            }
        }
    }

    /** Lets a posting of a book date bear a loss, up to an amount. Returns what it has borne. */
    private long shrink(final Risk loss, final long most, final LocalDate date) {
        final long amount = Math.min(most, -loss.rest);
        loss.rest += amount;
        shares(loss.item, loss.owner, amount)
            .forEach((account, share) -> claim(loss.item, loss.owner, loss.state, account, share.withheld(), loss.item.since(), date));
        return amount;
    }

    private void judge(final Risk risk) throws IOException {
        final Map<Long, Owner.Share> shares = shares(risk.item, risk.owner, risk.rest);
        for (final Map.Entry<Long, Owner.Share> share : shares.entrySet()) {
            judge(risk, share.getKey(), share.getValue());
        }
        for (final Map.Entry<Long, Owner.Share> share : risk.rest < 0 ? shares.entrySet() : Set.<Map.Entry<Long, Owner.Share>>of()) {
            // What an account does not bear itself is withheld until the others have borne theirs.
            final long beyond = risk.isTouched && risk.dues.isEmpty() ? 0 : share.getValue().withheld() - share.getValue().borne();
            final Held open = claim(risk.item, risk.owner, risk.state, share.getKey(),
                Math.max(0, risk.dues.getOrDefault(share.getKey(), 0L)) + beyond, risk.owner.date(), null);
            if (open != null) {
                risk.open.add(open);
            }
        }
        risk.merchants.addAll(shares.keySet());
        risk.dues.forEach((account, due) -> {
            if (due < 0 && risk.state != Break.State.CARRIED) {
                add(risk.item, risk.owner, risk.state, account, due, risk.owner.date(), null);
            }
        });
    }

    private void judge(final Risk risk, final long account, final Owner.Share share) throws IOException {
        final long target = -Long.signum(risk.rest) * share.borne();
        final long gross = -Long.signum(risk.rest) * share.gross();
        Bearings.Sum given = bearings.known(risk.item, risk.corrections, account);
        if (given.amount() != target && given.amount() != gross && risk.state != Break.State.CARRIED) {
            final Transfer found = bearings.find(risk.item, account, target - given.amount(), gross - given.amount());
            if (found != null) {
                bearings.use(risk.item, found);
                given = given.plus(found, account);
            }
        }
        risk.isTouched |= given.amount() != 0;
        if (given.amount() != target && given.amount() != gross) {
            risk.dues.put(account, target - given.amount());
        }
        claim(risk.item, risk.owner, risk.state, account, Math.min(target, given.amount()), risk.owner.date(), given.date());
    }

    private void addBorne(final OpenItem item, final LocalDate since, final LocalDate borne) {
        final Owner owner = item.owed() < 0 && held.size() < MOST_OWNERS ? nights.owner(item) : null;
        shares(item, owner, item.owed())
            .forEach((account, share) -> claim(item, owner, Break.State.DIFFERENCE, account, share.withheld(), since, borne));
    }

    /** Shares of the accounts that a plan pays. The owner can be null. */
    private Map<Long, Owner.Share> shares(final OpenItem item, final Owner owner, final long amount) {
        final Map<Long, Owner.Share> shares = owner == null ? new HashMap<>() : owner.divide(Math.abs(amount), item.kind() == Kind.PAYMENT);
        shares.keySet().removeIf(account -> !nights.merchants().has(account));
        return shares;
    }

    /** Adds a claim and returns it; null = it has no amount. */
    private Held claim(final OpenItem item, final Owner owner, final Break.State state, final long account, final long amount,
        final LocalDate since, final LocalDate borne) {
        return amount <= 0 ? null : add(item, owner, state, account, amount, since, borne);
    }

    private Held add(final OpenItem item, final Owner owner, final Break.State state, final long account, final long amount,
        final LocalDate since, final LocalDate borne) {
        final Claim.Cause cause = switch (item.kind()) {
            case PAYMENT -> state == Break.State.CARRIED ? Claim.Cause.SALE_NOT_YET_CONFIRMED : Claim.Cause.SALE_NOT_CONFIRMED;
            case REFUND -> Claim.Cause.REFUND;
            default -> Claim.Cause.CHARGEBACK;
        };
        held.add(new Held(new Claim(account, amount, cause, since, borne, owner.posting()), Corrections.uuid(item.id()), item.owed(),
            item.since(), item.changed()));
        return held.get(held.size() - 1);
    }
}
