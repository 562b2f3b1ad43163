package io.suanpan.benchmarks.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.benchmarks.measure.LatencyLog;
import io.suanpan.benchmarks.measure.Tally;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.IntToLongFunction;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The load generator against fake systems whose latencies are known. Time is simulated, so every result is exact. */
class OpenLoopTest {
    private static final int RATE = 12_000;
    private static final long MS = 1_000_000;
    private static final long TICK_NS = 10_000;
    private static final long END_NS = 1_000 * MS;

    private final Deque<Request> open = new ArrayDeque<>();
    private final UnsafeBuffer zeros = new UnsafeBuffer(new byte[64 * ResultFrame.BYTES]);
    private long nowNs;
    private final Tally tally = new Tally(new LatencyLog("fake"), () -> nowNs);
    private long busyUntilNs;
    private long answeredInTime;
    private OpenLoop loop;

    private record Request(ResultHandler handler, int count, long answerNs) {}

    @ParameterizedTest
    @EnumSource
    void shouldReportAConstantLatencyAsItIs(final Arrival arrival) {
        final LoadShape shape = shape(4_096, new Traffic(arrival, 1, 7));
        final Histogram latencies = run(shape, count -> nowNs + 2 * MS);
        assertEquals(shape.dueRate(1), (double) latencies.getTotalCount(), 1);
        assertEquals(2, ms(latencies, 0), 0.015);
        assertEquals(2, ms(latencies, 100), 0.015);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4_096})
    void shouldReportAStallInFullAlsoIfNothingCouldBeSent(final int inFlight) {
        assertStall(run(shape(inFlight, Traffic.EVEN), count -> afterStall()));
    }

    @Test
    void shouldReportAStallOfTheSenderItself() {
        assertStall(run(shape(4_096, Traffic.EVEN), count -> {
            nowNs = afterStall();
            return nowNs;
        }));
    }

    @Test
    void shouldReportACapacityBelowTheRate() {
        final Histogram latencies = run(shape(4, Traffic.EVEN), count -> {
            busyUntilNs = Math.max(busyUntilNs, nowNs) + count * MS / 8;
            return busyUntilNs;
        });
        assertEquals(8_000, (double) answeredInTime, 64);
        assertEquals(RATE, (double) latencies.getTotalCount(), 1);
        assertEquals(500, ms(latencies, 100), 8);
        assertEquals(250, ms(latencies, 50), 8);
    }

    @Test
    void shouldSayWhatCouldNeverBeSent() {
        run(shape(1, Traffic.EVEN), count -> Long.MAX_VALUE);
        assertEquals(RATE, (double) loop.backlog(), 1);
        assertEquals(1, loop.missing());
    }

    @ParameterizedTest
    @CsvSource({"BURSTY, 3, 3.1, 5", "BURSTY, 3.1, 4, 0.556", "DAY, 12, 13, 5", "DAY, 0, 24, 1", "POISSON, 0, 24, 1"})
    void shouldFollowThePattern(final Arrival arrival, final double from, final double to, final double timesTheMean) {
        final LoadShape shape = shape(1, new Traffic(arrival, 24, 7));
        final double due = shape.dueRate(to) * to - (from == 0 ? 0 : shape.dueRate(from) * from);
        assertEquals(timesTheMean, due / (to - from) / RATE, 0.01);
    }

    @Test
    void shouldDrawExponentialDistances() {
        final Schedule schedule = new Schedule(shape(1, new Traffic(Arrival.POISSON, 1, 7)), 0);
        double aboveMean = 0;
        for (int i = 0; i < RATE; i++) {
            final long beforeNs = schedule.dueNs();
            schedule.advance();
            aboveMean += schedule.dueNs() - beforeNs > END_NS / RATE ? 1 : 0;
        }
        assertEquals(1 / Math.E, aboveMean / RATE, 0.02);
    }

    private long afterStall() {
        return nowNs >= 400 * MS ? Math.max(nowNs, 500 * MS) : nowNs;
    }

    /** A tenth of all commands waited, evenly between 0 and 100 ms. */
    private static void assertStall(final Histogram latencies) {
        assertEquals(RATE, (double) latencies.getTotalCount(), 1);
        assertEquals(100, ms(latencies, 100), 0.5);
        assertEquals(90, ms(latencies, 99), 0.5);
        assertEquals(50, ms(latencies, 95), 0.5);
        assertEquals(0, ms(latencies, 89), 0.5);
    }

    private static double ms(final Histogram latencies, final double percentile) {
        return (double) latencies.getValueAtPercentile(percentile) / MS;
    }

    private LoadShape shape(final int inFlight, final Traffic traffic) {
        return new LoadShape(1, 1, inFlight, 64, RATE, Tick::new, 1, traffic);
    }

    /** Sends for one second to a system, which tells for a number of commands when it answers them. */
    private Histogram run(final LoadShape shape, final IntToLongFunction system) {
        loop = new OpenLoop(shape, 0, (batch, handler) -> {
            open.add(new Request(handler, batch.count(), system.applyAsLong(batch.count())));
            return Submission.ACCEPTED;
        }, new Transfers(new Population(100), 1), tally, () -> nowNs);
        loop.run();
        return tally.latencies();
    }

    /** Lets time pass whenever the driver waits. */
    private final class Tick implements IdleStrategy {
        @Override
        public void idle() {
            nowNs += TICK_NS;
            while (!open.isEmpty() && open.peek().answerNs() <= nowNs) {
                final ResultBatch results = new ResultBatch();
                results.frames().wrap(zeros, open.peek().count());
                open.remove().handler().onResults(results);
            }
            if (nowNs == END_NS) {
                answeredInTime = tally.answered();
                loop.stop();
            }
        }

        @Override
        public void idle(final int work) {
            idle();
        }

        @Override
        public void reset() {
            // A tick has no state.
        }
    }
}
