package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.report.Report;
import org.HdrHistogram.Histogram;

/**
 * Capabilities of the machine without the engine, measured in the same run.
 * Latencies are in nanoseconds.
 *
 * @param forces   writes of 4 KiB, each forced to disk; null if there is no disk in the run
 * @param forceRate forces a second
 * @param hiccups  pauses of a thread that does nothing
 * @param pipeline latencies of a pipeline that does nothing, at the same rate; null = not measured
 */
public record Yardsticks(Histogram forces, double forceRate, Histogram hiccups, Histogram pipeline) {
    /** Combines two measurements. */
    static Yardsticks sum(final Yardsticks before, final Yardsticks after) {
        return new Yardsticks(sum(before.forces, after.forces), (before.forceRate + after.forceRate) / 2,
            sum(before.hiccups, after.hiccups), sum(before.pipeline, after.pipeline));
    }

    private static Histogram sum(final Histogram one, final Histogram other) {
        if (one == null) {
            return null;
        }
        final Histogram sum = one.copy();
        sum.add(other);
        return sum;
    }

    /** Adds the figures to a report. */
    void addTo(final Report report) {
        if (forces != null) {
            report.put("force_rate", forceRate);
        }
        report.latencies("force", forces);
        report.latencies("hiccup", hiccups);
        report.latencies("empty_pipeline", pipeline);
    }
}
