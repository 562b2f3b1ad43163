package io.suanpan.history.runs;

import io.suanpan.engine.log.RecordHistory;
import io.suanpan.history.filters.CommonFilter;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.filters.RunFilter;
import io.suanpan.history.filters.SearchCounts;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Filters of the runs that the index of old ids lacks, arranged so that one look at a {@link CommonFilter} skips all neighbours that share
 * it. Any thread.
 */
public final class RunFilters {
    private static final int WORDS = RecordHistory.SIFTED_WORDS;
    private static final int KEY = 2;
    private static final int LINE = 3;

    private static final AtomicLong SERIALS = new AtomicLong();

    public final Catalog catalog;
    /** Last row of the earlier runs; 0 = there are none. */
    public final long after;
    /** Last row of the earlier runs that have rows of orders under the hashes of their ids; 0 = there are none. */
    public final long lastWithoutFamilies;
    /** Number that no other object of this class has. */
    final long serial = SERIALS.incrementAndGet();
    private final IdHash hashes;
    private final SearchCounts counts;
    private final Run[] runs;
    /** For each run, the first of the neighbours with the same common filter. */
    private final int[] firsts;
    /** Filters that nearly every search asks. */
    private final RunFilter[] asked;

    /** Takes the runs that have rows after an ordinal. */
    public RunFilters(final Catalog catalog, final long indexed, final IdHash hashes, final SearchCounts counts) {
        final int first = catalog.runOf(indexed + 1);
        this.hashes = hashes;
        this.catalog = catalog;
        this.counts = counts;
        after = first == 0 ? 0 : catalog.runs().get(first - 1).last();
        lastWithoutFamilies = catalog.runs().subList(0, first).stream().filter(run -> run.keys() != RunKeys.FAMILIES).mapToLong(Run::last)
            .max().orElse(0);
        runs = catalog.runs().subList(first, catalog.runs().size()).toArray(Run[]::new);
        asked = Arrays.stream(runs).filter(run -> run.common() == null && run.ids().isScattered()).map(Run::filter).filter(Objects::nonNull)
            .toArray(RunFilter[]::new);
        firsts = new int[runs.length];
        for (int i = 1; i < runs.length; i++) {
            firsts[i] = runs[i].common() == runs[i - 1].common() ? firsts[i - 1] : i;
        }
    }

    public Run run(final int index) {
        return runs[index];
    }

    /** Bits of the ids that may have a {@link #candidate}, as in {@link RecordHistory#sift}. Short loops let many reads overlap. */
    public long sift(final long[] ids, final int count, final long upTo) {
        if (upTo <= after) {
            return 0;
        }
        long seen = asked.length == 0 ? 0 : touchAsked(ids, count);
        long passed = 0;
        long unfiltered = 0;
        for (int last = runs.length - 1; last >= 0; last = firsts[last] - 1) {
            final CommonFilter common = runs[last].common();
            if (common == null) {
                unfiltered = -1L >>> (Long.SIZE - count);
            } else {
                seen += touch(common, ids, count);
                passed |= passed(common, ids, count);
                counts.add(count, 0);
            }
        }
        // An id that passes a common filter is usually a repeat. Its caller finds it in memory before all runs would have answered.
        final long doubtful = upTo == Long.MAX_VALUE ? unfiltered & ~passed : unfiltered | passed;
        passed |= unfiltered;
        for (long rest = doubtful; rest != 0; rest &= rest - 1) {
            final int at = WORDS * Long.numberOfTrailingZeros(rest);
            if (candidate(upTo, ids[at + 1], ids[at]) < 0) {
                passed ^= Long.lowestOneBit(rest);
            }
        }
        ids[KEY] = seen; // so that the compiler does not remove the reads
        return passed;
    }

    private long touchAsked(final long[] ids, final int count) {
        for (int at = 0; at < WORDS * count; at += WORDS) {
            ids[at + KEY] = hashes.of(ids[at + 1], ids[at]);
        }
        long seen = 0;
        for (final RunFilter filter : asked) {
            for (int at = KEY; at < WORDS * count; at += WORDS) {
                seen += filter.touch(ids[at]);
            }
        }
        return seen;
    }

    private long touch(final CommonFilter common, final long[] ids, final int count) {
        for (int at = 0; at < WORDS * count; at += WORDS) {
            ids[at + KEY] = hashes.ofPayment(ids[at + 1], ids[at]);
            ids[at + LINE] = common.line(ids[at + KEY]);
        }
        long seen = 0;
        for (int at = LINE; at < WORDS * count; at += WORDS) {
            seen += common.touch((int) ids[at]);
        }
        return seen;
    }

    private static long passed(final CommonFilter common, final long[] ids, final int count) {
        long passed = 0;
        for (int id = 0; id < count; id++) {
            passed |= common.mayHave(ids[WORDS * id + KEY], (int) ids[WORDS * id + LINE]) ? 1L << id : 0;
        }
        return passed;
    }

    /** Index of the newest run that may have an id in a row up to an ordinal; -1 = there is none. */
    public int candidate(final long upTo, final long hi, final long lo) {
        for (int last = runs.length - 1; last >= 0 && upTo > after; last = firsts[last] - 1) {
            final CommonFilter common = runs[last].common();
            counts.add(common == null ? 0 : 1, 0);
            if (common == null || common.mayHave(hashes.ofPayment(hi, lo))) {
                final int found = candidate(firsts[last], last, upTo, hi, lo);
                if (found >= 0) {
                    return found;
                }
            }
        }
        return -1;
    }

    /** Adds the runs that may have the family of a derived id in a row up to an ordinal, the newest first. */
    public void addRuns(final long upTo, final long hi, final long lo, final Family family) {
        final long ofPayment = hashes.ofPayment(hi, lo);
        for (int last = runs.length - 1; last >= 0 && upTo > after; last = firsts[last] - 1) {
            final CommonFilter common = runs[last].common();
            final boolean passes = common == null || common.mayHave(ofPayment);
            for (int i = last; passes && i >= firsts[last]; i--) {
                if (runs[i].after() < upTo && runs[i].mayHaveFamily(hi, ofPayment)) {
                    family.add(runs[i].cutAfter(upTo));
                }
            }
        }
    }

    private int candidate(final int first, final int last, final long upTo, final long hi, final long lo) {
        int filters = 0;
        int found = -1;
        for (int i = last; i >= first && found < 0; i--) {
            if (runs[i].after() < upTo) {
                filters++;
                found = runs[i].mayHave(hi, lo, hashes) ? i : -1;
            }
        }
        counts.add(filters, 0);
        return found;
    }
}
