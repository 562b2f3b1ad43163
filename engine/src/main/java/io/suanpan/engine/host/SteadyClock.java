package io.suanpan.engine.host;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemEpochNanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Clock of the node. It starts with the machine's clock, continues with the machine's monotonic clock, and slowly
 * follows the machine's clock. So if the machine's clock is set, or is wrong for a moment, the node's time makes no
 * jump.
 *
 * <p>In the ledger, a jump forward would expire live holds, and time would stand still after the jump back. In a
 * cluster, each member would consider the others silent for the length of the jump, sessions would end, and a leader
 * whose clock was set back would send no heartbeat.
 *
 * <p>The node's time gains or loses one part in {@value #DRAWN_PART} of the elapsed time, which is 8 ms per second. If
 * the machine's clock stays ahead for 30 s, for example after the machine was suspended, the node's time runs at double
 * speed until it has caught up. After a restart the node takes the machine's time at once, unless its last command has
 * a later time: time never goes back.
 *
 * <p>Any thread. Allocates nothing.
 */
public final class SteadyClock implements EpochNanoClock {
    /** Value of {@code believedNs} for a clock that never runs at double speed. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final long DRAWN_PART = 128;
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long TOGETHER_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long AHEAD_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long BELIEVED_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long NOT_AHEAD = Long.MIN_VALUE;

    private final EpochNanoClock machine;
    private final NanoClock monotonic;
    private final long believedNs;
    private final AtomicLong lookedNs;
    private volatile long offsetNs;
    /** Monotonic time since which the machine's clock has been ahead. */
    private volatile long aheadSinceNs = NOT_AHEAD;

    /**
     * Starts with the machine's time, or with a later one.
     *
     * @param machine    the machine's clock, which may be set
     * @param monotonic  the machine's monotonic clock, which nobody can set
     * @param earliestNs nanoseconds since 1970 of the last command; the clock starts there if the machine's clock is
     *                   behind
     * @param believedNs time for which the machine's clock must stay ahead before this one runs at double speed
     */
    public SteadyClock(final EpochNanoClock machine, final NanoClock monotonic, final long earliestNs, final long believedNs) {
        this.machine = machine;
        this.monotonic = monotonic;
        this.believedNs = believedNs;
        final long now = monotonic.nanoTime();
        this.lookedNs = new AtomicLong(now);
        this.offsetNs = Math.max(machine.nanoTime(), earliestNs) - now;
    }

    /**
     * Creates a clock that follows this machine's clock.
     *
     * @param earliestNs nanoseconds since 1970; the clock starts there if the machine's clock is behind; 0 = no limit
     * @return the clock
     */
    public static SteadyClock ofMachine(final long earliestNs) {
        return new SteadyClock(new SystemEpochNanoClock(), SystemNanoClock.INSTANCE, earliestNs, BELIEVED_NS);
    }

    /** The node's time: nanoseconds since 1970. */
    @Override
    public long nanoTime() {
        final long now = monotonic.nanoTime();
        final long offset = offsetNs;
        final long looked = lookedNs.get();
        if (now - looked < LOOK_NS || !lookedNs.compareAndSet(looked, now)) {
            return now + offset;
        }
        final long error = machine.nanoTime() - (now + offset);
        final long most = noteIfAhead(error, now) ? now - looked : (now - looked) / DRAWN_PART;
        final long drawn = offset + Math.max(-most, Math.min(most, error));
        offsetNs = drawn;
        return now + drawn;
    }

    /** Notes since when the machine's clock has been ahead. Returns true if that is long enough to trust it. */
    private boolean noteIfAhead(final long error, final long now) {
        if (error < AHEAD_NS) {
            aheadSinceNs = NOT_AHEAD;
            return false;
        }
        final long since = aheadSinceNs;
        if (since == NOT_AHEAD) {
            aheadSinceNs = now;
            return false;
        }
        return now - since >= believedNs;
    }

    /**
     * Difference between a clock and the machine's clock. Reads both again if the thread was interrupted between them.
     *
     * @param clock nanoseconds since 1970
     * @return nanoseconds; negative = the clock is behind
     */
    public static long aheadOfMachineNs(final EpochNanoClock clock) {
        final EpochNanoClock machine = new SystemEpochNanoClock();
        while (true) {
            final long before = System.nanoTime();
            final long ahead = clock.nanoTime() - machine.nanoTime();
            if (System.nanoTime() - before < TOGETHER_NS) {
                return ahead;
            }
        }
    }
}
