package io.suanpan.engine.host;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.ring.ResultHandler;

/**
 * Lets a thread journal, apply and answer its own commands while the ring is idle. That saves waking two threads. Thread-safe;
 * allocates nothing.
 *
 * <p>A port's event loop, which nobody interrupts, may do all that the ring's thread does. A <em>caller</em> is a thread of the
 * application. It gets only its own batch, and only if no step of that needs a file's channel or waits for another thread.
 */
public interface StageGuest {
    /** For a source whose own threads do all work. */
    StageGuest NEVER = new StageGuest() {
        @Override
        public boolean announce() {
            return false;
        }

        @Override
        public void run(final Runnable sendAnswers) {
            throw new IllegalStateException("no guest was announced");
        }
    };

    /** Call it before you submit. True = the ring's thread sleeps on, and the caller must soon call {@link #run}. */
    boolean announce();

    /**
     * Runs the stage once, unless its own thread has taken over. Waits for the journal's force. A fault stops the ring as always.
     *
     * @param sendAnswers runs after the handlers, before the work that no answer waits for
     */
    void run(Runnable sendAnswers);

    /** As {@link #announce}, for a caller that will wait for the answer to a batch. It must soon call {@link #runOwn}. */
    default boolean announceCaller(final CommandBatch batch) {
        return false;
    }

    /** Answers the batch that was submitted with a handler, or leaves it to the ring's thread. Call it also if the submission failed. */
    default void runOwn(final ResultHandler handler) {
        throw new IllegalStateException("no caller was announced");
    }
}
