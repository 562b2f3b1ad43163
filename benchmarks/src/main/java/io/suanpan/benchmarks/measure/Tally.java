package io.suanpan.benchmarks.measure;

import io.suanpan.benchmarks.load.AnswerListener;
import io.suanpan.benchmarks.load.Flight;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.NanoClock;

/**
 * Counts and latencies of the answers in one phase. The egress thread writes them without allocation. Any thread may
 * call {@link #answered} and {@link #counts} at any time, and the other methods after all answers
 * have arrived.
 */
public final class Tally implements AnswerListener {
    private static final int CODES = 256;
    private static final int OK = ResultCode.OK.number();

    private final LatencyLog latencies;
    private final NanoClock clock;
    private final AtomicLong answered = new AtomicLong();
    private final AtomicLong accepted = new AtomicLong();
    private final long[] codes = new long[CODES];
    private final AtomicLong postings = new AtomicLong();
    private final AtomicLong orders = new AtomicLong();
    /** Equals {@link #answered}, except while an answer is counted. */
    private volatile long arrived;
    private long unexpected;
    private String firstFault;
    private Throwable unknownCause;

    /** Creates counters at 0, with a log of latencies that has a description. */
    public Tally(final String description) {
        this(new LatencyLog(description), System::nanoTime);
    }

    /** Creates counters for a load that has another clock than the system's. */
    public Tally(final LatencyLog latencies, final NanoClock clock) {
        this.latencies = latencies;
        this.clock = clock;
    }

    @Override
    public void onAnswer(final Flight flight, final ResultBatch results) {
        final long now = clock.nanoTime();
        final int count = results.count();
        arrived = answered.getPlain() + count;
        final int ok = count(flight, results, count);
        time(flight, now, count);
        postings.lazySet(postings.getPlain() + flight.postings());
        orders.lazySet(orders.getPlain() + flight.orders());
        accepted.lazySet(accepted.getPlain() + ok);
        answered.lazySet(answered.getPlain() + count);
    }

    @Override
    public void onUnknown(final Flight flight, final Throwable cause) {
        unknownCause = cause;
    }

    private int count(final Flight flight, final ResultBatch results, final int count) {
        final long okBefore = codes[OK];
        for (int i = 0; i < count; i++) {
            codes[results.resultCode(i) & (CODES - 1)]++;
            final String fault = flight.fault(i, results, i);
            if (fault != null && unexpected++ == 0) {
                firstFault = fault;
            }
        }
        return (int) (codes[OK] - okBefore);
    }

    private void time(final Flight flight, final long now, final int count) {
        if (!flight.hasSchedule()) {
            latencies.record(now - flight.firstIntendedNs(), count);
            return;
        }
        for (int i = 0; i < count; i++) {
            latencies.record(now - flight.nextIntendedNs(), 1);
        }
    }

    /** Log that takes the time of every command. */
    public LatencyLog log() {
        return latencies;
    }

    /** Latencies of all answers, in nanoseconds. Ends the interval of the log. */
    public Histogram latencies() {
        latencies.endInterval();
        return latencies.total();
    }

    /** Commands that were answered so far. */
    public long answered() {
        return answered.get();
    }

    /** Answered commands, those of them that were ok, their postings, and the new orders. */
    public record Counts(long answered, long accepted, long postings, long orders) {}

    /** Counts of one moment between two answers. */
    public Counts counts() {
        while (true) {
            final Counts counts = new Counts(answered.get(), accepted.get(), postings.get(), orders.get());
            if (counts.answered == arrived) {
                return counts;
            }
            Thread.yield();
        }
    }

    /** Commands that were answered ok so far. */
    public long accepted() {
        return accepted.get();
    }

    /** Commands that were answered otherwise than their flight expected. */
    public long unexpected() {
        return unexpected;
    }

    /** Description of the first of these answers; null = there is none. */
    public String firstFault() {
        return firstFault;
    }

    /** Reason why a batch has an unknown outcome; null = none has. */
    public Throwable unknownCause() {
        return unknownCause;
    }

    /** Number of answers of each code that occurred. */
    public SortedMap<String, Long> codes() {
        final SortedMap<String, Long> counts = new TreeMap<>();
        for (int i = 0; i < CODES; i++) {
            if (codes[i] > 0) {
                counts.put(ResultCode.ofNumber(i).text(), codes[i]);
            }
        }
        return counts;
    }
}
