package io.suanpan.benchmarks.tail;

import io.suanpan.benchmarks.measure.ThreadTimes;
import io.suanpan.engine.host.ThreadEnd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/**
 * CPU time of each stage of a node during one turn, in steps of a few milliseconds. A thread reads it from Linux. That delays the
 * calls a little, so turns with a log count for no percentile.
 */
public final class StageLog implements AutoCloseable {
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final int LINE_BYTES = 64;
    private static final int DECIMAL = 10;

    private final List<String> stages = new ArrayList<>();
    private final List<Counter> counters = new ArrayList<>();
    private final List<Reading> readings = new ArrayList<>();
    private final ByteBuffer line = ByteBuffer.allocateDirect(LINE_BYTES);
    private final Thread thread = new Thread(this::run, "bench-stages");
    private volatile boolean isClosed;

    private record Counter(FileChannel file, int stage) {}

    @SuppressWarnings("ArrayRecordComponent") // nobody compares readings
    private record Reading(long atNs, long[] cpuNs) {}

    /** Begins to read the threads that a process has now. */
    public StageLog(final ProcessHandle node) throws IOException {
        for (final Map.Entry<Path, String> task : new ThreadTimes(node).stages().entrySet()) {
            if (!stages.contains(task.getValue())) {
                stages.add(task.getValue());
            }
            try {
                counters.add(new Counter(FileChannel.open(task.getKey().resolve("schedstat")), stages.indexOf(task.getValue())));
            } catch (final NoSuchFileException e) {
                // The thread has ended meanwhile.
            }
        }
        thread.start();
    }

    @Override
    public void close() {
        isClosed = true;
        ThreadEnd.await(thread);
        counters.forEach(counter -> CloseHelper.quietClose(counter.file));
    }

    /** CPU time of each stage in the steps around a period, beyond what it usually takes in as much time. Call it after the end. */
    Map<String, Long> excess(final long fromNs, final long toNs) {
        int first = 0;
        while (first + 2 < readings.size() && readings.get(first + 1).atNs - fromNs <= 0) {
            first++;
        }
        int last = first + 1;
        while (last + 1 < readings.size() && readings.get(last).atNs - toNs < 0) {
            last++;
        }
        final Map<String, Long> excess = new TreeMap<>();
        for (int stage = 0; stage < stages.size(); stage++) {
            final long usual = (long) (usualShare(stage) * (double) (readings.get(last).atNs - readings.get(first).atNs));
            excess.put(stages.get(stage), readings.get(last).cpuNs[stage] - readings.get(first).cpuNs[stage] - usual);
        }
        return excess;
    }

    /** Only the stages that each call passes have a usual share. */
    private double usualShare(final int stage) {
        final Reading first = readings.get(0);
        final Reading last = readings.get(readings.size() - 1);
        return stages.get(stage).matches("port|ledger") ? (double) (last.cpuNs[stage] - first.cpuNs[stage]) / (last.atNs - first.atNs) : 0;
    }

    private void run() {
        read();
        do {
            LockSupport.parkNanos(STEP_NS);
            read();
        } while (!isClosed);
    }

    private void read() {
        final long[] cpuNs = new long[stages.size()];
        for (final Counter counter : counters) {
            cpuNs[counter.stage] += cpuNs(counter.file);
        }
        readings.add(new Reading(System.nanoTime(), cpuNs));
    }

    private long cpuNs(final FileChannel file) {
        try {
            file.read(line.clear(), 0);
        } catch (final IOException e) {
            return 0; // the thread has ended
        }
        long ns = 0;
        for (int i = 0; i < line.position() && line.get(i) != ' '; i++) {
            ns = ns * DECIMAL + line.get(i) - '0';
        }
        return ns;
    }
}
