package io.suanpan.history.index;

import io.suanpan.engine.log.RecordHistory;
import io.suanpan.history.filters.ReadBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Search in the index by one thread, from {@link OldIds#search} until it is closed. It keeps the files open meanwhile. Allocates
 * nothing.
 */
public final class IndexSearch implements AutoCloseable {
    /** The marks of a further kind cost more than the filters of so many scans. */
    private static final long FEW_SCANS = 2;

    /** Effort of a search. */
    public enum Effort {
        /** Only lets the processor load the memory for the next one. */
        TOUCH,
        /** Asks the filters that are in memory or in the page cache. The others let every id pass. */
        CACHED,
        /** Asks all filters, and reads the buckets of those that an id passes. */
        EXACT
    }

    /** Receives the values of reads, so that the compiler does not remove them. */
    long sink;
    /** True if an id has passed because its filter is not in the page cache. */
    boolean hasMetUncached;
    /** True if an id has passed because a piece could not be read. */
    boolean hasFailed;

    private final Series series = new Series();
    private final ReadBuffer buffer = new ReadBuffer();
    private OldIds index;
    private Layers layers;
    private long family;
    private boolean isOtherFamily;
    private int filters;
    private int blocks;

    IndexSearch begin(final OldIds of, final Layers entered) {
        index = of;
        layers = entered;
        hasMetUncached = false;
        hasFailed = false;
        return this;
    }

    /** As {@link RecordHistory#floor}. */
    public long floor(final UnsafeBuffer text, final int numberAt, final int scopeAt) {
        series.take(text, numberAt, scopeAt);
        long floor = 1; // no file ends with the first row
        for (int kind = 0; kind < Series.KINDS && (floor == 1 || layers.last - floor > FEW_SCANS * index.shape.scanRows()); kind++) {
            if (layers.marks[kind].length > 0 && series.turnTo(kind)) {
                floor = raise(floor, layers.marks[kind]);
            }
        }
        return floor;
    }

    /** Last row up to an ordinal that may have an id; 0 = none. Only an {@linkplain Effort#EXACT exact} one says more than that. */
    public long newest(final long hi, final long lo, final long floor, final long upTo, final Effort effort) {
        if (upTo > layers.last) {
            return upTo;
        }
        if (effort != Effort.TOUCH) {
            noteFamily(hi, true);
        }
        long newest = 0;
        for (final Section section : layers.sections) {
            if (section.takes(hi)) {
                newest = Math.max(newest, newest(section, hi, lo, Math.max(newest, section.skipped(floor)), upTo, effort));
            }
        }
        return newest;
    }

    /** The exact answer for the rows of orders, or else for all others. */
    public long newest(final boolean ofOrders, final long hi, final long lo, final long floor, final long upTo) {
        if (upTo > layers.last) {
            return upTo;
        }
        noteFamily(hi, !ofOrders);
        long newest = 0;
        for (final Section section : layers.sections) {
            if (section.isOfOrders() == ofOrders && section.takes(hi)) {
                newest = Math.max(newest, newest(section, hi, lo, Math.max(newest, section.skipped(floor)), upTo, Effort.EXACT));
            }
        }
        return newest;
    }

    @Override
    public void close() {
        index.counts.add(filters, blocks);
        filters = 0;
        blocks = 0;
        layers.users.leave();
        layers = null;
        index = null;
    }

    /** A call counts as one search of each filter, although it asks for many ids. */
    private void noteFamily(final long hi, final boolean isLast) {
        isOtherFamily = family != hi >>> Short.SIZE || Section.PLAIN.takes(hi);
        if (isLast) {
            family = hi >>> Short.SIZE;
        }
    }

    /** Most numbers pass the newest marks, or none at all. */
    private long raise(final long floor, final MarkFile[] marks) {
        int oldest = 0;
        while (oldest < marks.length && marks[oldest].name.last() <= floor) {
            oldest++;
        }
        for (int i = marks.length - 1; i >= oldest; i--) {
            if (marks[i].lacks(series, buffer)) {
                return marks[i].name.last();
            }
            if (i == marks.length - 1 && i > oldest + 1 && !marks[oldest].lacks(series, buffer)) {
                break;
            }
        }
        return floor;
    }

    long newest(final Section section, final long hi, final long lo, final long skipped, final long upTo, final Effort effort) {
        final long stop = layers.holes.isEmpty() ? Math.max(skipped, layers.after) : layers.after; // the marks may lack a hole's numbers
        if (upTo <= stop) {
            return 0;
        }
        final long key = section.key(index.salt, hi, lo);
        long end = upTo;
        final KeyFile[] chain = layers.chainOf(key);
        for (int i = chain.length - 1; i >= 0 && end > stop && chain[i].name.last() >= end; i--) {
            final KeyFile file = chain[i];
            final KeyFilter filter = file.filters[section.ordinal()];
            if (file.name.after() < end && end > skipped && filter != null && filter.ids.has(hi, lo)) {
                final long found = ask(file, filter, key, end, effort);
                if (found > 0) {
                    return found;
                }
            }
            end = Math.min(end, file.name.after());
        }
        return end > stop ? end : 0;
    }

    private long ask(final KeyFile file, final KeyFilter filter, final long key, final long end, final Effort effort) {
        final int line = filter.lineOf(key);
        final boolean isCached = filter.pieces.isCached;
        if (effort == Effort.TOUCH) {
            sink += filter.pieces.touch(line);
            return 0;
        }
        if (!isCached && effort == Effort.CACHED) {
            hasMetUncached = true;
            return end;
        }
        filters++;
        if (isOtherFamily) {
            filter.pieces.searches++;
            blocks += isCached ? 0 : 1;
        }
        if (!filter.pieces.read(line, buffer)) {
            hasFailed = true;
            return end;
        }
        if (!KeyFilter.passes(buffer.words(), key)) {
            return 0;
        }
        if (effort == Effort.CACHED) {
            return end;
        }
        blocks++;
        final long newest = file.newest(KeyFilter.bucketOf(buffer.words()), key, end, buffer);
        hasFailed |= newest < 0;
        return newest < 0 ? end : newest;
    }
}
