package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.measure.Effort;
import io.suanpan.benchmarks.measure.StageMeter;
import io.suanpan.benchmarks.report.Report;
import org.HdrHistogram.Histogram;

/**
 * Measurements of the measured period of a run.
 *
 * @param shape         load that was offered
 * @param stages        use of the engine's stages
 * @param seconds       duration
 * @param answered      commands answered in it
 * @param accepted      those of them that were answered ok
 * @param postings      those of them that touched two accounts
 * @param latencies     times in nanoseconds of all commands that were sent in the period, also if they were answered
 *                      after it
 * @param hlog          the same by the second, as HdrHistogram writes it
 * @param effort        resources that the period used
 * @param gcPauses      number of stop-the-world pauses
 * @param gcPauseMs     total pause time
 * @param gcMaxPauseMs  longest pause
 * @param overloads     number of times that the ring was full
 * @param backlog       commands that were due and never sent
 */
public record MeasuredPeriod(
    LoadShape shape,
    StageMeter.Use stages,
    double seconds,
    long answered,
    long accepted,
    long postings,
    Histogram latencies,
    String hlog,
    Effort effort,
    long gcPauses,
    long gcPauseMs,
    long gcMaxPauseMs,
    long overloads,
    long backlog) {

    /** Adds the figures to a report. */
    void addTo(final Report report) {
        final long declined = Math.max(0, answered - accepted); // answers may have come between the two readings
        report.put("seconds", seconds).put("tps", accepted / seconds).put("accepted", accepted)
            .put("postings_per_s", postings / seconds).put("commands_per_s", answered / seconds).put("declined", declined)
            .put("overloads", overloads).put("backlog", backlog);
        report.members().putAll(Report.percentiles(latencies));
        report.hlogs().put("latency", hlog);
        report.put("cpu_cores", effort.processCores()).put("ring_cores", effort.ringCores()).put("thread_cores", effort.ringThreads())
            .put("driver_cores", effort.driverCores()).put("other_cores", effort.otherCores())
            .put("ring_cpu_ns_per_command", perCommand(effort.ringCores() * effort.wallNs()))
            .put("ring_bytes_allocated_per_command", perCommand((double) effort.ringAllocated()))
            .put("gc_pauses", gcPauses).put("gc_pause_ms", gcPauseMs).put("gc_max_pause_ms", gcMaxPauseMs);
        if (!shape.isClosed()) {
            report.put("offered", shape.rate()).put("due_per_s", shape.dueRate(seconds));
        }
        if (!stages.shares().isEmpty()) {
            report.put("stage_share", stages.shares()).put("stage_longest_us", stages.longestUs())
                .put("entry_commands", stages.commits() == 0 ? 0 : (double) answered / stages.commits());
        }
    }

    private double perCommand(final double whole) {
        return answered == 0 ? 0 : whole / answered;
    }
}
