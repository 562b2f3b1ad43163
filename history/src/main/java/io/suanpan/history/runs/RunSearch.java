package io.suanpan.history.runs;

import static io.suanpan.engine.log.RecordHistory.ID_HI;
import static io.suanpan.engine.log.RecordHistory.ID_LO;

import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.blocks.RowBlock;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.filters.SearchCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/** Search for an id in one {@link Run}. An entry has only a hash, so the row decides. Any thread; reads the disk. */
public final class RunSearch {
    private final BlockFiles files;
    private final IdHash hash;
    private final SearchCounts counts;
    /** A call on an order searches several ids of its family, one after the other. */
    private volatile Family lastFamily;

    /** Source of rows. It throws an exception if it cannot read one. */
    @FunctionalInterface
    public interface Rows {
        void read(long ordinal, long[] row);
    }

    /** Knowledge of the layers about one id and one run. */
    @FunctionalInterface
    public interface Kinds {
        /** Returns false if the run certainly does not have the id in a row of an order, or else in another row. */
        boolean mayHave(boolean ofOrder);
    }

    private record Payment(long ordinal, long hi, long lo) {}

    /** Payments of a hash in a run up to a row, the newest first. */
    private record Family(long run, long last, long hash, List<Payment> payments) {}

    public RunSearch(final BlockFiles files, final IdHash hash, final SearchCounts counts) {
        this.files = files;
        this.hash = hash;
        this.counts = counts;
    }

    /** Reads the newest row of an id. Returns its ordinal; 0 = there is none. */
    public long find(final Run run, final long hi, final long lo, final Kinds kinds, final Rows rows, final long[] row) {
        if (!run.mayHaveFamily(hi)) {
            return findBy(run, hash.of(hi, lo), hi, lo, rows, row);
        }
        long newest = run.keys() == RunKeys.BOTH || kinds.mayHave(false) ? findBy(run, hash.of(hi, lo), hi, lo, rows, row) : 0;
        if (!kinds.mayHave(true)) {
            return newest;
        }
        final long[] other = new long[RecordHistory.ROW];
        final long alone = findBy(run, hash.inFamily(hi, lo), hi, lo, rows, other);
        if (alone > newest) {
            newest = alone;
            System.arraycopy(other, 0, row, 0, other.length);
        }
        for (final Payment payment : family(run, hash.ofPayment(hi, lo), rows, other).payments) {
            final long ordinal = placeOf(payment, hi, lo);
            if (ordinal > newest && ordinal <= run.last()) {
                rows.read(ordinal, other);
                if (has(other, hi, lo)) { // a payment can have fewer legs
                    System.arraycopy(other, 0, row, 0, other.length);
                    return ordinal;
                }
            }
        }
        return newest;
    }

    private long findBy(final Run run, final long hashed, final long hi, final long lo, final Rows rows, final long[] row) {
        return visit(run, hashed, rows, row, ordinal -> has(row, hi, lo));
    }

    private Family family(final Run run, final long hashed, final Rows rows, final long[] row) {
        final Family known = lastFamily;
        if (known != null && known.hash == hashed && known.run == run.number() && known.last == run.last()) {
            return known;
        }
        final List<Payment> payments = new ArrayList<>();
        visit(run, hashed, rows, row, ordinal -> !payments.add(new Payment(ordinal, row[ID_HI], row[ID_LO])));
        final Family read = new Family(run.number(), run.last(), hashed, payments);
        lastFamily = read;
        return read;
    }

    /** As {@link Run#find}, but reads each row first. */
    private long visit(final Run run, final long hashed, final Rows rows, final long[] row, final LongPredicate visitor) {
        if (!run.passes(hashed)) {
            return 0;
        }
        counts.add(0, 1);
        return run.find(files, hashed, ordinal -> {
            counts.add(0, 1);
            rows.read(ordinal, row);
            if (hash.of(row[ID_HI], row[ID_LO]) != hashed && IdHash.familyOf(hash.ofPayment(row[ID_HI], row[ID_LO]) ^ hashed) != 0) {
                throw files.unreadable("record " + ordinal + " has another id than its index", null);
            }
            return visitor.test(ordinal);
        });
    }

    /** Row that an id has if it is a leg of a payment; 0 = it is none. */
    private static long placeOf(final Payment payment, final long hi, final long lo) {
        for (int leg = 1; leg <= RowBlock.MOST_LEGS; leg++) {
            if (LegIds.legLo(payment.hi, payment.lo, leg) == lo && LegIds.legHi(payment.hi, payment.lo, leg) == hi) {
                return payment.ordinal + leg - 1;
            }
        }
        return 0;
    }

    private static boolean has(final long[] row, final long hi, final long lo) {
        return row[ID_HI] == hi && row[ID_LO] == lo;
    }
}
