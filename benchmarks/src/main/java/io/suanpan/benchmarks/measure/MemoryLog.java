package io.suanpan.benchmarks.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Memory of the largest of some processes over time, read once a second by a thread of its own. It counts heap and native
 * memory, but no mapped files, which belong to the page cache. Linux only; 0 elsewhere.
 */
public final class MemoryLog implements AutoCloseable {
    private static final Pattern ANONYMOUS = Pattern.compile("RssAnon:\\s*(\\d+) kB");
    private static final int MOST_POINTS = 100;

    private final List<ProcessHandle> processes;
    private final LongSupplier orders;
    private final long startNs = System.nanoTime();
    private final List<Map<String, Long>> points = new ArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    /** Starts to read. Each reading also notes the number of orders so far. */
    @SuppressWarnings("FutureReturnValueIgnored") // the task ends with the timer
    public MemoryLog(final List<ProcessHandle> processes, final LongSupplier orders) {
        this.processes = processes;
        this.orders = orders;
        timer.scheduleAtFixedRate(this::read, 0, 1, TimeUnit.SECONDS);
    }

    /** Reads the memory now, and returns its bytes. */
    public synchronized long read() {
        final long bytes = processes.stream().mapToLong(MemoryLog::bytes).max().orElse(0);
        points.add(new TreeMap<>(
            Map.of("seconds", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs), "orders", orders.getAsLong(), "bytes", bytes)));
        return bytes;
    }

    private static long bytes(final ProcessHandle process) {
        try {
            final Matcher size = ANONYMOUS.matcher(Files.readString(Path.of("/proc", Long.toString(process.pid()), "status")));
            return size.find() ? Long.parseLong(size.group(1)) << 10 : 0;
        } catch (final IOException e) {
            return 0;
        }
    }

    /** Highest reading so far. */
    public synchronized long mostBytes() {
        return points.stream().mapToLong(point -> point.get("bytes")).max().orElse(0);
    }

    /** At most 100 readings at equal distances, up to the newest. */
    public synchronized List<Map<String, Long>> points() {
        final int distance = points.size() / MOST_POINTS + 1;
        return IntStream.range(0, points.size()).filter(i -> (points.size() - 1 - i) % distance == 0).mapToObj(points::get).toList();
    }

    @Override
    public void close() {
        timer.shutdown();
    }
}
