package io.suanpan.engine.stages;

import io.suanpan.engine.host.ThreadEnd;
import java.util.concurrent.CountDownLatch;
import org.agrona.concurrent.IdleStrategy;

/**
 * Thread of a stage. Works until all commands have passed, or until a fault stops the ring. No other thread waits for
 * its work after that, such as reporting a fault.
 */
class StageThread {
    final Ring ring;
    private final Stage stage;
    private final IdleStrategy idle;
    private final Runnable onStart;
    private final CountDownLatch working = new CountDownLatch(1);
    /** Opens at the end of the work, or when the ring is abandoned. */
    private final CountDownLatch awaited = new CountDownLatch(1);
    private final Thread thread;

    StageThread(final Ring ring, final Stage stage, final IdleStrategy idle, final Runnable onStart) {
        this.ring = ring;
        this.stage = stage;
        this.idle = idle;
        this.onStart = onStart;
        this.thread = new Thread(this::run, "suanpan-" + stage.name);
        this.thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    @SuppressWarnings("ReferenceEquality") // a stage is one object
    boolean runs(final Stage candidate) {
        return stage == candidate;
    }

    /** Call it after commands were published. */
    void onCommands() {
        wake();
    }

    void wake() {
        if (idle instanceof Doorbell bell) {
            bell.ring();
        }
    }

    /** Whether the calling thread is this one, and still at work. */
    boolean isCurrent() {
        return thread == Thread.currentThread() && isWorking();
    }

    /** Whether the stage may still use the ring. */
    boolean isWorking() {
        return working.getCount() != 0;
    }

    /** Waits until the stage has done its work, or until {@link #abandon}. */
    void awaitEnd() {
        ThreadEnd.await(awaited);
    }

    void release() {
        stage.release();
    }

    void abandon() {
        awaited.countDown();
    }

    int doWork() {
        return stage.doWork();
    }

    /** Called after the last work. Returns whether another thread has met the first fault in this stage. */
    boolean endWork() {
        return false;
    }

    private void run() {
        boolean tells = false;
        try {
            onStart.run();
            work();
        } catch (final Throwable cause) { // also an Error, because every batch needs an answer
            tells = ring.stop(cause);
        }
        tells |= endWork();
        if (ring.fault() != null) {
            ring.giveUp(stage);
        }
        working.countDown();
        awaited.countDown();
        if (tells) {
            ring.tell(stage);
        }
    }

    private void work() {
        while (ring.fault() == null) {
            final int workCount = doWork();
            if (workCount == 0 && ring.isDrained(stage)) {
                return;
            }
            idle.idle(workCount);
        }
    }
}
