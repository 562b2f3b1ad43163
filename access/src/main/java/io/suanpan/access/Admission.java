package io.suanpan.access;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Limits on the work in progress of one port: its open requests or commands, and their bytes. Thread-safe, never blocks. */
public final class Admission {
    /** Size up to which a request may use the reserve. */
    private static final long SMALL = 4_096;

    private final int maxOpen;
    private final long maxBytes;
    private final long reserveBytes;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();
    private final LongAdder refused = new LongAdder();
    private volatile boolean isTight;

    /**
     * Creates limits.
     *
     * @param reserveBytes last part of the bytes, which only small requests may use
     */
    public Admission(final int maxOpen, final long maxBytes, final long reserveBytes) {
        this.maxOpen = maxOpen;
        this.maxBytes = maxBytes;
        this.reserveBytes = reserveBytes;
    }

    /** Reserves memory for a request and its answer, or for more of its answer. False = there is none. */
    public boolean take(final long more) {
        if (bytes.addAndGet(more) > (more <= SMALL ? maxBytes : maxBytes - reserveBytes)) {
            bytes.addAndGet(-more);
            return refuse();
        }
        return true;
    }

    /** Counts memory that is already in use. */
    public void add(final long used) {
        bytes.addAndGet(used);
    }

    /** Releases memory. */
    public void giveBack(final long taken) {
        bytes.addAndGet(-taken);
    }

    /** Counts requests or commands on their way into the node. False = too many are open. */
    public boolean enter(final int more) {
        if (open.addAndGet(more) > maxOpen) {
            open.addAndGet(-more);
            return refuse();
        }
        return true;
    }

    /** Ends requests or commands. */
    public void leave(final int answered) {
        open.addAndGet(-answered);
    }

    private boolean refuse() {
        refused.increment();
        isTight = true;
        return false;
    }

    /** Returns whether a request was refused since the last call, so that slow clients must make room. */
    public boolean takeTightness() {
        final boolean was = isTight;
        isTight = false;
        return was;
    }

    public int open() {
        return open.get();
    }

    public long bytes() {
        return bytes.get();
    }

    public long refused() {
        return refused.sum();
    }
}
