package io.suanpan.engine.host;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Waits for threads that were told to end, even if the waiting thread is interrupted. The interruption is kept for the
 * caller.
 */
public final class ThreadEnd {
    /** Wait that may be interrupted. */
    @FunctionalInterface
    private interface Wait {
        void await() throws InterruptedException;
    }

    private ThreadEnd() {}

    /**
     * Waits until a thread has ended, because the resources that it uses must not be closed before.
     *
     * @param thread a thread that was told to end, or was never started
     */
    public static void await(final Thread thread) {
        await(thread, () -> {});
    }

    /**
     * Waits until a thread has ended, and then closes its resources. An interruption cannot disturb the closing.
     *
     * @param thread  a thread that was told to end, or was never started
     * @param closing closes the resources
     */
    public static void await(final Thread thread, final Runnable closing) {
        await(thread::isAlive, thread::join, closing);
    }

    /**
     * Waits until a thread reports the end of its work. The thread itself may still be alive.
     *
     * @param working latch that the thread opens at its end
     */
    public static void await(final CountDownLatch working) {
        await(working, () -> {});
    }

    /** As {@link #await(Thread, Runnable)}, for a thread that reports the end of its work. */
    public static void await(final CountDownLatch working, final Runnable closing) {
        await(() -> working.getCount() != 0, working::await, closing);
    }

    /** Waits until an executor that was shut down has ended all its tasks. */
    public static void await(final ExecutorService threads) {
        await(() -> !threads.isTerminated(), () -> threads.awaitTermination(1, TimeUnit.SECONDS), () -> {});
    }

    /** Takes the next element from a queue that another thread is sure to fill. */
    public static <T> T take(final BlockingQueue<T> queue) {
        final AtomicReference<T> taken = new AtomicReference<>();
        await(() -> taken.get() == null, () -> taken.set(queue.take()), () -> {});
        return taken.get();
    }

    private static void await(final BooleanSupplier works, final Wait wait, final Runnable closing) {
        boolean interrupted = Thread.interrupted();
        while (works.getAsBoolean()) {
            try {
                wait.await();
            } catch (final InterruptedException e) {
                interrupted = true;
            }
        }
        try {
            closing.run();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
