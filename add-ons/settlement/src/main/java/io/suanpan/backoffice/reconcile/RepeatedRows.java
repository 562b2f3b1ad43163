package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.reconcile.bill.Status;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.collections.LongHashSet;

/**
 * Filter that keeps a repeated row from confirming a further capture. Equal pairs leave no item, so it keeps fingerprints of the orders
 * that can have several captures, and of their paid rows. A row is a repeat if it has the amount and the channel's number of an earlier
 * one. For one book date.
 */
public final class RepeatedRows {
    /** Number of fingerprints beyond which a date adds no further order, and reads no older date. */
    public static final int MOST = 1 << 23;

    private final long[] earlier;
    /** Keys of this date's orders in parts. Complete before the first row of the bill, so those read it without a lock. */
    private final LongHashSet orders = new LongHashSet();
    private final LongHashSet paid = new LongHashSet();
    /** Fingerprints of the paid rows of open items, by that of their key. */
    private final Map<Long, List<Long>> open = new HashMap<>();

    /** Begins with the {@link #fingerprints} of earlier dates, and sorts them. */
    public RepeatedRows(final long[] earlier) {
        this.earlier = earlier;
        Arrays.sort(earlier);
    }

    /** Takes an item that was open before the date. Its row can have come before the first capture. */
    public void onEarlier(final OpenItem item) {
        final Row row = item.match().theirs();
        if (row != null && isNumberedSale(row)) {
            open.computeIfAbsent(hash(row.key()), any -> new ArrayList<>(1)).add(fingerprint(row));
        }
    }

    /** Fingerprints that this date has added. */
    public synchronized long[] fingerprints() {
        return Stream.concat(orders.stream(), paid.stream()).mapToLong(Long::longValue).sorted().toArray();
    }

    /**
     * Takes a posting after which its order can have several captures. All come before the bill's rows. Any thread.
     *
     * @return its row, which matches nothing if an open item is a repeat
     */
    synchronized Row onPart(final Row row) {
        final List<Long> rows = open.getOrDefault(hash(row.key()), List.of());
        if (orders.size() < MOST / 2) {
            orders.add(hash(row.key()));
            paid.addAll(rows);
        }
        final boolean hasRepeat = rows.size() > 1 && Set.copyOf(rows).size() < rows.size();
        return hasRepeat && row.moved() != 0 ? row.withKey(Row.noKey(row.place()), row.number()) : row;
    }

    /** Returns a row of the bill, with a key that no posting has if it is a repeat. Any thread. */
    Row onTheirs(final Row row) {
        if ((earlier.length == 0 && orders.isEmpty()) || !isNumberedSale(row)) {
            return row;
        }
        final long key = hash(row.key());
        if (!orders.contains(key) && Arrays.binarySearch(earlier, key) < 0) {
            return row;
        }
        return isNew(fingerprint(row)) ? row : row.withKey(Row.foreignKey(row.number() + ' ' + row.reference()), row.number());
    }

    private synchronized boolean isNew(final long row) {
        return Arrays.binarySearch(earlier, row) < 0 && paid.add(row);
    }

    private static boolean isNumberedSale(final Row row) {
        return row.status() == Status.SUCCESS && row.kind() == Kind.PAYMENT && row.amount() > 0 && !row.reference().isEmpty();
    }

    private static long fingerprint(final Row row) {
        return hash(row.key() + '\t' + row.parts().scope() + '\t' + row.reference() + '\t' + row.amount());
    }

    /** Part of a stored format. */
    private static long hash(final String text) {
        long hash = 0;
        for (int at = 0; at < text.length(); at++) {
            hash = Long.rotateLeft((hash ^ text.charAt(at)) * 0x9E37_79B9_7F4A_7C15L, 29);
        }
        return hash;
    }
}
