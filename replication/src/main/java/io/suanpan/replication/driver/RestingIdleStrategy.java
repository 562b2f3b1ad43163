package io.suanpan.replication.driver;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * Idle strategy of the threads through which a cluster's commands pass. While there are commands or reads, it behaves
 * as the given strategy. Some seconds after the last one, it sleeps {@value #REST_MS} ms at a time.
 *
 * <p>Heartbeats and acknowledgements are work too, and never end. So the amount of work does not show whether a cluster
 * is idle. Commands and reads do, for all threads of the process at once. The first command after a rest finds each
 * thread on its way asleep, and takes some milliseconds longer.
 *
 * <p>With {@code SUANPAN_CLUSTER_SLEEPS=true} in the environment, a thread without work always sleeps: {@value #NAP_MS} ms at a time, and
 * {@value #LONG_NAP_MS} ms if it has had none for half a second. This is for tests that run several clusters on two cores, where polling
 * would take most of the CPU time.
 */
public final class RestingIdleStrategy implements IdleStrategy {
    private static final long REST_MS = 5;
    /** An election takes many steps between threads. With much longer sleeps, it does not end within its timeouts. */
    private static final long NAP_MS = 4;
    private static final long LONG_NAP_MS = 16;
    private static final long SHORT_NAPS = 500 / NAP_MS;
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(REST_MS);
    private static final boolean SLEEPS = Boolean.parseBoolean(System.getenv("SUANPAN_CLUSTER_SLEEPS"));
    private static final long AWAKE_NS = TimeUnit.SECONDS.toNanos(5);

    private static volatile long wokenNs = System.nanoTime();

    private final IdleStrategy awake;
    /** Naps since this thread's last work. */
    private long naps;

    /**
     * Creates a strategy for one thread.
     *
     * @param awake strategy while there are commands
     */
    public RestingIdleStrategy(final IdleStrategy awake) {
        this.awake = awake;
    }

    /** Wakes all threads of this process, because a command or a read has arrived. Any thread. */
    public static void wake() {
        wokenNs = System.nanoTime();
    }

    @Override
    public void idle(final int workCount) {
        if (workCount > 0) {
            reset();
        } else {
            idle();
        }
    }

    @Override
    public void idle() {
        if (SLEEPS) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(naps++ < SHORT_NAPS ? NAP_MS : LONG_NAP_MS));
        } else if (System.nanoTime() - wokenNs < AWAKE_NS) {
            awake.idle();
        } else {
            LockSupport.parkNanos(REST_NS);
        }
    }

    @Override
    public void reset() {
        naps = 0;
        awake.reset();
    }
}
