package io.suanpan.history;

import io.suanpan.history.filters.IdHash;
import io.suanpan.history.filters.SearchCounts;
import io.suanpan.history.index.IndexSearch;
import io.suanpan.history.index.IndexShape;
import io.suanpan.history.index.OldIds;
import io.suanpan.history.runs.Catalog;
import io.suanpan.history.runs.Family;
import io.suanpan.history.runs.Run;
import io.suanpan.history.runs.RunFilters;
import io.suanpan.history.runs.RunSearch;

/**
 * Search for the newest row of an id. The rows of an order are under the hash of their {@link Family}, and all others under that of their
 * id. For both, filters name the young runs, and the index names the eras of the old ones. Any thread; reads the disk.
 */
final class IdSearch {
    private static final ThreadLocal<Family> FAMILIES = ThreadLocal.withInitial(Family::new);

    private final OldIds index;
    private final IndexShape shape;
    private final IdHash hash;
    private final SearchCounts counts;
    private final RunSearch runSearch;

    /** Damage in a run or in its rows. */
    static final class DamagedRunException extends Exception {
        private static final long serialVersionUID = 1;

        /** Last row of the run. */
        final long last;

        DamagedRunException(final Run run, final DamagedHistoryException cause) {
            super(cause.getMessage(), cause);
            last = run.last();
        }
    }

    IdSearch(final OldIds index, final IndexShape shape, final IdHash hash, final SearchCounts counts, final RunSearch runSearch) {
        this.index = index;
        this.shape = shape;
        this.hash = hash;
        this.counts = counts;
        this.runSearch = runSearch;
    }

    /** Reads the newest row of an id up to an ordinal. Returns its ordinal; 0 = there is none. */
    long find(final RunFilters young, final long hi, final long lo, final long floor, final long upTo, final long[] row)
        throws DamagedRunException {
        final Family family = IdHash.isDerived(hi) ? family(young, hi, lo, floor, upTo) : null;
        int next = 0;
        Run alone = candidate(young, hi, lo, floor, upTo);
        while (true) {
            final Family.Part part = family != null && next < family.size() ? family.part(next) : null;
            if (part == null && alone == null) {
                return 0;
            }
            final boolean isInFamily = part != null && (alone == null || part.run.after() >= alone.after());
            final boolean isAlone = alone != null && (part == null || alone.after() >= part.run.after());
            final long ordinal = find(young.catalog, isAlone ? alone.cutAfter(upTo) : null, isInFamily ? part : null, hi, lo, row);
            if (ordinal > 0) {
                return ordinal;
            }
            next += isInFamily ? 1 : 0;
            alone = isAlone ? candidate(young, hi, lo, floor, alone.after()) : alone;
        }
    }

    /** Returns true if a search for an id up to an ordinal may read the disk. */
    boolean mayHave(final RunFilters young, final long hi, final long lo, final long floor, final long upTo) {
        if (young.candidate(upTo, hi, lo) >= 0) {
            return true;
        }
        if (young.after == 0) {
            return false;
        }
        try (IndexSearch search = index.search()) {
            return search.newest(hi, lo, floor, Math.min(upTo, young.after), IndexSearch.Effort.CACHED) > 0;
        }
    }

    /** Searches one run in one way, or in both. */
    private long find(final Catalog catalog, final Run alone, final Family.Part part, final long hi, final long lo, final long[] row)
        throws DamagedRunException {
        try {
            final long ofFamily = part == null ? 0 : runSearch.find(catalog, part, hi, lo, row);
            return alone == null ? ofFamily : Math.max(ofFamily, runSearch.find(catalog, alone, hi, lo, ofFamily, row));
        } catch (final DamagedHistoryException e) {
            throw new DamagedRunException(alone == null ? part.run : alone, e);
        }
    }

    /** The floor only decides whether an order has any row. Its steps can lie below the floor, if the marks lack its number. */
    private Family family(final RunFilters young, final long hi, final long lo, final long floor, final long upTo) {
        final Family family = FAMILIES.get();
        if (family.covers(young, hi, floor, upTo)) {
            return family;
        }
        family.begin();
        young.addRuns(upTo, hi, lo, family);
        long last = Math.min(upTo, young.after);
        final boolean mayHaveRow = family.size() > 0 || newest(true, hi, lo, floor, last) > young.catalog.after();
        while (mayHaveRow && last > young.catalog.after()) {
            last = newest(true, hi, lo, 0, last);
            if (last > young.catalog.after()) {
                last = addEra(young.catalog, last, hi, hash.ofPayment(hi, lo), upTo, family);
            }
        }
        family.end(young, hi, mayHaveRow ? 0 : floor, upTo);
        return family;
    }

    /** Adds the runs of an era up to a row. Returns the last row before them. */
    private long addEra(final Catalog catalog, final long last, final long hi, final long ofPayment, final long upTo, final Family family) {
        final int newest = catalog.runOf(last);
        final int oldest = oldestOfEra(catalog, last);
        for (int i = newest; i >= oldest; i--) {
            final Run run = catalog.runs().get(i);
            counts.add(run.filter() == null ? 0 : 1, 0);
            if (run.mayHaveFamily(hi, ofPayment)) {
                family.add(run.cutAfter(upTo));
            }
        }
        return catalog.runs().get(oldest).after();
    }

    /** Newest run that may have an id under its own hash, in a row up to an ordinal; null = none. */
    private Run candidate(final RunFilters young, final long hi, final long lo, final long floor, final long upTo) {
        final int found = young.candidate(upTo, hi, lo);
        if (found >= 0) {
            return young.run(found);
        }
        final Catalog catalog = young.catalog;
        long last = Math.min(upTo, young.after);
        while (last > catalog.after()) {
            last = Math.max(newest(false, hi, lo, floor, last), newest(true, hi, lo, floor, Math.min(last, young.lastWithoutFamilies)));
            final int oldest = oldestOfEra(catalog, last);
            for (int i = catalog.runOf(last); i >= oldest && last > catalog.after(); i--) {
                final Run run = catalog.runs().get(i);
                counts.add(run.filter() == null ? 0 : 1, 0);
                if (run.mayHaveAlone(hi, lo, hash)) {
                    return run;
                }
            }
            last = Math.min(last, catalog.runs().get(oldest).after());
        }
        return null;
    }

    private int oldestOfEra(final Catalog catalog, final long row) {
        return catalog.runOf(shape.wholeUpTo(row - 1) + 1);
    }

    private long newest(final boolean ofOrders, final long hi, final long lo, final long floor, final long upTo) {
        if (upTo == 0) {
            return 0;
        }
        try (IndexSearch search = index.search()) {
            return search.newest(ofOrders, hi, lo, floor, upTo);
        }
    }
}
