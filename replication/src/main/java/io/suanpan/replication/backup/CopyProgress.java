package io.suanpan.replication.backup;

import java.util.concurrent.TimeUnit;

/**
 * Notices a copy that stands while the log of its source grows. A source that stands too proves nothing: without a majority, its log
 * has an end that nobody may copy. One thread.
 */
final class CopyProgress {
    static final int MOST_STEPS = 24;

    private static final long STEP_NS = TimeUnit.SECONDS.toNanos(5);

    private long copied = -1;
    private long source;
    private long stepNs;
    private int steps;

    /** Notes both ends; -1 = that of the source is unknown. Returns whether the copy has stood for too long. */
    boolean note(final long position, final long sourcePosition, final long nowNs) {
        if (position != copied || (sourcePosition > Math.max(source, position) && nowNs - stepNs >= STEP_NS)) {
            steps = position == copied ? steps + 1 : 0;
            copied = position;
            source = sourcePosition;
            stepNs = nowNs;
        }
        return steps >= MOST_STEPS;
    }

    /** Returns true if the copy has stood for a whole step. The first one proves nothing: it can follow a time without commands. */
    boolean stands() {
        return steps > 1;
    }
}
