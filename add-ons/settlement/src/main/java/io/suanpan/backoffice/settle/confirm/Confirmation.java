package io.suanpan.backoffice.settle.confirm;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Checkpoint;
import io.suanpan.backoffice.settle.stored.Sources;
import io.suanpan.backoffice.settle.stored.Stops;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Next chain of one account. It confirms each sum of its {@link Gains} that is due and reconciled, and sets the withheld amount to the sum
 * of its claims. Unconfirmed money that neither explains stays as it is. It reads nothing. For one use.
 */
public final class Confirmation {
    /** Forgotten postings have no date, so an operator's word on them counts for some days. */
    private static final int FORGOTTEN_DAYS = 7;
    private static final Comparator<Gains.Key> OLDEST_FIRST = Comparator.comparing(Gains.Key::date).thenComparingLong(Gains.Key::source);

    /** Empty = nothing changes. */
    public final List<Command> commands = new ArrayList<>();
    /** Money that is due, and stays unconfirmed. */
    public final List<Claim> waiting = new ArrayList<>();
    /** Amount by which the chain raises {@code unconfirmed}. */
    public long change;

    /** Sum of the {@link Gains#sales} whose sums stay unconfirmed. */
    public long openSales;

    /** True if a sale that is not due has gone back, and makes up for that once it is reconciled. */
    public boolean awaitsGivenBack;

    /** True if the chain has no room for all sums that are due and reconciled. */
    public boolean leavesSums;

    /** Reason why the commands must not be sent; null = there is none. */
    public String problem;

    private final Account account;
    private final Gains gains;
    private final Sources sources;
    private final SourceKinds kinds;
    private final LocalDate closed;
    private final Checkpoint last;
    private final SortedMap<Gains.Key, Long> open = new TreeMap<>(OLDEST_FIRST);
    private final List<Row> rows = new ArrayList<>();
    private long withheld;

    /** Null as date = it is of no sum. */
    private record Row(long source, LocalDate date, long change) {}

    /**
     * Calculates the chain.
     *
     * @param claims those on the account
     * @param closed a book date that is closed, and is not before the cutoff
     * @param number that of the chain
     */
    Confirmation(final Account account, final Gains gains, final Sources sources, final List<Claim> claims, final SourceKinds kinds,
        final LocalDate closed, final int number) {
        this.account = account;
        this.gains = gains;
        this.sources = sources;
        this.kinds = kinds;
        this.closed = closed;
        last = gains.chainRow == null ? new Checkpoint(0, 0, LocalDate.EPOCH, 0) : Checkpoint.of(gains.chainRow);
        withheld = last.withheld();
        final long unconfirmed = gains.newest == null ? account.unconfirmed() : gains.newest.unconfirmed();
        final long stopped = Math.min(unconfirmed, gains.stops.values().stream().reduce(0L, Math::addExact));
        explain(unconfirmed - stopped);
        confirm();
        confirmGivenBack();
        withhold(claims);
        write(number);
        // Forgotten money can be of sales.
        open.forEach((key, amount) -> openSales += key.source() == kinds.forgotten ? amount : gains.sales.getOrDefault(key, 0L));
        problem = commands.size() <= Checkpoint.MOST_ROWS ? gains.problem
            : "has money from too many sources. List the codes of its payers in sources-without-bills, or give it a payday";
        if (problem != null) {
            waiting.clear();
        }
        lift(stopped);
    }

    /** Makes the sums agree with the balance. What others have confirmed is taken off them, so that nothing is confirmed twice. */
    private void explain(final long unconfirmed) {
        final Set<LocalDate> regrouped = new HashSet<>();
        gains.open.forEach((key, amount) -> {
            if (amount < 0) { // the kind of its source has changed
                regrouped.add(key.date());
            } else if (amount > 0 && !key.date().isBefore(last.firstOpen())) {
                open.put(key, amount);
            }
        });
        long excess = open.values().stream().reduce(withheld, Math::addExact) - unconfirmed;
        if (excess < 0 && gains.truncatedAtNs != 0) {
            final LocalDate date = Collections
                .min(List.of(closed.minusDays(FORGOTTEN_DAYS), Collections.max(List.of(gains.cutoff, LocalDate.EPOCH))));
            open.merge(new Gains.Key(date, kinds.of(kinds.forgotten)), -excess, Math::addExact);
        }
        excess = take(excess, key -> regrouped.contains(key.date()) && isConfirmed(key)); // not in place of a sum that waits
        excess = take(excess, key -> regrouped.contains(key.date()) && key.source() != kinds.mirror); // whose kind does not change
        excess = take(excess, key -> gains.confirmedByOthers.contains(key.source()) || regrouped.contains(key.date()));
        withheld -= Math.max(0, take(excess, _ -> true));
    }

    /** Takes an amount off some sums, oldest first, and returns the rest. Two rows that cancel each other tell that to the next reader. */
    private long take(final long amount, final Predicate<Gains.Key> which) {
        long rest = amount;
        for (final Map.Entry<Gains.Key, Long> sum : open.entrySet()) {
            if (rest > 0 && which.test(sum.getKey())) {
                final long part = Math.min(rest, sum.getValue());
                sum.setValue(sum.getValue() - part);
                rest -= part;
                rows.add(new Row(sum.getKey().source(), null, part));
                rows.add(new Row(sum.getKey().source(), sum.getKey().date(), -part));
            }
        }
        open.values().removeIf(left -> left == 0);
        return rest;
    }

    private void confirm() {
        gains.carried.forEach((key, amount) -> {
            if (!isConfirmed(key)) {
                rows.add(new Row(key.source(), key.date(), amount));
                open.merge(key, amount, Math::addExact);
            }
        });
        final Map<List<Object>, Claim> bySource = new LinkedHashMap<>();
        for (final Gains.Key key : List.copyOf(open.keySet())) {
            if (!isConfirmed(key) && !key.date().isAfter(gains.cutoff)) {
                final Claim.Cause cause = sources.awaits(key.source(), key.date(), closed) ? Claim.Cause.BILL_AWAITED
                    : Claim.Cause.NOT_RECONCILED;
                bySource.merge(List.of(key.source(), cause),
                    Claim.ofDates(account.id(), open.get(key), cause, key.source(), key.date(),
                        key.source() == kinds.forgotten ? closed : key.date()),
                    Claim::plus);
            } else if (isConfirmed(key) && rows.size() < Checkpoint.MOST_ROWS - 1) {
                rows.add(new Row(key.source(), key.date(), -open.remove(key)));
            } else {
                leavesSums |= isConfirmed(key);
            }
        }
        waiting.addAll(bySource.values());
    }

    private boolean isConfirmed(final Gains.Key key) {
        return !key.date().isAfter(gains.cutoff) && isReconciled(key);
    }

    private boolean isReconciled(final Gains.Key key) {
        return key.source() == kinds.unbilled || sources.covers(key.source(), key.date());
    }

    /** A refund counts at once, so the part of its own sale that it has taken back needs evidence, and no payday. */
    private void confirmGivenBack() {
        for (final Gains.Key key : gains.cutoff.equals(LocalDate.MIN) ? List.<Gains.Key>of() : List.copyOf(open.keySet())) {
            final long back = gains.givenBack.getOrDefault(key, 0L);
            final long part = Math.min(back, open.get(key) - (gains.notDue.getOrDefault(key, 0L) - back));
            if (part > 0 && isReconciled(key) && !key.date().isAfter(closed) && rows.size() < Checkpoint.MOST_ROWS - 1) {
                rows.add(new Row(key.source(), key.date(), -part));
                open.compute(key, (_, amount) -> amount == part ? null : amount - part);
            } else {
                awaitsGivenBack |= part > 0;
            }
        }
    }

    /** Returns true if the sum that has the sale of a claim is due and reconciled. Only the claim then stands against that sale. */
    public boolean isConfirmedButFor(final Claim claim) {
        return isConfirmed(keyOf(claim));
    }

    private Gains.Key keyOf(final Claim claim) {
        return new Gains.Key(claim.since(), kinds.hasBills() ? claim.source() : kinds.unbilled);
    }

    /** A claim on a sale needs nothing as far as the sum of that sale stays unconfirmed. */
    private void withhold(final List<Claim> claims) {
        final Map<Gains.Key, Long> unclaimed = new HashMap<>(open);
        long target = 0;
        for (final Claim claim : claims) {
            final Gains.Key key = keyOf(claim);
            final long covered = claim.cause().isSale() ? Math.min(claim.amount(), unclaimed.getOrDefault(key, 0L)) : 0;
            unclaimed.merge(key, -covered, Long::sum);
            target = Math.addExact(target, claim.amount() - covered);
            if (claim.amount() > covered) {
                waiting.add(claim.withAmount(claim.amount() - covered));
            }
        }
        final Gains.Key doubted = gains.start == null ? null : gains.retracted;
        final long unpaid = Math.max(0, Books.free(account) - account.unconfirmed()) + Math.max(0, withheld - target);
        if (doubted != null && unpaid > 0 && sources.awaits(doubted.source(), doubted.date(), closed)) {
            waiting.add(Claim.ofDates(account.id(), unpaid, Claim.Cause.BILL_AWAITED, doubted.source(), doubted.date(), doubted.date()));
            target = Math.addExact(target, unpaid);
        }
        // The node can have forgotten the claims. Only a payday releases money, because it also keeps the reserve.
        if (sources.version() < last.version() || gains.cutoff.equals(LocalDate.MIN)) {
            target = Math.max(target, withheld);
        }
        // A row of each date keeps the withheld amount in a history that forgets.
        if (target != withheld
            || (rows.isEmpty() && (gains.chainRow == null || (target > 0 && !gains.chainRow.bookDate().isAfter(closed))))) {
            rows.add(new Row(kinds.unbilled, null, target - withheld));
        }
        withheld = target;
    }

    private void write(final int number) {
        final boolean lacksRows = open.keySet().stream().anyMatch(key -> key.source() == kinds.forgotten);
        final LocalDate first = Collections
            .min(Stream.concat(open.keySet().stream().map(Gains.Key::date), Stream.of(closed.plusDays(1))).toList());
        final Checkpoint next = new Checkpoint(number, withheld,
            lacksRows ? last.firstOpen() : Collections.max(List.of(last.firstOpen(), first)), Math.max(last.version(), sources.version()));
        for (final Row row : rows) {
            commands.add(next.row(account, commands.size(), row.source, row.date, row.change));
            change += row.change;
        }
    }

    /** Others can have confirmed a part of what was stopped. */
    private void lift(final long stopped) {
        long rest = stopped;
        for (final Map.Entry<UUID, Long> stop : gains.stops.entrySet()) {
            if (stop.getValue() > 0) {
                commands.add(Stops.lift(account, stop.getKey(), Math.min(rest, stop.getValue())));
                rest = Math.max(0, rest - stop.getValue());
            }
        }
        change -= stopped;
    }
}
