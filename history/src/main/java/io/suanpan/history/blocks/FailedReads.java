package io.suanpan.history.blocks;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Reads that the disk has refused. Damage has lasting consequences: a node refuses payments, or begins a new history. So a failed read
 * counts as damage only if the same one fails again later. Any thread.
 */
final class FailedReads {
    /** Attempts of a read before it counts as failed. */
    static final int ATTEMPTS = 3;
    private static final long LASTING_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int MOST_PLACES = 1 << 10;

    /** Time of the first failure, by its message, which names file and offset. */
    private final Map<String, Long> firstNs = new HashMap<>();

    /** Notes a failure. Returns true if it is lasting. */
    synchronized boolean add(final String message, final long nowNs) {
        if (firstNs.size() == MOST_PLACES) {
            firstNs.clear();
        }
        return nowNs - firstNs.computeIfAbsent(message, first -> nowNs) >= LASTING_NS;
    }
}
