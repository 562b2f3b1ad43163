package io.suanpan.history.pace;

import io.suanpan.engine.background.Courtesy;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps the history's writer out of the ledger's way, unless the writer falls behind. A low priority would do the same, but a
 * process without privileges cannot raise it again.
 */
public final class WriterPace implements Steps {
    /** With more cores than these, the writer finds a free one. */
    static final int FEW_CORES = 2;
    /** Largest backlog: the ledger waits for the writer. */
    public static final double AWAITED = 1;

    /** Up to this backlog, the writer sleeps while the ledger is busy. */
    private static final double SLEEPS = 0.25;
    /** Up to this backlog, it offers its core to other threads. */
    private static final double YIELDS = 0.5;

    private final Thread writer;
    private final EarlySyncer syncer;
    private final boolean hasFewCores;
    private final Courtesy courtesy = new Courtesy();
    private volatile boolean isLedgerBusy;
    private volatile double backlog;

    public WriterPace(final Thread writer, final EarlySyncer syncer, final int cores) {
        this.writer = writer;
        this.syncer = syncer;
        this.hasFewCores = cores <= FEW_CORES;
    }

    /** Notes the start or the end of a long entry. The ledger's thread. */
    public void ledgerBusy(final boolean value) {
        if (value) {
            syncer.onDiskFree();
        }
        if (hasFewCores && isLedgerBusy != value) {
            isLedgerBusy = value;
            if (!value) {
                LockSupport.unpark(writer);
            }
        }
    }

    /**
     * Wakes the writer for new work, unless it should sleep.
     *
     * @param share share of the portions that wait for the writer, from 0 to {@link #AWAITED}
     */
    public void onWork(final double share) {
        backlog = share;
        if (!shouldSleep()) {
            LockSupport.unpark(writer);
        }
    }

    /** Lets the writer sleep until there may be new work. */
    public void awaitWork() {
        LockSupport.park(this);
    }

    @Override
    public void onWritten(final Path file, final int bytes) {
        syncer.onWritten(file, bytes);
    }

    @Override
    public void between() {
        while (shouldSleep()) {
            LockSupport.park(this);
        }
        if (backlog <= YIELDS) {
            courtesy.giveWay();
        }
    }

    private boolean shouldSleep() {
        return isLedgerBusy && backlog <= SLEEPS;
    }
}
