package io.suanpan.history.blocks;

import java.util.concurrent.TimeUnit;

/** Estimate of whether recent reads have waited for the disk, or were served by a cache. Any thread; a lost update does no harm. */
final class SlowReads {
    /** Several times as long as a read from the page cache, and shorter than one from a disk. */
    private static final long SLOW_NS = TimeUnit.MICROSECONDS.toNanos(70);
    private static final int ALL = 1 << 12;
    /** A read counts for one part in so many. */
    private static final int READS = 32;
    /** Reads that were made ahead let as many others seem quick. A busy machine delays far fewer. */
    private static final int USUAL = ALL / 5;

    private volatile int share;

    /** Counts a read. */
    void add(final long durationNs) {
        final int before = share;
        share = before + ((durationNs >= SLOW_NS ? ALL : 0) - before) / READS;
    }

    /** Returns true if many of the recent reads were slow. */
    boolean areUsual() {
        return share >= USUAL;
    }
}
