package io.suanpan.backoffice.reconcile;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares the differences of a book date with the items that earlier dates have left open, and passes on what is open afterwards. Both
 * come in the order of their keys, so only the items of one key are in memory. For one use.
 */
public final class CarryOver implements Match.Listener {
    /** Most items of one key that are compared with each other. Any others stay open. */
    private static final int MOST_OF_A_KEY = 1_000;

    private final ReconcileSettings context;
    private final Source earlier;
    private final Listener open;
    private final List<OpenItem> items = new ArrayList<>();
    private final List<Match> matches = new ArrayList<>();
    private OpenItem next;
    private long arrived;

    /** Items in the order in which a {@link Listener} has got them. */
    @FunctionalInterface
    public interface Source {
        /** Null = there are no more. */
        OpenItem next() throws IOException;
    }

    /** Receiver of open items. */
    @FunctionalInterface
    public interface Listener {
        /** Takes an item. */
        void onItem(OpenItem item) throws IOException;
    }

    /** Begins with the items that were open before the book date of the settings. */
    public CarryOver(final ReconcileSettings context, final Source earlier, final Listener open) throws IOException {
        this.context = context;
        this.earlier = earlier;
        this.open = open;
        next = earlier.next();
    }

    /** Number of earlier items that this date has ended. */
    public long arrived() {
        return arrived;
    }

    @Override
    public void onMatch(final Match match) throws IOException {
        if (!match.isDifference()) {
            return;
        }
        if (!matches.isEmpty() && (matches.size() == MOST_OF_A_KEY || !matches.get(0).either().key().equals(match.either().key()))) {
            endKey();
        }
        matches.add(match);
    }

    @Override
    public void flush() throws IOException {
        if (!matches.isEmpty()) {
            endKey();
        }
        for (; next != null; next = earlier.next()) {
            open.onItem(next);
        }
    }

    private void endKey() throws IOException {
        final String key = matches.get(0).either().key();
        for (; next != null && next.match().either().key().compareTo(key) <= 0; next = earlier.next()) {
            if (next.match().either().key().equals(key) && items.size() < MOST_OF_A_KEY) {
                items.add(next);
            } else {
                open.onItem(next);
            }
        }
        if (matches.stream().anyMatch(match -> match.outcome() != MatchOutcome.EQUAL)) {
            matches.removeIf(match -> match.outcome() == MatchOutcome.EQUAL); // the others of the key show the duplicate
        }
        matches.removeIf(this::endsAnItem);
        if (items.size() == 1 && matches.size() == 1 && fits(items.get(0), matches.get(0))) {
            items.set(0, items.get(0).with(matches.remove(0), context.bookDate()));
        }
        matches.forEach(match -> items.add(new OpenItem(CorrectionFile.id(context, match), context.bookDate(), context.bookDate(), match)));
        for (final OpenItem item : items) {
            if (item.match().hasMoved()) {
                open.onItem(item);
            }
        }
        items.clear();
        matches.clear();
    }

    private boolean endsAnItem(final Match match) {
        for (int i = 0; i < items.size(); i++) {
            if (fits(items.get(i), match) && items.get(i).with(match, context.bookDate()).match().outcome() == MatchOutcome.EQUAL) {
                items.remove(i);
                arrived++;
                return true;
            }
        }
        return false;
    }

    private static boolean fits(final OpenItem item, final Match match) {
        return (match.ours() == null || match.theirs() == null) && item.awaits(match);
    }
}
