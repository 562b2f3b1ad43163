package io.suanpan.replication.driver;

import java.util.concurrent.ThreadFactory;

/** Termination hook of Aeron's agents. It also covers an agent that fails while it starts, for which Aeron calls no hook. Any thread. */
public final class Termination implements Runnable {
    private final Runnable hook;
    private volatile boolean isEnding;
    private volatile boolean isClosing;

    public Termination(final Runnable hook) {
        this.hook = hook;
    }

    /** Makes threads that run the hook when they end unexpectedly. */
    public ThreadFactory watching(final ThreadFactory threads) {
        return agent -> threads.newThread(() -> {
            try {
                agent.run();
            } finally {
                if (!isEnding) {
                    run();
                }
            }
        });
    }

    /** Announces that the owner closes its agents. Aeron calls the hook of one that it interrupts in a wait, which is no fault. */
    public void expectClose() {
        isClosing = true;
        isEnding = true;
    }

    @Override
    public void run() {
        isEnding = true;
        if (!isClosing) {
            hook.run();
        }
    }
}
