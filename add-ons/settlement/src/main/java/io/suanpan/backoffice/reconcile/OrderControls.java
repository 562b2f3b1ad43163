package io.suanpan.backoffice.reconcile;

import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/**
 * Controls for two faults that sums by order number cannot show: a row that is paired with another shop's order, and a failed row that has
 * not taken back its paid sale. They get the rows before the matching does, and the items before and after it. For one book date.
 */
public final class OrderControls {
    private static final int PART_BITS = 14;
    private static final int KEY_BITS = 26;
    /** Each costs some reads. */
    private static final int MOST_FAILURES = 100_000;

    /** Amounts that are not explained, weighted by key and scope, in parts by key. Modulo 2^64. */
    private final AtomicLongArray byShop = new AtomicLongArray(1 << PART_BITS);
    /** Parts with a row that names no shop, and so can be paired with any. */
    private final boolean[] isUnnamed = new boolean[1 << PART_BITS];
    /** Hashes of the keys that have an item, or a row that has moved money back. */
    private final BitSet explained = new BitSet();
    private final List<Failure> failures = new ArrayList<>();

    /** Failed sale, and whether a row of the same bill has paid it. */
    private record Failure(Row row, boolean isPaid) {}

    /** Takes an item that was open before the date. */
    public void onEarlier(final OpenItem item) {
        onItem(item.match(), 1);
    }

    /** Takes an item that is open after the date. */
    public void onOpen(final OpenItem item) {
        onItem(item.match(), -1);
    }

    /** Returns what is wrong; null = nothing is. */
    public String fault(final CarryOver.Earlier books) {
        if (IntStream.range(0, isUnnamed.length).anyMatch(part -> !isUnnamed[part] && byShop.get(part) != 0)) {
            return "amounts are booked on orders of the wrong shops";
        }
        for (final Failure failure : failures) {
            final Row row = failure.row;
            if (!explained.get(hash(row, KEY_BITS))
                && (failure.isPaid || books.standing(row.kind(), row.parts(), row.number(), row.carried(), row.amount()) > 0)) {
                return "the failed row of " + row.number() + " has not taken back its paid sale";
            }
        }
        return null;
    }

    /** Takes a row of the bill. Any thread. */
    void onTheirs(final Row row) {
        add(row, row.status() == Status.SUCCESS ? row.moved() : 0);
    }

    /** Takes one of ours. Any thread. */
    void onOurs(final Row row) {
        add(row, -row.moved());
    }

    /** Takes a row of the bill that has moved money back. */
    void onUndoing(final Row row) {
        add(row, row.moved());
        explained.set(hash(row, KEY_BITS));
    }

    private void onItem(final Match match, final int sign) {
        if (match.theirs() != null) {
            add(match.theirs(), sign * match.theirs().moved());
        }
        if (match.ours() != null) {
            add(match.ours(), -sign * match.ours().moved());
        }
        // A failed row can be that of an earlier capture than the one beside which it stands.
        if (sign > 0 || !Match.has(match.theirs(), Status.FAILED) || match.ourAmount() == match.theirAmount()) {
            explained.set(hash(match.either(), KEY_BITS));
        }
    }

    private void add(final Row row, final long amount) {
        if (row.parts().scope().isEmpty() || row.parts().isGuess()) {
            isUnnamed[hash(row, PART_BITS)] = true;
        } else {
            byShop.addAndGet(hash(row, PART_BITS), row.keyed(amount) * ((long) row.parts().scope().hashCode() << 1 | 1));
        }
    }

    private synchronized void keep(final Failure failure) {
        if (failures.size() < MOST_FAILURES) {
            failures.add(failure);
        }
    }

    private static int hash(final Row row, final int bits) {
        return (row.key().hashCode() * 0x9E37_79B9) >>> (Integer.SIZE - bits);
    }

    /** Reader of the sorted rows of some partitions. One thread. */
    final class FailedSales {
        private final List<Row> ofKey = new ArrayList<>();
        private final List<Failure> found = new ArrayList<>();
        /** Keys of our holds and failures, to which a failed row can belong instead. */
        private final Set<String> unpaid = new HashSet<>();

        void onOurs(final Row row) {
            if (row.kind() == Kind.PAYMENT && row.status() != Status.SUCCESS) {
                unpaid.add(row.key());
            }
        }

        void onTheirs(final Row row) {
            if (!ofKey.isEmpty() && (!ofKey.get(0).key().equals(row.key()) || ofKey.size() == Matcher.MOST_ROWS)) {
                endKey();
            }
            if (row.kind() == Kind.PAYMENT && row.amount() > 0) {
                ofKey.add(row);
            }
        }

        void end() {
            endKey();
            found.stream().filter(failure -> failure.isPaid || !unpaid.contains(failure.row.key())).forEach(OrderControls.this::keep);
        }

        private void endKey() {
            for (final Row row : ofKey) {
                if (row.status() == Status.FAILED && found.size() < MOST_FAILURES) {
                    final List<Row> paid = ofKey.stream().filter(each -> each.status() == Status.SUCCESS).toList();
                    if (paid.isEmpty() || paid.stream().anyMatch(sale -> follows(row, sale))) {
                        found.add(new Failure(row, !paid.isEmpty()));
                    }
                }
            }
            ofKey.clear();
        }

        private static boolean follows(final Row failure, final Row sale) {
            return failure.parts().equals(sale.parts()) && failure.amount() == sale.amount() && failure.reference().equals(sale.reference())
                && Comparator.comparing(Row::time).thenComparingLong(Row::place).compare(failure, sale) > 0;
        }
    }
}
