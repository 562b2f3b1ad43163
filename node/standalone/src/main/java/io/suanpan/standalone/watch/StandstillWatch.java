package io.suanpan.standalone.watch;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds work that is due and does not move. The node then stops being ready, and at the limit its owner stops it.
 *
 * <p>It counts its own looks instead of reading a clock. So a pause of the process counts as one look, and a starved machine gets more
 * time. One thread looks; any thread adds work.
 */
public final class StandstillWatch implements AutoCloseable {
    static final long LOOK_MS = 250;

    private static final Logger LOG = LoggerFactory.getLogger(StandstillWatch.class);
    /** Some single steps, such as a {@code grow} behind a snapshot, take longer with larger tables. */
    private static final long MS_FOR_EACH_GIB = 10_000;
    /** The node is not ready after this part of the limit. */
    private static final int READY_PART = 4;
    private static final long LAST_WORDS_MS = 5_000;

    private final List<Work> works = new CopyOnWriteArrayList<>();
    private final LongSupplier limitMs;
    private final Consumer<String> onStandstill;
    private final AtomicLong pulses = new AtomicLong();
    private long pulsesSent;
    private volatile boolean isClosed;

    private static final class Work {
        private final String fault;
        private final BooleanSupplier isDue;
        private final LongSupplier progress;
        private long reached;
        private long stillMs;

        Work(final String fault, final BooleanSupplier isDue, final LongSupplier progress) {
            this.fault = fault;
            this.isDue = isDue;
            this.progress = progress;
        }

        void look() {
            final long now = progress.getAsLong();
            stillMs = now == reached && isDue.getAsBoolean() ? stillMs + LOOK_MS : 0;
            reached = now;
        }
    }

    /**
     * Creates a watch.
     *
     * @param onStandstill gets a description of the work that has reached the limit, once, on the watch's thread
     */
    public StandstillWatch(final LongSupplier limitMs, final Consumer<String> onStandstill) {
        this.limitMs = limitMs;
        this.onStandstill = onStandstill;
    }

    /** Limit for a timeout, which grows with the heap in use; 0 = there is none. */
    public static LongSupplier limitMs(final long timeoutMs) {
        final Runtime runtime = Runtime.getRuntime();
        return () -> timeoutMs == 0 ? Long.MAX_VALUE : timeoutMs + MS_FOR_EACH_GIB * ((runtime.totalMemory() - runtime.freeMemory()) >> 30);
    }

    /**
     * Adds work. The suppliers must never wait.
     *
     * @param fault    describes its standstill
     * @param progress changes whenever the work moves
     */
    public void add(final String fault, final BooleanSupplier isDue, final LongSupplier progress) {
        works.add(new Work(fault, isDue, progress));
    }

    /** Looks at a node on a thread of its own, until this watch is closed or {@code isNeeded} is false. */
    public void start(final WatchedNode node, final BooleanSupplier isNeeded) {
        add("the ledger's thread does not run", () -> true, () -> pulses.get() + node.status().sequence());
        final Thread thread = new Thread(() -> run(node, isNeeded), "suanpan-standstill");
        thread.setDaemon(true);
        thread.start();
    }

    private void run(final WatchedNode node, final BooleanSupplier isNeeded) {
        boolean hasLoaded = false; // snapshot, history and journal take any time, and show no progress
        while (!isClosed && isNeeded.getAsBoolean()) {
            if (node.host().hasStarted() && pulses.get() == pulsesSent) {
                pulsesSent++;
                node.host().onLedger(ledger -> pulses.incrementAndGet());
            }
            hasLoaded = hasLoaded || pulses.get() > 0 || node.obstacle() == null;
            if (hasLoaded) {
                node.standstill(look());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MS));
        }
    }

    /** Looks once. Returns why the node is not ready; null = nothing stands still. */
    String look() {
        works.forEach(Work::look);
        final Work worst = Collections.max(works, Comparator.comparingLong(work -> work.stillMs));
        final long limit = limitMs.getAsLong();
        if (worst.stillMs >= limit) {
            close();
            onStandstill.accept(worst.fault + ", for " + TimeUnit.MILLISECONDS.toSeconds(worst.stillMs) + " s");
        }
        return worst.stillMs > limit / READY_PART ? worst.fault : null;
    }

    /**
     * Logs a standstill with all threads. Waits only briefly, because even the log can be what hangs.
     *
     * @param consequence what the node does now
     */
    public static void log(final String consequence, final String fault) {
        final Thread words = new Thread(() -> LOG.error("THE NODE HAS STALLED, and {}: {}. If this repeats, check disk and network,"
            + " or increase node.standstill-timeout. Its threads:\n{}", consequence, fault, threads()));
        words.setDaemon(true);
        words.start();
        try {
            words.join(LAST_WORDS_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String threads() {
        return Thread.getAllStackTraces().entrySet().stream()
            .map(thread -> thread.getKey().getName() + ' ' + Arrays.toString(thread.getValue())).sorted().collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
