package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.report.Report;

/**
 * Decides when a warm-up may end: when the compiler has rested for several intervals in a row. The rate tells nothing, because it changes
 * with the speed of the machine.
 */
final class SteadyState {
    private static final int INTERVALS = 5;

    private int restful;

    /** Adds an interval, with the compiler's share of its time. */
    void add(final double compilerShare) {
        restful = compilerShare <= Report.STEADY_SHARE ? restful + 1 : 0;
    }

    /** Whether the last intervals were restful. */
    boolean isReached() {
        return restful >= INTERVALS;
    }
}
