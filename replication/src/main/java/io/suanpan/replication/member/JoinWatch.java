package io.suanpan.replication.member;

import io.aeron.cluster.ElectionState;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Finds a ledger that has missed its stream. Aeron's consensus module waits without a limit until the ledger has joined a new stream of the
 * log. If that stream has ended or moved on by then, the ledger never does. The sign is a ledger that runs and applies nothing while the
 * module waits for it. A ledger that is busy or blocked is no such sign. The consensus module's thread.
 */
final class JoinWatch {
    private static final Set<ElectionState> JOINING = EnumSet.of(ElectionState.LEADER_REPLAY, ElectionState.LEADER_INIT,
        ElectionState.FOLLOWER_REPLAY, ElectionState.FOLLOWER_CATCHUP_AWAIT, ElectionState.FOLLOWER_LOG_AWAIT);
    /** Least number of the ledger's cycles in the patience, so that one long cycle does not use it up. */
    private static final int STEPS = 30;

    private final long patienceNs;
    private final LongSupplier ledgerCycles;
    private final LongSupplier applied;

    private boolean isJoining;
    private long cycles;
    private long position;
    private long seenNs;
    private long idleNs;
    private volatile boolean isStuck;

    JoinWatch(final long patienceNs, final LongSupplier ledgerCycles, final LongSupplier applied) {
        this.patienceNs = patienceNs;
        this.ledgerCycles = ledgerCycles;
        this.applied = applied;
    }

    /** Wraps a strategy of the consensus module, which idles with a count of work while it waits for the ledger. */
    IdleStrategy watching(final IdleStrategy idle) {
        return new IdleStrategy() {
            @Override
            public void idle(final int workCount) {
                if (isJoining) {
                    onWait(System.nanoTime());
                }
                idle.idle(workCount);
            }

            @Override
            public void idle() {
                idle.idle();
            }

            @Override
            public void reset() {
                idle.reset();
            }
        };
    }

    /** Call it after each duty cycle. */
    void onCycle(final ElectionState state, final long nowNs) {
        isJoining = JOINING.contains(state);
        seenNs = nowNs;
        idleNs = 0;
    }

    /** Returns true if only a new start of the member helps. Any thread. */
    boolean isStuck() {
        return isStuck;
    }

    void onWait(final long nowNs) {
        final long nowCycles = ledgerCycles.getAsLong();
        if (nowCycles == cycles) {
            return;
        }
        final long nowPosition = applied.getAsLong();
        idleNs = nowPosition == position ? idleNs + Math.min(nowNs - seenNs, patienceNs / STEPS) : 0;
        cycles = nowCycles;
        position = nowPosition;
        seenNs = nowNs;
        if (idleNs > patienceNs) {
            isStuck = true;
        }
    }
}
