package io.suanpan.tcp;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Limits on the work in progress of all connections. Thread-safe, never blocks. */
final class TcpLimits {
    /** Size up to which a request may use the last quarter of the bytes. */
    private static final long SMALL = 4_096;

    private final int maxCommands;
    private final long maxBytes;
    private final AtomicInteger commands = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();
    private final LongAdder refused = new LongAdder();
    private volatile boolean isTight;

    TcpLimits(final int maxCommands, final long maxBytes) {
        this.maxCommands = maxCommands;
        this.maxBytes = maxBytes;
    }

    /** Reserves memory for a request and its answer, or for more of its answer. False = there is none. */
    boolean take(final long more) {
        if (bytes.addAndGet(more) > (more <= SMALL ? maxBytes : maxBytes - maxBytes / 4)) {
            bytes.addAndGet(-more);
            return refuse();
        }
        return true;
    }

    /** Counts memory that is already in use. */
    void add(final long used) {
        bytes.addAndGet(used);
    }

    void giveBack(final long taken) {
        bytes.addAndGet(-taken);
    }

    /** Counts commands on their way into the engine. False = too many are waiting there. */
    boolean enter(final int more) {
        if (commands.addAndGet(more) > maxCommands) {
            commands.addAndGet(-more);
            return refuse();
        }
        return true;
    }

    void leave(final int answered) {
        commands.addAndGet(-answered);
    }

    private boolean refuse() {
        refused.increment();
        isTight = true;
        return false;
    }

    /** Whether a request was refused since the last call. */
    boolean wasTight() {
        final boolean was = isTight;
        isTight = false;
        return was;
    }

    int commands() {
        return commands.get();
    }

    long bytes() {
        return bytes.get();
    }

    long refused() {
        return refused.sum();
    }
}
