package io.suanpan.replication.lead;

import java.util.Arrays;

/**
 * Stopwatch for one step of the log, such as writing it. It notes a position that is due, and measures the time until the step has reached
 * it. A wait that ends before the next look counts as 0. One thread; nanoseconds; allocates nothing.
 */
final class Wait {
    /** Number of the last waits that it keeps. */
    private static final int KEPT = 8;

    private final long memoryNs;
    private final long[] lastNs = new long[KEPT];

    private int next;
    private long mark;
    private boolean isWaiting;
    private long nowNs;
    private long longestNs;
    private long longestBeforeNs;
    private long periodNs;
    /** Time since the last of the kept waits began. */
    private long sinceNs;
    /** Number of the kept waits that have followed each other closely. */
    private int series;

    /** Creates a stopwatch that remembers its longest wait for one to two times {@code memoryNs}. */
    Wait(final long memoryNs) {
        this.memoryNs = memoryNs;
    }

    /** Takes the positions, some time after the last look. A due position that falls belongs to another log, and ends the wait. */
    void onLook(final long elapsedNs, final long due, final long done) {
        sinceNs += elapsedNs;
        if (isWaiting && done < mark && due >= mark) {
            nowNs += elapsedNs;
        } else {
            if (done >= mark && (isWaiting || (due > mark && done >= due))) {
                lastNs[next] = nowNs;
                next = (next + 1) % KEPT;
                series = sinceNs < memoryNs + nowNs / 2 ? Math.min(series + 1, KEPT) : 1;
                sinceNs = nowNs;
            }
            mark = due;
            isWaiting = done < due;
            nowNs = 0;
        }
        periodNs += elapsedNs;
        if (periodNs >= memoryNs) {
            periodNs = 0;
            longestBeforeNs = longestNs;
            longestNs = 0;
        }
        longestNs = Math.max(longestNs, nowNs);
    }

    /** Length of the wait that has not ended; 0 = there is none. */
    long nowNs() {
        return nowNs;
    }

    /** Longest recent wait, also if it has not ended. */
    long longestNs() {
        return Math.max(longestNs, longestBeforeNs);
    }

    /** Shortest of the last waits; 0 = they are no recent series. */
    long shortestNs() {
        long shortest = series == KEPT && sinceNs < memoryNs ? Long.MAX_VALUE : 0;
        for (final long waitNs : lastNs) {
            shortest = Math.min(shortest, waitNs);
        }
        return shortest;
    }

    /** Mean of the last waits, or the one that has not ended if that is longer. */
    long usualNs() {
        return Math.max(nowNs, meanNs());
    }

    /** Mean of the last waits. */
    long meanNs() {
        long sum = 0;
        for (final long waitNs : lastNs) {
            sum += waitNs;
        }
        return sum / KEPT;
    }

    /** Forgets the last waits. */
    void forget() {
        Arrays.fill(lastNs, 0);
    }
}
