package io.suanpan.engine.host;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Usual time of an engine's answers. A caller spins for about as long before it sleeps, because being woken would double a short wait.
 * One core stays free for the ring. Thread-safe.
 */
public final class AnswerTime {
    /** Behind a longer wait, the time of waking does not count. */
    static final long LONGEST_SPIN_NS = TimeUnit.MICROSECONDS.toNanos(300);
    private static final long LEAST_SPIN_NS = TimeUnit.MICROSECONDS.toNanos(50);
    /** Weight of the past, against that of the last answer. */
    private static final int PAST = 7;

    private final AtomicInteger freeCores;
    /** Threads may overwrite each other's value. */
    private volatile long usualNs;

    public AnswerTime(final int cores) {
        freeCores = new AtomicInteger(cores - 1);
    }

    /** Spins for an answer, if answers are usually quick. */
    public void spin(final BooleanSupplier isAnswered) {
        final long spinNs = beginSpin();
        if (spinNs > 0) {
            final long startNs = System.nanoTime();
            while (!isAnswered.getAsBoolean() && System.nanoTime() - startNs < spinNs) {
                Thread.yield(); // the ring's thread may have been woken on this core
            }
            endSpin();
        }
    }

    /** Returns how long the caller may spin; 0 = not at all. Otherwise it must call {@link #endSpin}. */
    long beginSpin() {
        final long usual = usualNs;
        final int free = freeCores.get();
        return usual < LONGEST_SPIN_NS && free > 0 && freeCores.compareAndSet(free, free - 1)
            ? Math.min(LONGEST_SPIN_NS, LEAST_SPIN_NS + 2 * usual) : 0;
    }

    void endSpin() {
        freeCores.incrementAndGet();
    }

    /** Notes an answer. A single pause does not end the spinning. */
    public void onAnswer(final long waitedNs) {
        usualNs = (PAST * usualNs + Math.min(waitedNs, 2 * LONGEST_SPIN_NS)) / (PAST + 1);
    }
}
