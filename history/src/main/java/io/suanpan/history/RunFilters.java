package io.suanpan.history;

/** Filters of a catalog's runs, arranged so that one look at a {@link CommonFilter} skips all neighbours that share it. Immutable. */
final class RunFilters {
    final Catalog catalog;
    private final Run[] runs;
    /** For each run, the first of the neighbours with the same common filter. */
    private final int[] firsts;
    /** Filters that nearly every search asks. */
    private final RunFilter[] asked;

    RunFilters(final Catalog catalog) {
        this.catalog = catalog;
        runs = catalog.runs().toArray(Run[]::new);
        asked = catalog.runs().stream().filter(run -> run.common() == null && run.filter() != null && run.ids().isScattered())
            .map(Run::filter).toArray(RunFilter[]::new);
        firsts = new int[runs.length];
        for (int i = 1; i < runs.length; i++) {
            firsts[i] = runs[i].common() == runs[i - 1].common() ? firsts[i - 1] : i;
        }
    }

    int size() {
        return runs.length;
    }

    /** Reads the memory that {@link #candidate} needs first for some ids. The loops are short, so that many reads overlap. */
    long touch(final IdHash hash, final long[] ids, final int words) {
        long seen = 0;
        for (int i = runs.length - 1; i >= 0; i = firsts[i] - 1) {
            final CommonFilter common = runs[i].common();
            for (int at = 0; common != null && at < words; at += 2) {
                seen += common.touch(hash.of(ids[at + 1], ids[at]));
            }
        }
        for (final RunFilter filter : asked) {
            for (int at = 0; at < words; at += 2) {
                seen += filter.touch(hash.of(ids[at + 1], ids[at]));
            }
        }
        return seen;
    }

    /** Index of the newest run below another one that may have an id in a row up to an ordinal; -1 = there is none. */
    int candidate(final int below, final long upTo, final long hi, final long lo, final long hash) {
        for (int last = below - 1; last >= 0; last = firsts[last] - 1) {
            if (runs[last].common() == null || runs[last].common().mayHave(hash)) {
                for (int i = last; i >= firsts[last]; i--) {
                    if (runs[i].after() < upTo && runs[i].mayHave(hi, lo, hash)) {
                        return i;
                    }
                }
            }
        }
        return -1;
    }
}
