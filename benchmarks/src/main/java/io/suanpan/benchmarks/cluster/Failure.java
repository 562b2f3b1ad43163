package io.suanpan.benchmarks.cluster;

/** Way in which a leader ends. */
public enum Failure {
    KILL("KILL"),
    /** It is frozen, so that its connections stay open. */
    SILENCE("STOP"),
    /** It is asked to stop. */
    STOP("TERM");

    final String signal;

    Failure(final String signal) {
        this.signal = signal;
    }
}
