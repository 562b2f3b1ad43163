package io.suanpan.engine.host;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;

/** Supplier of ordered commands to a {@link LedgerHost}: the ring, or the way to a cluster's log. Thread-safe. */
public interface CommandSource extends Submitter {
    /** Whether it accepts batches, or follows its cluster; false = it is closed or has failed. */
    boolean isOpen();

    /** Whether the host's own ledger answers the batches. Otherwise the leader of a cluster does, which can be ahead. */
    default boolean isOwnLedger() {
        return false;
    }

    /** Returns true on a follower of a cluster. The leader answers its batches, so it need not search their old records first. */
    default boolean follows() {
        return false;
    }

    /** Submits a batch that {@linkplain LocalReads#areReads only reads}. A source that can do so answers it without numbering it. */
    default Submission read(final CommandBatch batch, final ResultHandler handler) {
        return submit(batch, handler);
    }

    /** Fault that stopped it; null = none. */
    default Throwable fault() {
        return null;
    }

    /** Number of batches that were refused because there was no room. */
    default long overloaded() {
        return 0;
    }

    /** Accepted commands without an answer. */
    default long inFlight() {
        return 0;
    }

    /** Time that the next command would get: nanoseconds since 1970. */
    long timeNs();

    /** Way for an event loop to run this source's stage. */
    default StageGuest guest() {
        return StageGuest.NEVER;
    }
}
