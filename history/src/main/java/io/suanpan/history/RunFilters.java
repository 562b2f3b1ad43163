package io.suanpan.history;

import io.suanpan.engine.log.RecordHistory;

/** Filters of a catalog's runs, arranged so that one look at a {@link CommonFilter} skips all neighbours that share it. Immutable. */
final class RunFilters {
    private static final int WORDS = RecordHistory.SIFTED_WORDS;
    private static final int HASH = WORDS - 1;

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

    /** Bits of the ids that have a {@link #candidate}, as in {@link RecordHistory#sift}. Short loops let many reads overlap. */
    long sift(final IdHash hash, final long[] ids, final int count, final long upTo) {
        for (int at = 0; at < WORDS * count; at += WORDS) {
            ids[at + HASH] = hash.of(ids[at + 1], ids[at]);
        }
        long seen = 0;
        long passed = 0;
        for (final RunFilter filter : asked) {
            for (int at = HASH; at < WORDS * count; at += WORDS) {
                seen += filter.touch(ids[at]);
            }
        }
        for (int last = runs.length - 1; last >= 0; last = firsts[last] - 1) {
            final CommonFilter common = runs[last].common();
            seen += common == null ? 0 : touch(common, ids, count);
            passed |= common == null ? -1L >>> (Long.SIZE - count) : passed(common, ids, count);
        }
        for (long rest = passed; rest != 0; rest &= rest - 1) {
            final int at = WORDS * Long.numberOfTrailingZeros(rest);
            if (candidate(runs.length, upTo, ids[at + 1], ids[at], ids[at + HASH]) < 0) {
                passed ^= Long.lowestOneBit(rest);
            }
        }
        ids[HASH] = seen; // so that the compiler does not remove the reads
        return passed;
    }

    private static long touch(final CommonFilter common, final long[] ids, final int count) {
        long seen = 0;
        for (int id = 0; id < count; id++) {
            seen += common.touch(ids[WORDS * id + HASH]);
        }
        return seen;
    }

    private static long passed(final CommonFilter common, final long[] ids, final int count) {
        long passed = 0;
        for (int id = 0; id < count; id++) {
            passed |= common.mayHave(ids[WORDS * id + HASH]) ? 1L << id : 0;
        }
        return passed;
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
