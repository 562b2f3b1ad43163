package io.suanpan.engine;

import io.suanpan.engine.metrics.ResultCounts;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.ring.Ring;
import org.agrona.concurrent.EpochNanoClock;

/** Reads the status from a ring. */
final class RingStatus implements SuanpanStatus {
    private final Ring ring;
    private final EpochNanoClock clock;
    private final long firstSequence;
    private final long declinedBefore;

    RingStatus(final Ring ring, final EpochNanoClock clock, final long replayedSequence, final long declinedBefore) {
        this.ring = ring;
        this.clock = clock;
        this.firstSequence = replayedSequence;
        this.declinedBefore = declinedBefore;
    }

    @Override
    public boolean isRunning() {
        return ring.isOpen();
    }

    @Override
    public Throwable fault() {
        return ring.fault();
    }

    @Override
    public LedgerProgress.Reading ledger() {
        return ring.ledger();
    }

    @Override
    public long accepted() {
        final LedgerProgress.Reading reading = ring.ledger();
        return reading.sequence() - firstSequence - (reading.declined() - declinedBefore);
    }

    @Override
    public long declined() {
        return ring.ledger().declined() - declinedBefore;
    }

    @Override
    public ResultCounts results() {
        return ring.results();
    }

    @Override
    public long overloaded() {
        return ring.overloaded();
    }

    @Override
    public long inFlight() {
        return ring.inFlight();
    }

    /** If the clock is behind the last command, the time of that command counts. */
    @Override
    public long timeNs() {
        return Math.max(clock.nanoTime(), ring.ledger().timestamp());
    }
}
