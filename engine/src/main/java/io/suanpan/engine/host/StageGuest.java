package io.suanpan.engine.host;

/**
 * Lets a port's event loop journal, apply and answer its own commands while the ring is idle. That saves waking two threads. Only
 * threads that nobody interrupts may be guests, because an interrupt would close the journal. Thread-safe; allocates nothing.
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
}
