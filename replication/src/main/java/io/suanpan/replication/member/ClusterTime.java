package io.suanpan.replication.member;

import io.aeron.cluster.service.ClusterClock;
import io.suanpan.engine.host.SteadyClock;
import java.util.concurrent.TimeUnit;

/**
 * Steady time of a member, in the form that Aeron Cluster requires. Aeron writes {@link #time} into the log, but checks its timeouts with
 * {@link #convertToNanos}. So the latter can lag, which extends the timeouts. The consensus module's thread; any thread reads the time.
 */
final class ClusterTime implements ClusterClock {
    private final SteadyClock clock;

    private long lagNs;

    ClusterTime(final SteadyClock clock) {
        this.clock = clock;
    }

    SteadyClock clock() {
        return clock;
    }

    /** See {@link Ballots#lagNs}. */
    void lagNs(final long value) {
        lagNs = value;
    }

    @Override
    public TimeUnit timeUnit() {
        return TimeUnit.NANOSECONDS;
    }

    @Override
    public long time() {
        return clock.nanoTime();
    }

    @Override
    public long convertToNanos(final long time) {
        return time - lagNs;
    }
}
