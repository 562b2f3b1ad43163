package io.suanpan.benchmarks.turns;

import io.suanpan.benchmarks.report.Gains;
import io.suanpan.benchmarks.run.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Two things that are compared in turns. The first is the base. One thread. */
interface Sides {
    /** Parts of a measurement, each with a ratio of its own. They show how certain the whole ratio is. */
    int PARTS = 8;

    /** Gives each side the load for some time, in turns. Does nothing after a side has failed. */
    void run(double seconds) throws IOException, InterruptedException;

    /** Reads the totals of each side so far: {@link Gains#COUNT}, and nanoseconds by name. */
    List<Map<String, Double>> read() throws IOException;

    /** Runs each side for some time, and returns the readings before and after each part. */
    default List<List<Map<String, Double>>> measure(final double seconds, final Progress progress)
        throws IOException, InterruptedException {
        final List<List<Map<String, Double>>> readings = new ArrayList<>(List.of(read()));
        for (int part = 0; part < PARTS; part++) {
            progress.onProgress("taking turns", (double) part / PARTS, "");
            run(seconds / PARTS);
            readings.add(read());
        }
        return readings;
    }
}
