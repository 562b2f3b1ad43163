package io.suanpan.backoffice.reconcile;

import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.collections.LongHashSet;

/**
 * Filter that tells the rows of an order's captures apart. Equal pairs leave no item, so it keeps fingerprints of the orders that can have
 * several captures, and of their rows. It finds a row that repeats a paid one, and one that fails it. It also finds a repeated
 * chargeback or reversal. For one book date.
 */
public final class RepeatedRows {
    /** Number of fingerprints beyond which a date adds no further order, and reads no older date. */
    public static final int MOST = 1 << 23;

    private final long[] earlier;
    /** Keys of this date's orders in parts. Complete before the first row of the bill, so those read it without a lock. */
    private final LongHashSet orders = new LongHashSet();
    private final LongHashSet added = new LongHashSet();
    /** Paid rows of open items, by key. */
    private final Map<String, List<Row>> open = new HashMap<>();

    /** Begins with the {@link #fingerprints} of earlier dates, and sorts them. */
    public RepeatedRows(final long[] earlier) {
        this.earlier = earlier;
        Arrays.sort(earlier);
    }

    /** Takes an item that was open before the date. Its row can have come before the first capture. */
    public void onEarlier(final OpenItem item) {
        final Row row = item.match().theirs();
        if (Match.has(row, Status.SUCCESS) && isSale(row)) {
            open.computeIfAbsent(row.key(), any -> new ArrayList<>(1)).add(row);
        }
    }

    /** Fingerprints that this date has added. */
    public synchronized long[] fingerprints() {
        return Stream.concat(orders.stream(), added.stream()).mapToLong(Long::longValue).sorted().toArray();
    }

    /**
     * Takes a posting after which its order can have several captures. All come before the bill's rows. Any thread.
     *
     * @return its row, which matches nothing if an open item is a repeat
     */
    synchronized Row onPart(final Row row) {
        final List<Row> rows = open.getOrDefault(row.key(), List.of());
        if (orders.size() < MOST / 2) {
            orders.add(hash(row.key()));
            rows.forEach(this::addPaid);
        }
        final Set<Long> distinct = new HashSet<>();
        final boolean hasRepeat = rows.size() > 1
            && rows.stream().filter(each -> !each.reference().isEmpty()).map(RepeatedRows::ofRow).anyMatch(each -> !distinct.add(each));
        return hasRepeat && row.moved() != 0 ? row.withKey(Row.noKey(row.place()), row.number()) : row;
    }

    /**
     * Returns a row of the bill. A repeat gets a key that no posting has, and the failure of an earlier bill's paid row moves money back.
     * Any thread.
     */
    Row onTheirs(final Row row) {
        if (row.kind().isDispute()) {
            return onDispute(row);
        }
        if ((earlier.length == 0 && orders.isEmpty()) || !isSale(row)
            || !(orders.contains(hash(row.key())) || wasSeen(hash(row.key())))) {
            return row;
        }
        if (row.reference().isEmpty()) {
            return isAfterUnclearFailure(row) ? unmatched(row) : row;
        }
        if (row.status() == Status.SUCCESS && !addPaid(row)) {
            return unmatched(row);
        }
        if (row.status() == Status.FAILED && add(ofCapture(row, Status.FAILED)) && wasSeen(ofCapture(row, Status.SUCCESS))) {
            return row.withStatus(Status.UNDONE);
        }
        return row;
    }

    /**
     * Takes a row without the channel's number. A failure can then be that of an earlier bill's capture with the same amount, so no paid
     * row may replace it.
     */
    private synchronized boolean isAfterUnclearFailure(final Row row) {
        final long failure = ofCapture(row, Status.FAILED);
        if (row.status() == Status.FAILED && wasSeen(ofCapture(row, Status.SUCCESS))) {
            add(failure);
        } else if (row.status() == Status.SUCCESS) {
            add(ofCapture(row, Status.SUCCESS));
            return wasSeen(failure) || added.contains(failure);
        }
        return false;
    }

    /** A case can go back and forth with one number and one amount, so only the time tells a repeat. */
    private Row onDispute(final Row row) {
        if (row.moved() == 0 || row.reference().isEmpty() || row.time().isEmpty()) {
            return row;
        }
        return add(hash(row.reference() + '\t' + row.moved() + '@' + row.time())) ? row : unmatched(row);
    }

    /** Returns true if this filter has found a row to be a repeat. */
    static boolean isRepeat(final Row row) {
        return row.key().equals(unmatched(row).key());
    }

    private static Row unmatched(final Row row) {
        return row.withKey(Row.foreignKey(row.number() + ' ' + row.reference()), row.number());
    }

    /** Adds a paid row. Returns true if it is new. */
    private boolean addPaid(final Row row) {
        add(ofCapture(row, Status.SUCCESS));
        return add(ofRow(row));
    }

    /** Returns true if the fingerprint is new. */
    private synchronized boolean add(final long fingerprint) {
        return !wasSeen(fingerprint) && added.add(fingerprint);
    }

    private boolean wasSeen(final long fingerprint) {
        return Arrays.binarySearch(earlier, fingerprint) >= 0;
    }

    private static boolean isSale(final Row row) {
        return row.kind() == Kind.PAYMENT && row.amount() > 0;
    }

    /** Some channels give all captures of an order one number, so the time counts. */
    private static long ofRow(final Row row) {
        return hash(capture(row) + "@" + row.time());
    }

    /** A failure has a time of its own. */
    private static long ofCapture(final Row row, final Status status) {
        return hash(capture(row) + "=" + status.digit());
    }

    private static String capture(final Row row) {
        return row.key() + '\t' + row.parts().scope() + '\t' + row.reference() + '\t' + row.amount();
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
