package io.suanpan.history.runs;

import static io.suanpan.engine.log.RecordHistory.ID_HI;
import static io.suanpan.engine.log.RecordHistory.ID_LO;

import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.blocks.RowBlock;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.filters.SearchCounts;
import java.util.List;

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

    /** Entries of a run whose hashes begin with that of a family. */
    private record Family(long run, long hash, List<Entries.Entry> entries) {}

    public RunSearch(final BlockFiles files, final IdHash hash, final SearchCounts counts) {
        this.files = files;
        this.hash = hash;
        this.counts = counts;
    }

    /** Reads the newest row of an id. Returns its ordinal; 0 = there is none. */
    public long find(final Run run, final long hi, final long lo, final Kinds kinds, final Rows rows, final long[] row) {
        final boolean hasFamilies = run.mayHaveFamily(hi);
        final long own = hash.of(hi, lo);
        final long[] read = new long[RecordHistory.ROW];
        long newest = 0;
        if (!hasFamilies || run.keys() == RunKeys.BOTH || kinds.mayHave(false)) {
            newest = newest(run, entries(run, own, own), own, 1, hi, lo, rows, read);
        }
        if (hasFamilies && kinds.mayHave(true)) {
            final long ofPayment = hash.ofPayment(hi, lo);
            final List<Entries.Entry> family = family(run, IdHash.familyOf(ofPayment));
            newest = Math.max(newest, newest(run, family, hash.inFamily(hi, lo), 1, hi, lo, rows, read));
            newest = Math.max(newest, newest(run, family, ofPayment, RowBlock.MOST_LEGS, hi, lo, rows, read));
        }
        if (newest > 0) {
            rows.read(newest, row);
        }
        return newest;
    }

    private List<Entries.Entry> family(final Run run, final long least) {
        Family family = lastFamily;
        if (family == null || family.hash != least || family.run != run.number()) {
            family = new Family(run.number(), least, entries(run, least, least | ~IdHash.familyOf(-1)));
            lastFamily = family;
        }
        return family.entries;
    }

    private List<Entries.Entry> entries(final Run run, final long least, final long most) {
        if (!run.passes(least)) {
            return List.of();
        }
        counts.add(0, 1);
        return run.read(files, least, most);
    }

    /** Newest row of an id to which some entries with a hash lead; 0 = none. Each stands for up to a number of legs. */
    private long newest(
        final Run run, final List<Entries.Entry> entries, final long hashed, final int legs, final long hi, final long lo, final Rows rows,
        final long[] row) {
        for (final Entries.Entry entry : entries) {
            if (entry.hash() == hashed && entry.ordinal() <= run.last()) {
                readFirst(entry, rows, row);
                final int leg = legOf(row, legs, hi, lo);
                if (leg == 1 || (leg > 1 && has(run, entry.ordinal() + leg - 1, hi, lo, rows, row))) {
                    return entry.ordinal() + leg - 1;
                }
            }
        }
        return 0;
    }

    private void readFirst(final Entries.Entry entry, final Rows rows, final long[] row) {
        counts.add(0, 1);
        rows.read(entry.ordinal(), row);
        if (hash.of(row[ID_HI], row[ID_LO]) != entry.hash()
            && IdHash.familyOf(hash.ofPayment(row[ID_HI], row[ID_LO]) ^ entry.hash()) != 0) {
            throw files.unreadable("record " + entry.ordinal() + " has another id than its index", null);
        }
    }

    /** Returns the number of the leg of a row's payment that would have an id, from 1; 0 = none. */
    private static int legOf(final long[] row, final int legs, final long hi, final long lo) {
        for (int leg = 1; leg <= legs; leg++) {
            if (LegIds.legLo(row[ID_HI], row[ID_LO], leg) == lo && LegIds.legHi(row[ID_HI], row[ID_LO], leg) == hi) {
                return leg;
            }
        }
        return 0;
    }

    /** A payment can have fewer legs, so the row decides. */
    private static boolean has(final Run run, final long ordinal, final long hi, final long lo, final Rows rows, final long[] row) {
        if (ordinal > run.last()) {
            return false;
        }
        rows.read(ordinal, row);
        return row[ID_HI] == hi && row[ID_LO] == lo;
    }
}
