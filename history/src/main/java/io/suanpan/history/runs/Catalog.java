package io.suanpan.history.runs;

import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.blocks.Stretches;
import io.suanpan.history.filters.CommonFilter;
import io.suanpan.history.filters.IdHash;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * List of the valid files; all others are remains of an interrupted write. Immutable. A history changes by replacing
 * its catalog in one write.
 *
 * @param lost      last ordinal of lost rows, which are all up to it; 0 = nothing is lost
 * @param deleted   rows that were deleted for their age
 * @param stretches stretches of rows, in the order of their ordinals
 * @param runs      runs of ids, in the order of their ordinals, without a gap
 */
public record Catalog(long lost, Deleted deleted, List<Stretch> stretches, List<Run> runs) {
    public static final Catalog EMPTY = beginningAfter(0);

    /** First word of a stored catalog; the salt follows. The first format began with an ordinal, which is never negative. */
    private static final long FORMAT = Long.MIN_VALUE | 3;
    /** A build that knows no families would miss their ids. */
    private static final long FORMAT_WITH_FAMILIES = Long.MIN_VALUE | 5;

    /**
     * Rows that the history wrote between one opening and the next, beginning after {@code after}. If an opening starts
     * at an earlier ordinal, the rows of the last stretch after it no longer count.
     */
    public record Stretch(long number, long after) {}

    /** All rows up to an ordinal, and a time that is later than all of them. */
    public record Deleted(long last, long beforeMs) {
        static final Deleted NONE = new Deleted(0, 0);

        Deleted cutAfter(final long ordinal) {
            return ordinal == 0 ? NONE : new Deleted(Math.min(last, ordinal), beforeMs);
        }
    }

    /** Catalog of a history that has lost all rows up to an ordinal. */
    public static Catalog beginningAfter(final long ordinal) {
        return new Catalog(ordinal, Deleted.NONE, List.of(), List.of());
    }

    /** Catalog of a history whose ledger had forgotten all rows up to an ordinal before the history began. */
    public static Catalog forgottenUpTo(final long ordinal) {
        return new Catalog(0, new Deleted(ordinal, 0), List.of(), List.of());
    }

    /** Last ordinal; 0 = none. */
    public long last() {
        return runs.isEmpty() ? Math.max(lost, deleted.last) : runs.get(runs.size() - 1).last();
    }

    /** Ordinal before the first row. */
    public long after() {
        return runs.isEmpty() ? last() : runs.get(0).after();
    }

    /** Number of the stretch that has an ordinal. */
    public long stretchOf(final long ordinal) {
        int earlier = -1;
        int later = stretches.size();
        while (later - earlier > 1) {
            final int middle = (earlier + later) / 2;
            if (stretches.get(middle).after < ordinal) {
                earlier = middle;
            } else {
                later = middle;
            }
        }
        return stretches.get(earlier).number;
    }

    /** Stretches whose files may be joined. */
    public Stretches joinable() {
        return new Stretches(stretches.stream().map(Stretch::number).collect(Collectors.toSet()), after(), last());
    }

    /** Index of the first run that ends with an ordinal or later; the number of runs if there is none. */
    public int runOf(final long ordinal) {
        int low = 0;
        int high = runs.size();
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (runs.get(middle).last() < ordinal) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Numbers of all valid files. */
    public Set<Long> numbers() {
        return Stream.concat(stretches.stream().map(Stretch::number), runs.stream().map(Run::number)).collect(Collectors.toSet());
    }

    /** Catalog without the rows after an ordinal. */
    public Catalog cutAfter(final long ordinal) {
        return new Catalog(Math.min(lost, ordinal), deleted.cutAfter(ordinal),
            stretches.stream().filter(stretch -> stretch.after < ordinal).toList(),
            runs.stream().filter(run -> run.after() < ordinal).map(run -> run.cutAfter(ordinal)).toList());
    }

    /**
     * Last ordinal of the oldest runs whose rows were all written before a time, up to an ordinal; 0 = none. The newest run always stays.
     */
    public long lastBefore(final long ms, final long most) {
        long last = 0;
        for (int i = 0; i < runs.size() - 1 && runs.get(i).atMs() < ms && runs.get(i).last() <= most; i++) {
            last = runs.get(i).last();
        }
        return last;
    }

    /**
     * Catalog without the runs up to an ordinal, which is the end of a run. Rows that were lost before it no longer
     * count as lost.
     */
    public Catalog forget(final long ordinal) {
        final long first = stretchOf(ordinal + 1);
        final long newestMs = runs.stream().filter(run -> run.last() <= ordinal).mapToLong(Run::atMs).max().orElse(0);
        return new Catalog(0, new Deleted(ordinal, Math.max(deleted.beforeMs, newestMs + 1)),
            stretches.stream().filter(stretch -> stretch.number >= first).toList(),
            runs.stream().filter(run -> run.last() > ordinal).toList());
    }

    /** Catalog with one more run after the others, whose rows are in a stretch. */
    public Catalog with(final Run run, final Stretch stretch) {
        final List<Stretch> longer = new ArrayList<>(stretches);
        if (longer.isEmpty() || longer.get(longer.size() - 1).number != stretch.number) {
            longer.add(stretch);
        }
        final List<Run> more = new ArrayList<>(runs);
        more.add(run);
        return new Catalog(lost, deleted, longer, more);
    }

    /** Catalog with one run instead of those from which it was merged. */
    public Catalog withMerged(final Run merged) {
        final List<Run> fewer = new ArrayList<>(runs);
        fewer.removeIf(run -> run.after() >= merged.after() && run.last() <= merged.last());
        final int place = (int) fewer.stream().filter(run -> run.last() <= merged.after()).count();
        fewer.add(place, merged);
        return new Catalog(lost, deleted, stretches, fewer);
    }

    /** Memory that the filters take. */
    public long filterBytes() {
        final Set<CommonFilter> common = new HashSet<>();
        return runs.stream().mapToLong(run -> run.filterBytes(common)).sum();
    }

    public byte[] store(final IdHash hash, final boolean isVersioned) {
        final byte[] bytes = new byte[(7 + 2 * stretches.size() + Run.WORDS * runs.size()) * Long.BYTES];
        final long format = isVersioned ? BlockFiles.VERSIONED_FORMAT : FORMAT;
        final LongBuffer buffer = ByteBuffer.wrap(bytes).asLongBuffer()
            .put(runs.stream().anyMatch(run -> run.keys() != RunKeys.OWN) ? FORMAT_WITH_FAMILIES : format)
            .put(hash.salt());
        buffer.put(lost).put(stretches.size()).put(runs.size());
        stretches.forEach(stretch -> buffer.put(stretch.number).put(stretch.after));
        runs.forEach(run -> run.store(buffer));
        buffer.put(deleted.last).put(deleted.beforeMs);
        return bytes;
    }

    /** Reads the salt of a stored catalog. Refuses another format, because searches in it would miss every id. */
    public static IdHash hashOf(final byte[] bytes, final BlockFiles files) {
        final LongBuffer stored = ByteBuffer.wrap(bytes).asLongBuffer();
        final long format = stored.get();
        if (format < FORMAT || format > BlockFiles.SPARSE_FORMAT) {
            throw files.unusable("has the format of another build. Use that build, or move this"
                + " directory away and run `suanpan history rebuild`", null);
        }
        return new IdHash(stored.get());
    }

    /** Ignores the further words of releases up to 0.6. They name filters for groups of runs, which the index makes needless. */
    public static Catalog load(final byte[] bytes) {
        final LongBuffer stored = ByteBuffer.wrap(bytes).asLongBuffer().position(2);
        final long lost = stored.get();
        final long stretchCount = stored.get();
        final long runCount = stored.get();
        final List<Stretch> stretches = Stream.generate(() -> new Stretch(stored.get(), stored.get())).limit(stretchCount).toList();
        final Run[] runs = Stream.generate(() -> Run.load(stored)).limit(runCount).toArray(Run[]::new);
        final Deleted deleted = new Deleted(stored.get(), stored.get());
        return new Catalog(lost, deleted, stretches, List.of(runs));
    }
}
