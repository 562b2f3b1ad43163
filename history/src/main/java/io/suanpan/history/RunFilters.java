package io.suanpan.history;

import io.suanpan.engine.log.RecordHistory;
import java.util.Objects;
import java.util.stream.IntStream;

/** Filters of a catalog's runs, arranged so that one look at a {@link CommonFilter} skips all neighbours that share it. Immutable. */
final class RunFilters {
    private static final int WORDS = RecordHistory.SIFTED_WORDS;
    private static final int HASH = WORDS - 1;

    final Catalog catalog;
    private final Run[] runs;
    /** For each run, the first of the neighbours with the same common filter. */
    private final int[] firsts;
    /** For each run, the filter of its {@link RunGroup} or null, and the first run of that group. */
    private final RunFilter[] groups;
    private final int[] groupFirsts;
    /** Filters that nearly every search asks. */
    private final RunFilter[] asked;

    RunFilters(final Catalog catalog) {
        this.catalog = catalog;
        runs = catalog.runs().toArray(Run[]::new);
        groups = RunGroup.filters(catalog.runs());
        asked = IntStream.range(0, runs.length).filter(i -> runs[i].common() == null && runs[i].ids().isScattered())
            .mapToObj(i -> groups[i] == null ? runs[i].filter() : groups[i]).filter(Objects::nonNull).distinct().toArray(RunFilter[]::new);
        groupFirsts = new int[runs.length];
        firsts = new int[runs.length];
        for (int i = 1; i < runs.length; i++) {
            firsts[i] = runs[i].common() == runs[i - 1].common() ? firsts[i - 1] : i;
            groupFirsts[i] = groups[i] != null && groups[i].equals(groups[i - 1]) ? groupFirsts[i - 1] : i;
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
                final int found = candidate(firsts[last], last, upTo, hi, lo, hash);
                if (found >= 0) {
                    return found;
                }
            }
        }
        return -1;
    }

    private int candidate(final int first, final int last, final long upTo, final long hi, final long lo, final long hash) {
        for (int end = last; end >= first; end = groupFirsts[end] - 1) {
            if (groups[end] == null || groups[end].mayHave(hash)) {
                for (int i = end; i >= Math.max(first, groupFirsts[end]); i--) {
                    if (runs[i].after() < upTo && runs[i].mayHave(hi, lo, hash)) {
                        return i;
                    }
                }
            }
        }
        return -1;
    }
}
