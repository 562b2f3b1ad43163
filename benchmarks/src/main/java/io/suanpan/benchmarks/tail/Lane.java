package io.suanpan.benchmarks.tail;

import java.io.IOException;

/** One way to send single orders to one server. */
@FunctionalInterface
public interface Lane {
    /** Sends a new order, and later tells the turn its answer. May wait for it. */
    void send(Turn turn, int call) throws IOException;

    /** Threads that send. A lane that waits for each answer needs several to keep a rate. */
    default int threads() {
        return 1;
    }

    /** True = the sender spins until a call is due, because waking it would take longer than the call. */
    default boolean spinsUntilDue() {
        return false;
    }
}
