package io.suanpan.backoffice.reconcile;

import io.suanpan.engine.command.Id128;
import io.suanpan.input.bill.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Pending rows that take money. They count as money out until a bill has their outcome. That row is often one of an equal pair, which the
 * {@link CarryOver} never gets. For one book date.
 */
public final class PendingRows {
    /** Items of earlier dates, by key. Those that the books have come first, as in the carry-over. */
    private final Map<String, List<OpenItem>> awaiting = new HashMap<>();
    private final Set<Id128> ended = ConcurrentHashMap.newKeySet();

    /** Takes an item that was open before the date. */
    public void onEarlier(final OpenItem item) {
        if (Match.has(item.match().theirs(), Status.PENDING) && item.match().theirs().takesMoney()) {
            final List<OpenItem> own = awaiting.computeIfAbsent(item.match().theirs().key(), any -> new ArrayList<>(1));
            own.add(item.match().hasMoved() ? 0 : own.size(), item);
        }
    }

    /** Takes a row of the bill. It is the outcome of at most one item. Any thread. */
    void onRow(final Row row) {
        if (!awaiting.isEmpty() && (row.status() == Status.SUCCESS || row.status() == Status.FAILED)) {
            for (final OpenItem item : awaiting.getOrDefault(row.key(), List.of())) {
                if (isSame(item.match().theirs(), row) && ended.add(item.id())) {
                    return;
                }
            }
        }
    }

    /** Returns true if nothing is left of an item, because the bill has its outcome. */
    boolean hasEnded(final OpenItem item) {
        return !item.match().hasMoved() && ended.contains(item.id());
    }

    private static boolean isSame(final Row pending, final Row outcome) {
        return pending.amount() == outcome.amount() && pending.parts().fits(outcome.parts());
    }

    /** Filter for the matches of one bill, in their order. A pending row whose outcome is in that bill too loses its amount. */
    static final class SameBill {
        private final List<Row> outcomes = new ArrayList<>();

        Match filter(final Match match) {
            final Row row = match.theirs();
            if (row == null || !row.takesMoney()) {
                return match;
            }
            if (!outcomes.isEmpty() && !outcomes.get(0).key().equals(row.key())) {
                outcomes.clear();
            }
            if (row.status() != Status.PENDING) {
                outcomes.add(row);
                return match;
            }
            final Row outcome = outcomes.stream().filter(each -> match.ours() == null && isSame(row, each)
                && (each.status() == Status.SUCCESS || each.place() > row.place())).findFirst().orElse(null);
            return outcomes.remove(outcome) ? new Match(match.outcome(), null, row.withAmount(0), match.duplicate(), match.place()) : match;
        }
    }
}
