package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.parts.Receiver;
import io.suanpan.engine.command.Id128;
import io.suanpan.input.bill.KeyParts;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the differences of a book date with the items that earlier dates have left open, and passes on what is open afterwards. Both
 * come in the order of their keys, so only the items of one key are in memory. For one use.
 */
public final class CarryOver implements Match.Listener {
    /** Most items of one key that are compared with each other. Any others stay open. */
    private static final int MOST_OF_A_KEY = 10_000;

    private final ReconcileSettings context;
    private final Source earlier;
    private final Receiver<OpenItem> open;
    /** Differences of the date that have the present key. */
    private final List<Match> ofKey = new ArrayList<>();
    /** Items and differences of the step that is being compared. */
    private final List<OpenItem> items = new ArrayList<>();
    private final List<Match> matches = new ArrayList<>();
    private final Set<Kind> booked;
    /** Items of the kinds whose sums are compared, oldest first: at most one for each date and kind. */
    private final List<OpenItem> summed = new ArrayList<>();
    private final Earlier books;
    private final PendingRows pending;
    private BillSums sums;
    private OrderControls controls;
    private OpenItem next;
    private long arrived;

    /** Items in the order in which an earlier date has passed them on. */
    @FunctionalInterface
    public interface Source {
        /** Null = there are no more. */
        OpenItem next() throws IOException;
    }

    /** Earlier book dates, beyond their open items. */
    public interface Earlier {
        /** Counts the movements of a row that the books have from earlier dates, less their failures. */
        int standing(Kind kind, KeyParts parts, String number, Id128 key, long amount);
    }

    /**
     * Begins with the items that were open before this book date.
     *
     * @param booked  kinds whose sums leave no item
     * @param books   lets a failure count, although an earlier bill has confirmed its sale or refund
     * @param pending rows of earlier dates that those of the bill can end
     */
    public CarryOver(final ReconcileSettings context, final Set<Kind> booked, final Earlier books, final PendingRows pending,
        final Source earlier, final Receiver<OpenItem> open) throws IOException {
        this.context = context;
        this.booked = booked;
        this.books = books;
        this.pending = pending;
        this.earlier = earlier;
        this.open = open;
        next = advance();
    }

    /** Number of earlier items that this date has ended. */
    public long arrived() {
        return arrived;
    }

    @Override
    public void onMatch(final Match match) throws IOException {
        if (!ofKey.isEmpty() && (ofKey.size() == MOST_OF_A_KEY || !key(ofKey.getFirst()).equals(key(match)))) {
            endKey();
        }
        ofKey.add(match);
    }

    @Override
    public void flush() throws IOException {
        if (!ofKey.isEmpty()) {
            endKey();
        }
        while (next != null) {
            compareKey(key(next.match()), List.of());
        }
        for (final Kind kind : List.of(Kind.FEE, Kind.REMITTANCE)) {
            compareSums(kind);
        }
    }

    void onSums(final BillSums ofBill, final OrderControls ofOrders) {
        sums = ofBill;
        controls = ofOrders;
    }

    /** Takes a row of the bill before the matching gets it. Any thread. */
    void onRow(final Row row) {
        pending.onRow(row);
    }

    private void pass(final OpenItem item) throws IOException {
        if (pending.hasEnded(item)) {
            arrived++;
        } else {
            open.take(item);
        }
    }

    /** Items of sums stand behind the others, so they are set aside. */
    private OpenItem advance() throws IOException {
        OpenItem item = earlier.next();
        for (; item != null && item.kind().isSummed(); item = earlier.next()) {
            summed.add(item);
        }
        return item;
    }

    /** Each side ends the oldest items of the other. The rest of ours counts only if this bill has the kind: some never have it. */
    private void compareSums(final Kind kind) throws IOException {
        final List<OpenItem> left = new ArrayList<>(summed.stream().filter(item -> item.kind() == kind).toList());
        final long ours = offset(left, sums.ours(kind));
        final long theirs = offset(left, booked.contains(kind) ? 0 : -sums.amount(kind));
        if (!booked.contains(kind)) {
            sums.onMatched(kind, sums.amount(kind) + (Long.signum(ours + theirs) == Long.signum(theirs) ? ours + theirs : 0));
        }
        if (ours + theirs != 0 && sums.amount(kind) != 0) {
            final Match match = sum(kind, ours + theirs);
            left.add(new OpenItem(CorrectionFile.id(context, match), context.bookDate(), context.bookDate(), match));
        }
        for (final OpenItem item : left) {
            open.take(item);
        }
    }

    /** Sets an amount against the items with the other sign, and returns its rest. */
    private long offset(final List<OpenItem> left, final long owed) {
        long rest = owed;
        for (ListIterator<OpenItem> each = left.listIterator(); each.hasNext() && rest != 0;) {
            final OpenItem item = each.next();
            if (Long.signum(item.owed()) != Long.signum(rest)) {
                rest += item.owed();
                if (Long.signum(rest) == Long.signum(item.owed())) {
                    each.set(new OpenItem(item.id(), item.since(), context.bookDate(), sum(item.kind(), rest)));
                    return 0;
                }
                each.remove();
                arrived++;
            }
        }
        return rest;
    }

    private static Match sum(final Kind kind, final long owed) {
        final Row row = new Row(kind.letter() + Row.noKey(0), Status.SUCCESS, Math.abs(owed), "", "", "", 0);
        return owed < 0 ? new Match(MatchOutcome.ONLY_THEIRS, null, row, false, 0) : new Match(MatchOutcome.ONLY_OURS, row, null, false, 0);
    }

    private static String key(final Match match) {
        return match.either().key();
    }

    private void endKey() throws IOException {
        final String key = key(ofKey.getFirst());
        while (next != null && key(next.match()).compareTo(key) < 0) {
            compareKey(key(next.match()), List.of());
        }
        compareKey(key, ofKey);
        ofKey.clear();
    }

    /** Compares each step that a row names alone, and then all the rest. */
    private void compareKey(final String key, final List<Match> found) throws IOException {
        final List<OpenItem> own = new ArrayList<>();
        for (; next != null && key(next.match()).equals(key); next = advance()) {
            if (own.size() < MOST_OF_A_KEY) {
                own.add(next);
            } else {
                pass(next);
            }
        }
        final Set<Row.StepKey> steps = new LinkedHashSet<>();
        Stream.concat(own.stream().map(OpenItem::match), found.stream()).filter(match -> match.theirs() != null)
            .forEach(match -> steps.add(match.theirs().step()));
        steps.add(Row.StepKey.NONE);
        final Map<Row.StepKey, List<OpenItem>> itemsOf = own.stream().collect(Collectors.groupingBy(item -> item.match().step(steps)));
        final Map<Row.StepKey, List<Match>> matchesOf = found.stream().collect(Collectors.groupingBy(match -> match.step(steps)));
        for (final Row.StepKey step : steps) {
            items.addAll(itemsOf.getOrDefault(step, List.of()));
            matches.addAll(matchesOf.getOrDefault(step, List.of()));
            endNamedRows();
            if (!matches.isEmpty()) {
                compareStep();
            }
            for (final OpenItem item : items) {
                pass(item);
            }
            items.clear();
            matches.clear();
        }
    }

    /** A row and its posting are two items if the books have got the channel's number after both. */
    private void endNamedRows() {
        for (final OpenItem row : items.stream().filter(item -> item.isNamed() && item.match().ours() == null).toList()) {
            if (endsAnItem(row.match())) {
                items.remove(row);
                arrived++;
            }
        }
    }

    private void compareStep() {
        final BilledMovements confirmed = new BilledMovements(books, items);
        // A row that names its step has moved the money back, so the first row is still missing.
        matches.removeIf(match -> Match.has(match.ours(), Status.UNDONE) && (match.theirs() == null || !match.theirs().isOfCall())
            && endsItsRefund(match.ours()));
        matches.replaceAll(match -> confirmed.isRepeatedFailure(match) ? match.onlyOurs(match.place()) : match);
        matches.replaceAll(this::withoutAwaitedRefund);
        matches.stream().filter(match -> Match.has(match.theirs(), Status.UNDONE)).forEach(match -> onUndoing(match.theirs(), confirmed));
        // A failure on both sides still takes back a row that the books have never had.
        matches.removeIf(
            match -> !match.isDifference() && !(Match.has(match.theirs(), Status.FAILED) && confirmed.hasUnbooked(match.theirs())));
        final List<KeyParts> differing = matches.stream().filter(match -> match.outcome() != MatchOutcome.EQUAL).map(Match::parts).toList();
        // The others of its order show the duplicate.
        matches.removeIf(match -> match.outcome() == MatchOutcome.EQUAL && differing.stream().anyMatch(match.parts()::fits));
        findFailures(confirmed);
        matches.removeIf(match -> !match.isDifference());
        matches.replaceAll(this::withoutAwaitedSide);
        matches.removeIf(this::endsAnItem);
        matches.removeIf(match -> match.theirs() == null && end(items.stream().filter(item -> item.isCompletedBy(match.ours())).toList()));
        matches.removeAll(List.copyOf(matches).stream().filter(this::changesItsItem).toList());
        matches.forEach(match -> items.add(new OpenItem(CorrectionFile.id(context, match), context.bookDate(), context.bookDate(), match)));
        items.stream().filter(OpenItem::isFailureOfOurs).map(OpenItem::parts).distinct().toList().forEach(this::endNetSale);
        items.removeIf(item -> !(item.match().hasMoved() || item.atRisk() < 0));
    }

    /**
     * A bill can show a sale less its failures and reversals, or lack a sale that has failed as a whole. So the items of an order end if
     * they add up to nothing. A sale after a failure is another attempt, and needs its own row.
     */
    private void endNetSale(final KeyParts order) {
        final List<OpenItem> own = items.stream().filter(item -> item.parts().fits(order) && item.match().hasMoved()).toList();
        final OpenItem last = own.stream().filter(item -> item.match().ours() != null)
            .max(Comparator.comparingLong(item -> item.match().ours().place())).orElse(null);
        if (last != null && last.isFailureOfOurs() && own.stream().mapToLong(OpenItem::owed).sum() == 0
            && own.stream().allMatch(item -> item.isOnlyOurs() ? item.parts().equals(order) : isPaidOnce(item.match()))
            && own.stream().filter(OpenItem::hasOurSale).allMatch(sale -> own.stream().anyMatch(each -> each.mayUndo(sale)))) {
            items.removeAll(own);
            arrived += own.stream().filter(item -> item.since().isBefore(context.bookDate())).count();
        }
    }

    private static boolean isPaidOnce(final Match match) {
        return match.theirs().status() == Status.SUCCESS && !match.duplicate();
    }

    private boolean endsItsRefund(final Row failure) {
        return end(items.stream().filter(item -> item.isUndoneBy(failure)).toList());
    }

    /** A refund that has failed on its own date still ends the item of an earlier row. Only its failure is then left to compare. */
    private Match withoutAwaitedRefund(final Match match) {
        if (!match.hasRefundWithFailure() || (match.theirs() != null && match.outcome() != MatchOutcome.EQUAL)
            || !endsAnItem(new Match(MatchOutcome.ONLY_OURS, match.ours().withStatus(Status.SUCCESS), null, false, match.place()))) {
            return match;
        }
        return new Match(match.outcome(), match.ours().withStatus(Status.UNDONE),
            match.theirs() == null ? null : match.theirs().withStatus(Status.UNDONE), match.duplicate(), match.place());
    }

    /** Two captures with other amounts are no pair if one of them ends an item. */
    private Match withoutAwaitedSide(final Match match) {
        if (match.outcome() != MatchOutcome.AMOUNT_DIFFERS || match.kind() != Kind.PAYMENT || !Match.has(match.ours(), Status.SUCCESS)) {
            return match;
        }
        final Match own = match.onlyOurs(match.place());
        final Match other = new Match(MatchOutcome.ONLY_THEIRS, null, match.theirs(), match.duplicate(), match.place());
        if (endsAnItem(other)) {
            return own;
        }
        return endsAnItem(own) ? other : match;
    }

    /** A failed row moves money back if an earlier row has moved it, whatever the books and persons have made of that row. */
    private void findFailures(final BilledMovements confirmed) {
        for (ListIterator<Match> each = matches.listIterator(); each.hasNext();) {
            final Match match = each.next();
            final Row row = match.theirs();
            if (!Match.has(row, Status.FAILED) || row.amount() == 0) {
                continue;
            }
            if (confirmed.hasUnbooked(row) || (failsNothingOfOurs(match) && confirmed.has(row))) {
                final Row undone = row.withStatus(Status.UNDONE);
                onUndoing(undone, confirmed);
                each.set(new Match(MatchOutcome.ONLY_THEIRS, null, undone, match.duplicate(), match.place()));
                if (match.ours() != null && match.ours().moved() != 0) {
                    each.add(match.onlyOurs(-1 - match.place()));
                }
            }
        }
    }

    /** A step of this date with another amount is not the sale that has failed, although it has its number. */
    private boolean failsNothingOfOurs(final Match match) {
        return match.ours() == null ? awaiting(match).stream().noneMatch(item -> item.match().hasMoved())
            : match.kind() == Kind.PAYMENT && match.ourAmount() != match.theirAmount();
    }

    private void onUndoing(final Row row, final BilledMovements confirmed) {
        sums.onUndoing(row);
        controls.onUndoing(row);
        confirmed.onUndoing(row);
    }

    private boolean endsAnItem(final Match match) {
        final List<OpenItem> awaiting = awaiting(match);
        return areOfOneOrder(awaiting)
            && end(awaiting.stream().filter(item -> item.with(match, context.bookDate()).match().outcome() == MatchOutcome.EQUAL).toList());
    }

    private boolean end(final List<OpenItem> candidates) {
        final boolean isEnded = !candidates.isEmpty() && areOfOneOrder(candidates) && items.remove(candidates.get(0));
        arrived += isEnded ? 1 : 0;
        return isEnded;
    }

    /** The only row of an order takes its place in the only item. */
    private boolean changesItsItem(final Match match) {
        final List<OpenItem> own = items.stream().filter(item -> item.parts().fits(match.parts())).toList();
        if (own.size() != 1 || !fits(own.get(0), match)
            || matches.stream().filter(other -> other.parts().fits(own.get(0).parts())).count() != 1) {
            return false;
        }
        items.set(items.indexOf(own.get(0)), own.get(0).with(match, context.bookDate()));
        return true;
    }

    /** Items that a row can complete. Those with exactly its scope come before all others. */
    private List<OpenItem> awaiting(final Match match) {
        final List<OpenItem> all = items.stream().filter(item -> fits(item, match)).toList();
        final String scope = match.parts().scope();
        final List<OpenItem> ofScope = all.stream().filter(item -> !scope.isEmpty() && item.parts().scope().equals(scope)).toList();
        return ofScope.isEmpty() ? all : ofScope;
    }

    private static boolean areOfOneOrder(final List<OpenItem> some) {
        return some.stream().map(OpenItem::parts).distinct().count() <= 1;
    }

    private static boolean fits(final OpenItem item, final Match match) {
        return (match.ours() == null || match.theirs() == null) && item.awaits(match);
    }
}
