package io.suanpan.engine.ledger;

import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.RecordTable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sample of the newest records, which shows the accounts with the most postings. The ledger counts nothing for it: the
 * sample reads rows that exist anyway. It divides them into equal ranges and reads a random row of each, because fixed
 * steps could always meet the same leg of a payment.
 *
 * <p>Run each part on the ledger's thread, between two entries. A part reads {@value #PART} rows and allocates nothing.
 */
public final class PostingSample {
    /** Most rows that a sample reads. */
    public static final int SIZE = 2_048;
    private static final int PART = 64;
    private static final int LEAST_HITS = 8;

    private final long[] draws;
    /** Accounts of the rows that were read: the debited ones at even indexes, the credited ones at odd indexes. */
    private final long[] ids = new long[2 * SIZE];
    private final long[] terms = new long[2 * SIZE];
    private long fromNs;
    private long youngest;
    private int records;
    private int drawn;
    private int found;

    /**
     * Account with the estimated number of its postings. Holds and releases count too.
     *
     * @param id      id of the account
     * @param ledger  unsigned
     * @param code    number in the chart of accounts
     * @param debits  number of debits
     * @param credits number of credits
     */
    public record HotAccount(long id, int ledger, int code, long debits, long credits) {}

    /**
     * Creates a sample.
     *
     * @param fromNs time of the oldest record that counts, nanoseconds since 1970
     * @param draws  {@link #SIZE} random numbers, which choose the rows
     */
    public PostingSample(final long fromNs, final long[] draws) {
        this.fromNs = fromNs;
        this.draws = draws.clone();
    }

    /** Runs the next part; false = this was the last one. */
    public boolean run(final Ledger ledger) {
        if (drawn == 0) {
            begin(ledger.books.records);
        }
        final int size = Math.min(SIZE, records);
        final int end = Math.min(size, drawn + PART);
        while (drawn < end) {
            final long range = size - 1L - drawn; // the oldest first, because the ring overwrites them next
            final long first = range * records / size;
            read(ledger.books, youngest - first - Math.floorMod(draws[drawn++], (range + 1) * records / size - first));
        }
        return drawn < size;
    }

    private void begin(final RecordTable table) {
        youngest = table.inserted();
        int most = table.size();
        while (records < most) {
            final int middle = (records + most) >>> 1;
            if (table.insertionTime(middle) >= fromNs) {
                records = middle + 1;
            } else {
                most = middle;
            }
        }
        if (records == table.size() && youngest > records) {
            fromNs = table.insertionTime(records - 1);
        }
    }

    private void read(final Books books, final long insertion) {
        final RecordTable table = books.records;
        if (table.inserted() - insertion >= table.size()) {
            return;
        }
        final int at = table.at(table.rowOf(insertion));
        if (table.debitOrdinal(at) != 0 && !RecordTable.isAgain(table.words, at)) {
            add(books, table.debitRow(at));
            add(books, table.creditRow(at));
        }
    }

    private void add(final Books books, final int row) {
        ids[found] = books.accounts.rows[row + AccountTable.ID];
        terms[found++] = books.groups.terms(books.accounts.group(row));
    }

    /** Beginning of the time that the sample covers. It is later than requested if older records have left the memory. */
    public long fromNs() {
        return fromNs;
    }

    /** Whether the sample has read every record of its time, so that its numbers are no estimates. */
    public boolean isExact() {
        return drawn == records;
    }

    /** Estimated number of all postings. */
    public long postings() {
        return estimate(found / 2);
    }

    /** Accounts with the most postings, the hottest first. Leaves out those that may be in the sample by chance. */
    public List<HotAccount> hottest(final int limit) {
        final Map<HotAccount, int[]> hits = new HashMap<>();
        for (int i = 0; i < found; i++) {
            hits.computeIfAbsent(new HotAccount(ids[i], (int) terms[i], (int) (terms[i] >>> Integer.SIZE), 0, 0), a -> new int[2])[i & 1]++;
        }
        return hits.entrySet().stream().filter(hit -> isExact() || hit.getValue()[0] + hit.getValue()[1] >= LEAST_HITS)
            .map(hit -> estimate(hit.getKey(), hit.getValue()))
            .sorted(Comparator.<HotAccount>comparingLong(account -> -account.debits - account.credits).thenComparingLong(HotAccount::id))
            .limit(limit).toList();
    }

    private HotAccount estimate(final HotAccount account, final int[] hits) {
        return new HotAccount(account.id, account.ledger, account.code, estimate(hits[0]), estimate(hits[1]));
    }

    private long estimate(final int hits) {
        return hits == 0 ? 0 : (long) hits * records / drawn;
    }
}
