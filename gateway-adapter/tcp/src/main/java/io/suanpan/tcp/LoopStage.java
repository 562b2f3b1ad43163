package io.suanpan.tcp;

import io.suanpan.engine.host.StageGuest;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Lets an event loop run the ring's stage for the requests that it has just read, see {@link StageGuest}. It does so after all its
 * connections were read, so that they share one force. Its event loop only.
 */
final class LoopStage {
    private final StageGuest stage;
    private final Executor loop;
    private final Runnable run = this::run;
    private final Runnable sendAnswers = this::sendAnswers;
    /** Writes of connections that have got answers during the run. */
    private final Queue<Runnable> writes = new ArrayDeque<>();
    private boolean isAnnounced;
    private boolean isRunning;

    LoopStage(final StageGuest stage, final Executor loop) {
        this.stage = stage;
        this.loop = loop;
    }

    /** Call it before a request is submitted. */
    void onRequest() {
        if (!isAnnounced && stage.announce()) {
            isAnnounced = true;
            try {
                loop.execute(run);
            } catch (final RejectedExecutionException e) { // the loop ends, and other callers may wait for its turn
                run();
            }
        }
    }

    /** Runs the write of a connection soon. */
    void write(final Runnable write) {
        if (isRunning) {
            writes.add(write);
        } else {
            loop.execute(write);
        }
    }

    private void run() {
        isAnnounced = false;
        isRunning = true;
        try {
            stage.run(sendAnswers);
        } finally {
            isRunning = false;
            sendAnswers();
        }
    }

    private void sendAnswers() {
        for (Runnable write = writes.poll(); write != null; write = writes.poll()) {
            write.run();
        }
    }
}
