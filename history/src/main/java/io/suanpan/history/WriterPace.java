package io.suanpan.history;

import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps the history's writer out of the ledger's way, unless the writer falls behind. A low priority would do the same, but a
 * process without privileges cannot raise it again.
 */
final class WriterPace implements Steps {
    /** With more cores than these, the writer finds a free one. */
    static final int FEW_CORES = 2;

    private final Thread writer;
    private final EarlyForcer forcer;
    private final boolean hasFewCores;
    private volatile boolean isLedgerBusy;
    private volatile boolean isUrgent;

    WriterPace(final Thread writer, final EarlyForcer forcer, final int cores) {
        this.forcer = forcer;
        this.writer = writer;
        this.hasFewCores = cores <= FEW_CORES;
    }

    /** Tells whether the ledger has long work for its core, and so leaves the disk alone. */
    void ledgerBusy(final boolean value) {
        if (value) {
            forcer.onDiskFree();
        }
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

    @Override
    public void onWritten(final Path file, final int bytes) {
        forcer.onWritten(file, bytes);
    }

    /** Waits while the ledger is busy, and offers the core to other threads. */
    @Override
    public void between() {
        while (isLedgerBusy && !isUrgent) {
            LockSupport.park(this);
        }
        if (!isUrgent) {
            Thread.yield();
        }
    }
}
