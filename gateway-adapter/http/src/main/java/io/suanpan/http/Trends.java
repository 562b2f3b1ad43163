package io.suanpan.http;

import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.suanpan.text.JsonBytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Recent past of some metrics, in memory: each second of 10 minutes, and each minute of 24 hours. So a console also shows
 * what happened before somebody opened it. Thread-safe.
 */
final class Trends {
    private static final int SECONDS = 600;
    private static final int MINUTES = 1_440;
    private static final int RECENT_SECONDS = 10;
    private static final long MINUTE_MS = 60_000;
    private static final int FIRST_BYTES = 1_024;

    private final Function<Predicate<String>, MetricSnapshots> metrics;
    /** Time of {@link System#nanoTime} 0. Points stay in order when somebody sets the machine's clock. */
    private final long originMs = System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    private final Deque<TrendSample> recent = new ArrayDeque<>();
    private final Deque<Point> seconds = new ArrayDeque<>();
    private final Deque<Point> minutes = new ArrayDeque<>();
    private TrendSample minuteStart;

    private record Point(long atMs, String json) {}

    /** Creates empty trends. The function reads the metrics whose names it is asked for. */
    Trends(final Function<Predicate<String>, MetricSnapshots> metrics) {
        this.metrics = metrics;
    }

    /** Takes a sample now, and then each second until the scheduler stops. */
    @SuppressWarnings("FutureReturnValueIgnored") // a sample has no result
    void start(final ScheduledExecutorService scheduler) {
        final Runnable sampling = () -> sample(originMs + TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        sampling.run();
        scheduler.scheduleWithFixedDelay(sampling, 1, 1, TimeUnit.SECONDS);
    }

    synchronized void sample(final long nowMs) {
        final TrendSample now = new TrendSample(nowMs, metrics);
        if (recent.isEmpty()) {
            minuteStart = now;
        } else {
            add(seconds, new Point(nowMs, now.since(recent.getLast())), SECONDS);
        }
        if (nowMs - minuteStart.atMs() >= MINUTE_MS) {
            add(minutes, new Point(nowMs, now.since(minuteStart)), MINUTES);
            minuteStart = now;
        }
        add(recent, now, RECENT_SECONDS + 1);
    }

    private static <T> void add(final Deque<T> newest, final T item, final int most) {
        if (newest.size() == most) {
            newest.removeFirst();
        }
        newest.addLast(item);
    }

    /** Writes the last seconds as one point, and all points after a time. */
    synchronized JsonBytes write(final boolean byMinute, final long afterMs) {
        final JsonBytes json = new JsonBytes(FIRST_BYTES).startObject();
        if (recent.size() > 1) {
            json.name("recent").literal(recent.getLast().since(recent.getFirst()));
        }
        json.name("points").startArray();
        (byMinute ? minutes : seconds).stream().filter(point -> point.atMs > afterMs).forEach(point -> json.literal(point.json));
        return json.endArray().endObject();
    }
}
