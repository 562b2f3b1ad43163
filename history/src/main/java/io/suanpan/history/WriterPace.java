package io.suanpan.history;

import java.util.concurrent.locks.LockSupport;

/**
 * Keeps the history's writer out of the ledger's way, unless the writer falls behind. A low priority would do the same, but a
 * process without privileges cannot raise it again.
 */
final class WriterPace {
    /** With more cores than these, the writer finds a free one. */
    static final int FEW_CORES = 2;

    private final Thread writer;
    private final boolean hasFewCores;
    private volatile boolean isLedgerBusy;
    private volatile boolean isUrgent;

    WriterPace(final Thread writer, final int cores) {
        this.writer = writer;
        this.hasFewCores = cores <= FEW_CORES;
    }

    /** Tells whether the ledger has long work for its core. */
    void ledgerBusy(final boolean value) {
        if (hasFewCores && isLedgerBusy != value) {
            isLedgerBusy = value;
            if (!value) {
                LockSupport.unpark(writer);
            }
        }
    }

    /** Tells whether the ledger waits for the writer, or will have to soon. */
    void urgent(final boolean value) {
        isUrgent = value;
        if (value) {
            LockSupport.unpark(writer);
        }
    }

    /** Waits while the ledger is busy, and offers the core to other threads. The writer calls this after each small step. */
    void giveWay() {
        while (isLedgerBusy && !isUrgent) {
            LockSupport.park(this);
        }
        if (!isUrgent) {
            Thread.yield();
        }
    }
}
