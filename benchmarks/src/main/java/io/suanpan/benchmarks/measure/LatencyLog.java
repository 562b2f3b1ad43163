package io.suanpan.benchmarks.measure;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
import org.HdrHistogram.SingleWriterRecorder;

/**
 * Log of latencies in nanoseconds. One thread records and allocates nothing. Another one closes an interval from time
 * to time, and reads the total after the recording has ended.
 */
public final class LatencyLog {
    private static final long LARGEST_NS = TimeUnit.MINUTES.toNanos(10);
    private static final int DIGITS = 3;

    private final SingleWriterRecorder recorder = new SingleWriterRecorder(1, LARGEST_NS, DIGITS);
    private final Histogram total = new Histogram(1, LARGEST_NS, DIGITS);
    private final ByteArrayOutputStream text = new ByteArrayOutputStream();
    private final HistogramLogWriter writer = new HistogramLogWriter(text);
    private final ByteBuffer encoded = ByteBuffer.allocate(total.getNeededByteBufferCapacity());
    private final List<Interval> unwritten = new ArrayList<>();
    private Histogram interval;

    /** Interval that is not compressed yet. Compressing it takes a core for milliseconds, which would show in the next one. */
    private record Interval(long startMs, long endMs, ByteBuffer counts) {}

    /**
     * Creates an empty log.
     *
     * @param comment description of the log
     */
    public LatencyLog(final String comment) {
        final long now = System.currentTimeMillis();
        writer.outputComment("[" + comment + ", in nanoseconds]");
        writer.outputLogFormatVersion();
        writer.outputStartTime(now);
        writer.setBaseTime(now);
        writer.outputLegend();
    }

    /**
     * Writes one histogram as a log.
     *
     * @param comment   description of the values
     * @param latencies times in nanoseconds
     * @return content of a {@code .hlog} file
     */
    public static String hlog(final String comment, final Histogram latencies) {
        final LatencyLog log = new LatencyLog(comment);
        log.writer.outputIntervalHistogram(latencies);
        return log.hlog();
    }

    /**
     * Records equal latencies.
     *
     * @param ns    latency
     * @param count number of commands with this latency
     */
    public void record(final long ns, final long count) {
        recorder.recordValueWithCount(Math.min(Math.max(ns, 1), LARGEST_NS), count);
    }

    /** Drops the values since the end of the last interval. */
    public void forget() {
        interval = recorder.getIntervalHistogram(interval);
    }

    /** Ends an interval: adds its values to the log and the total. Returns the highest of them. */
    public long endInterval() {
        interval = recorder.getIntervalHistogram(interval);
        total.add(interval);
        final int bytes = interval.encodeIntoByteBuffer(encoded.clear());
        unwritten.add(new Interval(interval.getStartTimeStamp(), interval.getEndTimeStamp(),
            ByteBuffer.wrap(Arrays.copyOf(encoded.array(), bytes))));
        return interval.getMaxValue();
    }

    /** Total of all that is in the log; do not change it. */
    public Histogram total() {
        return total;
    }

    /** Content of a {@code .hlog} file: HdrHistogram's own text form, with compressed histograms. */
    public String hlog() {
        for (final Interval each : unwritten) {
            final Histogram latencies = Histogram.decodeFromByteBuffer(each.counts, LARGEST_NS);
            latencies.setStartTimeStamp(each.startMs);
            latencies.setEndTimeStamp(each.endMs);
            writer.outputIntervalHistogram(latencies);
        }
        unwritten.clear();
        return text.toString(StandardCharsets.UTF_8);
    }
}
