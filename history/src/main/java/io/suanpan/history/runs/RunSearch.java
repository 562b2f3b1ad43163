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
    private final Rows rows;

    /** Source of rows. It throws an exception if it cannot read one. */
    @FunctionalInterface
    public interface Rows {
        void read(Catalog catalog, long ordinal, long[] row);
    }

    public RunSearch(final BlockFiles files, final IdHash hash, final SearchCounts counts, final Rows rows) {
        this.files = files;
        this.hash = hash;
        this.counts = counts;
        this.rows = rows;
    }

    /** Reads the newest row after an ordinal that is under the hash of its id. Returns its ordinal; 0 = there is none. */
    public long find(final Catalog catalog, final Run run, final long hi, final long lo, final long after, final long[] row) {
        final long own = hash.of(hi, lo);
        for (final Entries.Entry entry : run.passes(own) ? entries(run, own, own) : List.<Entries.Entry>of()) {
            if (entry.ordinal() > after && entry.ordinal() <= run.last()) {
                final long[] read = readFirst(catalog, entry);
                if (read[ID_HI] == hi && read[ID_LO] == lo) {
                    System.arraycopy(read, 0, row, 0, RecordHistory.ROW);
                    return entry.ordinal();
                }
            }
        }
        return 0;
    }

    /** Reads the newest row of an id that is under the hash of its family. Returns its ordinal; 0 = there is none. */
    public long find(final Catalog catalog, final Family.Part part, final long hi, final long lo, final long[] row) {
        final long ofPayment = hash.ofPayment(hi, lo);
        final long inFamily = hash.inFamily(hi, lo);
        if (part.entries == null) {
            final long least = IdHash.familyOf(ofPayment);
            part.entries = entries(part.run, least, least | ~IdHash.familyOf(-1));
            part.rows = new long[part.entries.size()][];
        }
        long newest = 0;
        for (int i = 0; i < part.entries.size(); i++) {
            final Entries.Entry entry = part.entries.get(i);
            if ((entry.hash() != ofPayment && entry.hash() != inFamily) || entry.ordinal() > part.run.last()) {
                continue;
            }
            if (part.rows[i] == null) {
                part.rows[i] = readFirst(catalog, entry);
            }
            final int leg = legOf(part.rows[i], entry.hash() == ofPayment ? RowBlock.MOST_LEGS : 1, hi, lo);
            final long ordinal = entry.ordinal() + leg - 1;
            if (leg > 0 && ordinal > newest && ordinal <= part.run.last()) {
                final long[] read = leg == 1 ? part.rows[i] : read(catalog, ordinal);
                if (read[ID_HI] == hi && read[ID_LO] == lo) { // a payment can have fewer legs
                    System.arraycopy(read, 0, row, 0, RecordHistory.ROW);
                    newest = ordinal;
                }
            }
        }
        return newest;
    }

    private List<Entries.Entry> entries(final Run run, final long least, final long most) {
        counts.add(0, 1);
        return run.read(files, least, most);
    }

    private long[] readFirst(final Catalog catalog, final Entries.Entry entry) {
        counts.add(0, 1);
        final long[] row = read(catalog, entry.ordinal());
        if (hash.of(row[ID_HI], row[ID_LO]) != entry.hash()
            && IdHash.familyOf(hash.ofPayment(row[ID_HI], row[ID_LO]) ^ entry.hash()) != 0) {
            throw files.unreadable("record " + entry.ordinal() + " has another id than its index", null);
        }
        return row;
    }

    private long[] read(final Catalog catalog, final long ordinal) {
        final long[] row = new long[RecordHistory.ROW];
        rows.read(catalog, ordinal, row);
        return row;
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
}
