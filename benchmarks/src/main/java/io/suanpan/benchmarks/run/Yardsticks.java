package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.report.Report;
import org.HdrHistogram.Histogram;

/**
 * Capabilities of the machine without the engine, measured in the same run.
 * Latencies are in nanoseconds.
 *
 * @param forces   writes of 4 KiB, each forced to disk; null if there is no disk in the run
 * @param busy     the same while all other cores are busy
 * @param hiccups  pauses of a thread that does nothing
 * @param pipeline latencies of a pipeline that does nothing, at the same rate; null = not measured
 */
public record Yardsticks(Histogram forces, Histogram busy, Histogram hiccups, Histogram pipeline) {
    /** Combines two measurements. */
    static Yardsticks sum(final Yardsticks before, final Yardsticks after) {
        return new Yardsticks(sum(before.forces, after.forces), sum(before.busy, after.busy),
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
            report.put("force_rate", 1e9 / forces.getMean()).put("force_busy_rate", 1e9 / busy.getMean());
            // as commands see it that come at a fixed rate: a pause delays all that were due in it
            report.latencies("force_busy", busy.copyCorrectedForCoordinatedOmission(busy.getValueAtPercentile(50)));
        }
        report.latencies("force", forces);
        report.latencies("hiccup", hiccups);
        report.latencies("empty_pipeline", pipeline);
    }
}
