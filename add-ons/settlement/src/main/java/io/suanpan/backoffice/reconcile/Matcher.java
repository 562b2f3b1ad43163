package io.suanpan.backoffice.reconcile;

import io.suanpan.input.bill.KeyParts;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares two sorted sides and reports matches. Rows with the same number are told apart by their orders and scopes. If that leaves a
 * choice, it neither merges nor guesses: only rows that agree in everything relevant match, and each is reported as a duplicate.
 */
final class Matcher {

    /** Most rows of a side that are compared with each other. Further ones with the same key are compared apart, as duplicates. */
    static final int MOST_ROWS = 20_000;

    private final Side ours;
    private final Side theirs;
    private final Match.Listener listener;
    /** True if a {@link CarryOver} gets the differences. A sale and its failure can then each end an item of an earlier date. */
    private final boolean isCarried;
    private long unsettled;
    private int place;
    /** Places of unsettled rows count down, so that they do not change the ids of the other items. */
    private int lastPlace;

    /** Rows of both sides that may be the same movements. */
    private record Group(List<Row> ours, List<Row> theirs) {

        Group() {
            this(new ArrayList<>(), new ArrayList<>());
        }

        void add(final Group other) {
            ours.addAll(other.ours);
            theirs.addAll(other.theirs);
        }

        int size() {
            return Math.max(ours.size(), theirs.size());
        }
    }

    Matcher(final Side ours, final Side theirs, final boolean isCarried, final Match.Listener listener) {
        this.isCarried = isCarried;
        this.ours = ours;
        this.theirs = theirs;
        this.listener = listener;
    }

    /** Compares both sides to their end. */
    void run() throws IOException {
        while (ours.row() != null || theirs.row() != null) {
            final int order = ours.row() == null ? 1 : theirs.row() == null ? -1 : ours.row().key().compareTo(theirs.row().key());
            final Row own = order <= 0 ? ours.row() : null;
            final Row other = order >= 0 ? theirs.row() : null;
            place = 0;
            lastPlace = Integer.MAX_VALUE;
            if ((own != null && ours.repeats()) || (other != null && theirs.repeats()) || (order == 0 && !isPlainPair(own, other))) {
                matchKey((own == null ? other : own).key());
                continue;
            }
            tell(own, other, false);
            if (own != null) {
                ours.advance();
            }
            if (other != null) {
                theirs.advance();
            }
        }
    }

    /** Number of our holds that ended without a payment and that the bill does not have either, as expected. */
    long unsettled() {
        return unsettled;
    }

    /** Compares the status first, because the amount means nothing if the money has not moved. */
    static MatchOutcome outcome(final Row ours, final Row theirs) {
        if (ours == null || theirs == null) {
            return ours == null ? MatchOutcome.ONLY_THEIRS : MatchOutcome.ONLY_OURS;
        }
        if (ours.status() != theirs.status()) {
            return MatchOutcome.STATUS_DIFFERS;
        }
        return ours.amount() == theirs.amount() ? MatchOutcome.EQUAL : MatchOutcome.AMOUNT_DIFFERS;
    }

    private static boolean isPlainPair(final Row own, final Row other) {
        return own.parts().fits(other.parts()) && own.stepAmong(Set.of(other.step())).equals(other.step())
            && own.status() != Status.UNDONE && other.status() != Status.UNDONE;
    }

    /** Rows without an order come first. They can be those of any order that only one side has. */
    private void matchKey(final String key) throws IOException {
        final Group unnamed = take(key, "");
        final boolean isOverfull = unnamed.size() == MOST_ROWS;
        while (is(ours, key) || is(theirs, key)) {
            final Group group = take(key, Stream.of(ours, theirs).filter(side -> is(side, key)).map(side -> side.row().parts().order())
                .min(Comparator.naturalOrder()).orElseThrow());
            if (unnamed.size() > 0 && unnamed.size() < MOST_ROWS && (group.ours.isEmpty() || group.theirs.isEmpty())) {
                unnamed.add(group);
            } else {
                matchParts(group, isOverfull || group.size() == MOST_ROWS);
            }
        }
        matchParts(unnamed, isOverfull);
    }

    private Group take(final String key, final String order) throws IOException {
        final Group group = new Group();
        take(ours, key, order, group.ours);
        take(theirs, key, order, group.theirs);
        return group;
    }

    private static void take(final Side side, final String key, final String order, final List<Row> rows) throws IOException {
        while (rows.size() < MOST_ROWS && is(side, key) && side.row().parts().order().equals(order)) {
            rows.add(side.row());
            side.advance();
        }
    }

    private static boolean is(final Side side, final String key) {
        return side.row() != null && side.row().key().equals(key);
    }

    /** Gives each of their orders to the only one of ours that it can be. All that are left with a choice are one group of duplicates. */
    private void matchParts(final Group all, final boolean isDoubtful) throws IOException {
        matchSteps(all, isDoubtful);
        final Map<KeyParts, Group> byOurs = new LinkedHashMap<>();
        all.ours.forEach(row -> byOurs.computeIfAbsent(row.parts(), any -> new Group()).ours.add(row));
        final Map<String, List<KeyParts>> byScope = byOurs.keySet().stream().collect(Collectors.groupingBy(KeyParts::scope));
        final Map<KeyParts, List<Row>> ofBill = all.theirs.stream()
            .collect(Collectors.groupingBy(Row::parts, LinkedHashMap::new, Collectors.toList()));
        final Set<KeyParts> contested = new HashSet<>();
        final Group doubtful = new Group();
        final List<Group> alone = new ArrayList<>();
        ofBill.forEach((parts, rows) -> {
            final List<KeyParts> candidates = candidates(parts, byOurs, byScope);
            if (candidates.isEmpty()) {
                alone.add(new Group(new ArrayList<>(), rows));
            } else if (candidates.size() > 1) {
                contested.addAll(candidates);
                doubtful.theirs.addAll(rows);
            } else {
                byOurs.get(candidates.get(0)).theirs.addAll(rows);
            }
        });
        for (final Map.Entry<KeyParts, Group> own : byOurs.entrySet()) {
            if (contested.contains(own.getKey())) {
                doubtful.add(own.getValue());
            } else {
                matchStates(own.getValue(), isDoubtful);
            }
        }
        for (final Group group : alone) {
            matchStates(group, isDoubtful);
        }
        matchStates(doubtful, true);
    }

    /** Takes the rows that name their steps out of a group, and compares each step alone. */
    private void matchSteps(final Group all, final boolean isDoubtful) throws IOException {
        final Map<Row.StepKey, Group> named = new LinkedHashMap<>();
        all.theirs.removeIf(row -> row.isOfCall() && named.computeIfAbsent(row.step(), _ -> new Group()).theirs.add(row));
        all.ours.removeIf(row -> {
            final Group step = named.get(row.stepAmong(named.keySet()));
            return step != null && step.ours.add(row);
        });
        for (final Group step : named.values()) {
            matchStates(step, isDoubtful);
        }
    }

    /** Our orders that a row of the bill can be: with its scope if there are any, and with money if there are any. */
    private static List<KeyParts> candidates(final KeyParts row, final Map<KeyParts, Group> ours,
        final Map<String, List<KeyParts>> byScope) {
        final List<KeyParts> ofScope = row.scope().isEmpty() ? List.of()
            : byScope.getOrDefault(row.scope(), List.of()).stream().filter(row::fitsOrder).toList();
        final Collection<KeyParts> others = row.scope().isEmpty() || row.isGuess() ? ours.keySet() : byScope.getOrDefault("", List.of());
        final List<KeyParts> fitting = ofScope.isEmpty() ? others.stream().filter(row::fitsOrder).toList() : ofScope;
        final List<KeyParts> moved = fitting.stream().filter(parts -> ours.get(parts).ours.stream().anyMatch(own -> own.moved() != 0))
            .toList();
        return moved.isEmpty() ? fitting : moved;
    }

    /** Pairs the rows that agree. The steps of one order are no duplicates of each other. */
    private void matchStates(final Group group, final boolean isDoubtful) throws IOException {
        final boolean areSteps = !group.ours.isEmpty() && group.ours.stream().allMatch(Row::isOfCall)
            && group.theirs.stream().map(Row::parts).distinct().count() <= 1;
        if (!isDoubtful) {
            undoFailed(group.theirs);
        }
        final Group back = isDoubtful ? new Group() : failures(group);
        final boolean isDuplicate = isDoubtful || group.size() > 1;
        if (!isDoubtful && group.ours.size() == 1 && group.theirs.size() == 1) {
            tell(group.ours.get(0), group.theirs.get(0), false);
        } else {
            pair(group, isDuplicate, isDoubtful || (isDuplicate && !areSteps));
        }
        pair(back, false, false);
    }

    /**
     * A failure that follows its row moves the money back. One before it, or with another number of the channel, is another
     * attempt.
     */
    private static void undoFailed(final List<Row> bill) {
        if (bill.size() < 2 || bill.stream().noneMatch(row -> row.status() == Status.FAILED)) {
            return;
        }
        for (final Row sale : bill.stream().filter(row -> row.status() == Status.SUCCESS).toList()) {
            bill.stream()
                .filter(row -> row.status() == Status.FAILED && row.amount() == sale.amount() && row.reference().equals(sale.reference())
                    && (row.time().equals(sale.time()) ? row.place() > sale.place() : row.time().compareTo(sale.time()) > 0))
                .findFirst().ifPresent(failure -> bill.set(bill.indexOf(failure), failure.withStatus(Status.UNDONE)));
        }
    }

    private void pair(final Group group, final boolean areSinglesDuplicates, final boolean arePairsDuplicates) throws IOException {
        final Deque<Row> own = sorted(group.ours);
        final Deque<Row> other = sorted(group.theirs);
        while (!own.isEmpty() || !other.isEmpty()) {
            int order = own.isEmpty() ? 1 : other.isEmpty() ? -1 : own.element().state().compareTo(other.element().state());
            order = order == 0 && !own.element().parts().fits(other.element().parts()) ? -1 : order;
            tell(order <= 0 ? own.remove() : null, order >= 0 ? other.remove() : null,
                order == 0 ? arePairsDuplicates : areSinglesDuplicates);
        }
    }

    private static Deque<Row> sorted(final List<Row> rows) {
        return rows.stream().sorted(Comparator.comparing(Row::state)).collect(Collectors.toCollection(ArrayDeque::new));
    }

    /**
     * Takes the failures of refunds and sales out of a group. A bill shows one as money that comes back, as a failed row, or by lacking
     * that much of the movement that we have made on the same date.
     */
    private Group failures(final Group group) {
        final Group back = new Group();
        for (final Row failure : remove(group.ours, Status.UNDONE)) {
            final boolean isInBill = count(group.theirs, Status.UNDONE, failure) > count(back.ours, Status.UNDONE, failure);
            final int refund = indexOf(group.ours, Status.SUCCESS, failure);
            final int failed = indexOf(group.theirs, Status.FAILED, failure);
            final boolean isOneRow = failure.kind() != Kind.PAYMENT || failed >= 0 || !isCarried;
            if (!isInBill && isOneRow && count(group.ours, Status.SUCCESS, failure) > count(group.theirs, Status.SUCCESS, failure)) {
                group.ours.set(refund, group.ours.get(refund).withStatus(Status.FAILED));
            } else if (isCarried || isInBill || failed >= 0 || !shrinkSale(group, failure)) {
                back.ours.add(failure);
                if (!isInBill && failed >= 0) {
                    back.theirs.add(group.theirs.remove(failed).withStatus(Status.UNDONE));
                }
            }
        }
        back.theirs.addAll(remove(group.theirs, Status.UNDONE));
        return back;
    }

    /** Takes a partial reversal off an earlier sale that the bill does not have in full. Returns false if there is none. */
    private static boolean shrinkSale(final Group group, final Row reversal) {
        for (int i = 0; i < group.ours.size() && reversal.kind() == Kind.PAYMENT; i++) {
            final Row sale = group.ours.get(i);
            if (sale.moved() >= reversal.amount() && sale.place() < reversal.place() && count(group.theirs, Status.SUCCESS, sale) == 0) {
                group.ours.set(i, sale.withAmount(sale.amount() - reversal.amount()));
                return true;
            }
        }
        return false;
    }

    private static List<Row> remove(final List<Row> rows, final Status status) {
        final List<Row> removed = rows.stream().filter(row -> row.status() == status).toList();
        rows.removeIf(row -> row.status() == status);
        return removed;
    }

    private static long count(final List<Row> rows, final Status status, final Row like) {
        return rows.stream().filter(row -> row.status() == status && row.amount() == like.amount()).count();
    }

    private static int indexOf(final List<Row> rows, final Status status, final Row like) {
        return IntStream.range(0, rows.size()).filter(i -> rows.get(i).status() == status && rows.get(i).amount() == like.amount())
            .findFirst()
            .orElse(-1);
    }

    private void tell(final Row own, final Row other, final boolean duplicate) throws IOException {
        final Match match = new Match(outcome(own, other), own, other, duplicate, place);
        if (!match.isUnsettled()) {
            place++;
            listener.onMatch(match);
            return;
        }
        unsettled++;
        if (match.hasRefundWithFailure()) {
            listener.onMatch(match.onlyOurs(lastPlace--));
        }
    }
}
