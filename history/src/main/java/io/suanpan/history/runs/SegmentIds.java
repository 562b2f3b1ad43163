package io.suanpan.history.runs;

import static io.suanpan.engine.log.RecordHistory.ID_HI;
import static io.suanpan.engine.log.RecordHistory.ID_LO;

import io.suanpan.history.blocks.RowView;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.pace.Steps;
import java.util.Arrays;
import org.rocksdb.RocksDBException;

/** Ids of a segment's rows: their range, and their hashes in order. Of rows with the same hash, the newest comes first. */
public final class SegmentIds {
    private static final int ROW_BITS = 20;
    /** Most rows that a segment can have. */
    public static final int MOST_ROWS = 1 << ROW_BITS;
    /** Memory for each row. */
    public static final int ROW_BYTES = 2 * Long.BYTES;

    private static final int DIGIT_BITS = 10;
    private static final int HIGHEST_DIGIT = IdHash.BITS + ROW_BITS - DIGIT_BITS;
    private static final int SECOND_DIGIT = HIGHEST_DIGIT - DIGIT_BITS;
    /** One id of this many helps to find the middle. */
    private static final int SAMPLED = 256;
    /** Rows of a step of sorting. */
    private static final int STEP = 1 << 12;

    private final IdHash hash;
    private final Steps steps;
    /** Hash of each row, and below it the inverted number of the row. They fill the array from its end, so the newest is first. */
    private final long[] keys;
    /** Until the sort needs it, it has the {@link #paymentKeys}. */
    private final long[] halfSorted;
    /** Number of keys with each value of the highest digit, and of the second one. */
    private final int[] highest = new int[1 << DIGIT_BITS];
    private final int[] second = new int[1 << DIGIT_BITS];
    private final long[] sample;
    private int rows;
    private int size;
    private int payments;
    private long lastHi;
    private long minHi;
    private long minLo;
    private long maxHi;
    private long maxLo;

    public SegmentIds(final int mostRows, final IdHash hash, final Steps steps) {
        this.steps = steps;
        this.hash = hash;
        keys = new long[mostRows];
        halfSorted = new long[mostRows];
        sample = new long[mostRows / SAMPLED + 1];
    }

    public void clear() {
        rows = 0;
        size = 0;
        payments = 0;
        Arrays.fill(highest, 0);
        Arrays.fill(second, 0);
        minHi = -1;
        minLo = -1;
        maxHi = 0;
        maxLo = 0;
    }

    /** Takes the range and the payments of the next rows. Returns the first one's number. Their entries must follow in order. */
    public int add(final RowView next) {
        final int before = rows;
        final int count = next.count();
        addPayments(next);
        if (mayWiden(next)) {
            for (int row = 0; row < count; row++) {
                widen(next.word(row, ID_HI), next.word(row, ID_LO));
            }
        }
        for (int row = count - 1; row >= 0; row -= (before + row) % SAMPLED + 1) {
            sample[(before + row) / SAMPLED] = signed(next.word(row, ID_HI)); // the last id of each group
        }
        rows += count;
        return before;
    }

    /** Adds the entry of a row, which has a number in the segment. */
    public void addEntry(final RowView next, final int row, final int number) {
        addHash(hash.of(next.word(row, ID_HI), next.word(row, ID_LO)), number);
    }

    /** Adds the entry of a row of an order, beside those of its family. */
    public void addInFamily(final RowView next, final int row, final int number) {
        addHash(hash.inFamily(next.word(row, ID_HI), next.word(row, ID_LO)), number);
    }

    /** Adds one entry for a first leg and all its later ones. */
    public void addFamily(final RowView next, final int row, final int number) {
        addHash(hash.ofPayment(next.word(row, ID_HI), next.word(row, ID_LO)), number);
    }

    private void addPayments(final RowView next) {
        long before = lastHi;
        int count = payments;
        for (int row = 0; row < next.count(); row++) {
            final long hi = next.word(row, ID_HI);
            if (count == 0 || !IdHash.areOfOnePayment(hi, before)) {
                halfSorted[count++] = hash.ofPayment(hi, next.word(row, ID_LO));
            }
            before = hi;
        }
        lastHi = before;
        payments = count;
    }

    /** Whether the high half of an id is not strictly inside the range. Of random ids, soon no block has one. */
    private boolean mayWiden(final RowView next) {
        long least = Long.MAX_VALUE;
        long most = Long.MIN_VALUE;
        for (int row = 0; row < next.count(); row++) {
            least = Math.min(least, signed(next.word(row, ID_HI)));
            most = Math.max(most, signed(next.word(row, ID_HI)));
        }
        return least <= signed(minHi) || most >= signed(maxHi);
    }

    /** Turns the unsigned order into the signed one, and back. */
    private static long signed(final long half) {
        return half ^ Long.MIN_VALUE;
    }

    private void widen(final long hi, final long lo) {
        if (IdRange.compare(hi, lo, minHi, minLo) < 0) {
            minHi = hi;
            minLo = lo;
        }
        if (IdRange.compare(hi, lo, maxHi, maxLo) > 0) {
            maxHi = hi;
            maxLo = lo;
        }
    }

    /** Adds only the hash of a row, by its rising number from 0. Rows can be left out. */
    public void addHash(final long hashed, final int row) {
        final long key = hashed << ROW_BITS | (~row & (MOST_ROWS - 1));
        keys[keys.length - 1 - size++] = key;
        highest[digit(key, HIGHEST_DIGIT)]++;
        second[digit(key, SECOND_DIGIT)]++;
    }

    public int rows() {
        return rows;
    }

    /** Number of entries. */
    public int size() {
        return size;
    }

    int payments() {
        return payments;
    }

    /** {@link IdHash#ofPayment} of the rows, without the repeats of neighbours. Only before they are sorted. */
    long[] paymentKeys() {
        return halfSorted;
    }

    public IdRange range() {
        final int sampled = (rows + SAMPLED - 1) / SAMPLED;
        Arrays.sort(sample, 0, sampled);
        return new IdRange(minHi, minLo, maxHi, maxLo, signed(sample[sampled / 2]));
    }

    /** Writes the index of the rows, which follow an ordinal, into an empty run. */
    public void write(final RunWriter run, final long after) throws RocksDBException {
        sort();
        for (int from = 0; from < size; from += Entries.MOST) {
            fill(run.room(), from, Math.min(size - from, Entries.MOST), after);
        }
    }

    private void fill(final Entries entries, final int from, final int count, final long after) {
        for (int i = 0; i < count; i++) {
            entries.set(i, hash(from + i), after + 1 + row(from + i));
        }
        entries.size(count);
    }

    /**
     * Sorts the rows; then {@link #row} and {@link #hash} return them in order. Hashes are spread evenly, so a radix sort by two
     * digits leaves little for an insertion sort.
     */
    void sort() {
        distribute(keys, keys.length - size, halfSorted, SECOND_DIGIT, second);
        distribute(halfSorted, 0, keys, HIGHEST_DIGIT, highest);
        for (int from = 0; from < size; from += STEP) {
            insert(from, Math.min(size, from + STEP));
            steps.between();
        }
    }

    /** Copies the keys in the order of one digit. Keys with the same digit keep their order. The counts become places. */
    private void distribute(final long[] source, final int first, final long[] target, final int shift, final int[] counts) {
        for (int digit = 0, place = 0; digit < counts.length; digit++) {
            final int count = counts[digit];
            counts[digit] = place;
            place += count;
        }
        for (int from = first; from < first + size; from += STEP) {
            scatter(source, from, Math.min(first + size, from + STEP), target, shift, counts);
            steps.between();
        }
    }

    private static void scatter(final long[] source, final int from, final int to, final long[] target, final int shift,
        final int[] places) {
        for (int i = from; i < to; i++) {
            final long key = source[i];
            target[places[digit(key, shift)]++] = key;
        }
    }

    private void insert(final int from, final int to) {
        for (int i = from; i < to; i++) {
            final long key = keys[i];
            int place = i;
            for (; place > 0 && keys[place - 1] > key; place--) {
                keys[place] = keys[place - 1];
            }
            keys[place] = key;
        }
    }

    private static int digit(final long key, final int shift) {
        return (int) (key >>> shift) & ((1 << DIGIT_BITS) - 1);
    }

    /** Row at a place of the order. */
    int row(final int place) {
        return (int) ~keys[place] & (MOST_ROWS - 1);
    }

    /** Hash at a place of the order. */
    long hash(final int place) {
        return keys[place] >>> ROW_BITS;
    }
}
