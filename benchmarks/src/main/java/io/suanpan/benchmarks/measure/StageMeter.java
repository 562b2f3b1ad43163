package io.suanpan.benchmarks.measure;

import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.log.CommandLog;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.EntryHandler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;

/**
 * Measures the stages of the ring from the calls that its log receives: append, commit, and deferred work. If all stages
 * share a thread, the ledger applies and answers an entry between the last two. Times are elapsed times, with all waits.
 *
 * <p>The journal's thread writes the counters without allocation; the thread of the run reads and resets them.
 */
public final class StageMeter implements CommandLog {
    private static final List<String> STAGES = List.of("journal", "disk", "ledger");
    private static final int JOURNAL = 0;
    private static final int DISK = 1;
    private static final int LEDGER = 2;

    private final CommandLog log;
    private final long forceDelayNs;
    private final NanoClock clock;
    private final AtomicLongArray busyNs = new AtomicLongArray(STAGES.size());
    private final AtomicLongArray longestNs = new AtomicLongArray(STAGES.size());
    private final AtomicLong commits = new AtomicLong();
    private long markNs;
    private boolean isInEntry;

    /**
     * Use of the stages in a period. The maps are empty if they are not visible.
     *
     * @param shares    share of the time that each stage took, 0 to 1
     * @param longestUs longest time that each stage took for one entry
     * @param commits   number of commits; with durability disk, each is a forced write
     */
    public record Use(Map<String, Double> shares, Map<String, Double> longestUs, long commits) {
        /** Use of stages that were not measured. */
        public static final Use UNKNOWN = new Use(Map.of(), Map.of(), 0);

        /** Counts a ledger that has a thread of its own with the cores of that thread. The log sees nothing of it. */
        public Use withThreads(final Map<String, Double> threadCores) {
            final String ledger = STAGES.get(LEDGER);
            if (!threadCores.containsKey(ledger) || shares.isEmpty()) {
                return this;
            }
            final Use use = new Use(new LinkedHashMap<>(shares), new LinkedHashMap<>(longestUs), commits);
            use.shares.put(ledger, threadCores.get(ledger));
            use.longestUs.remove(ledger);
            return use;
        }
    }

    /**
     * Wraps a log.
     *
     * @param forceDelayNs time to add to each commit, which imitates a slower disk
     */
    public StageMeter(final CommandLog log, final long forceDelayNs, final NanoClock clock) {
        this.log = log;
        this.forceDelayNs = forceDelayNs;
        this.clock = clock;
    }

    /** Begins a period, which ends when its result is read. */
    public Supplier<Use> start() {
        final long startNs = clock.nanoTime();
        commits.set(0);
        for (int stage = 0; stage < STAGES.size(); stage++) {
            busyNs.set(stage, 0);
            longestNs.set(stage, 0);
        }
        return () -> use(clock.nanoTime() - startNs);
    }

    private Use use(final long periodNs) {
        final Map<String, Double> shares = new LinkedHashMap<>();
        final Map<String, Double> longestUs = new LinkedHashMap<>();
        for (int stage = 0; stage < STAGES.size(); stage++) {
            shares.put(STAGES.get(stage), Math.min(1, (double) busyNs.get(stage) / periodNs));
            longestUs.put(STAGES.get(stage), longestNs.get(stage) / 1e3);
        }
        return commits.get() == 0 ? Use.UNKNOWN : new Use(shares, longestUs, commits.get());
    }

    @Override
    public void replay(final long after, final EntryHandler handler) {
        log.replay(after, handler);
    }

    @Override
    public void append(final FrameWindow frames, final long digestSequence, final long digest, final int bookDate) {
        isInEntry = true;
        markNs = clock.nanoTime();
        log.append(frames, digestSequence, digest, bookDate);
        charge(JOURNAL);
    }

    @Override
    public void commit() {
        log.commit();
        if (forceDelayNs > 0) {
            final long endNs = clock.nanoTime() + forceDelayNs;
            for (long leftNs = forceDelayNs; leftNs > 0; leftNs = endNs - clock.nanoTime()) {
                LockSupport.parkNanos(leftNs);
            }
        }
        commits.incrementAndGet();
        charge(DISK);
    }

    @Override
    public int doDeferredWork() {
        if (!isInEntry) {
            return log.doDeferredWork();
        }
        isInEntry = false;
        charge(LEDGER);
        final int work = log.doDeferredWork();
        charge(JOURNAL);
        return work;
    }

    @Override
    public Durability durability() {
        return log.durability();
    }

    @Override
    public void close() {
        log.close();
    }

    private void charge(final int stage) {
        final long tookNs = clock.nanoTime() - markNs;
        markNs += tookNs;
        busyNs.addAndGet(stage, tookNs);
        if (tookNs > longestNs.get(stage)) {
            longestNs.set(stage, tookNs);
        }
    }
}
