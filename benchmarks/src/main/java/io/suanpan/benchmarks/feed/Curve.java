package io.suanpan.benchmarks.feed;

import org.HdrHistogram.Histogram;
import org.agrona.collections.LongArrayList;

/** Rising count over time: sequences, or records of a topic. Thread-safe. */
public final class Curve {
    private final LongArrayList timesNs = new LongArrayList();
    private final LongArrayList counts = new LongArrayList();

    /** Notes that a count is reached now. */
    public synchronized void add(final long count) {
        timesNs.addLong(System.nanoTime());
        counts.addLong(count);
    }

    /** Last count; 0 = none. */
    public synchronized long last() {
        return counts.isEmpty() ? 0 : counts.getLong(counts.size() - 1);
    }

    /** Rise a second above a count, without the first third of that time, in which code is compiled; 0 = unknown. */
    public synchronized double rateAbove(final long count) {
        final int end = indexOf(last());
        final int first = Math.max(0, indexOf(count + 1) - (count == 0 ? 0 : 1));
        int from = first;
        while (from + 1 < end && 3 * (timesNs.getLong(from + 1) - timesNs.getLong(first)) < timesNs.getLong(end) - timesNs.getLong(first)) {
            from++;
        }
        return from >= end ? 0 : 1e9 * (counts.getLong(end) - counts.getLong(from)) / (timesNs.getLong(end) - timesNs.getLong(from));
    }

    /** Nanoseconds by which another curve, which has reached this one's end, follows each point; 0 if it was earlier. */
    public synchronized Histogram delaysOf(final Curve later) {
        final Histogram delays = new Histogram(3);
        for (int i = 0; i < counts.size(); i++) {
            delays.recordValue(Math.max(0, later.reachedNs(counts.getLong(i)) - timesNs.getLong(i)));
        }
        return delays;
    }

    private synchronized long reachedNs(final long count) {
        return timesNs.getLong(indexOf(count));
    }

    /** First point that has reached a count; the number of points if none has. */
    private int indexOf(final long count) {
        int low = 0;
        int high = counts.size();
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (counts.getLong(middle) < count) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
