package io.suanpan.replication.service;

import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.log.RecordHistory;

/**
 * Lets the history of a member or a standby delete the rows that its ledger has forgotten. A restart applies the log again from a
 * snapshot, and needs the rows that counted then. So deletion stays a whole snapshot behind. The ledger's thread only.
 */
public final class HistoryExpiry {
    private final RecordHistory history;
    private final Ledger ledger;

    private long notedPosition;
    private long notedSinceNs;

    /** Begins with the state from which the node starts, at a position of the log. */
    public HistoryExpiry(final RecordHistory history, final Ledger ledger, final long position) {
        this.history = history;
        this.ledger = ledger;
        notedPosition = position;
        notedSinceNs = ledger.historySinceNs();
    }

    /** True if a snapshot at this log position lets the history delete more rows. */
    public boolean gainsBy(final long snapshotPosition) {
        return snapshotPosition > notedPosition;
    }

    /**
     * Called when the node has such a snapshot, and its journal is on disk up to there.
     *
     * @param position position up to which the ledger has applied the log
     */
    public void onSnapshot(final long position) {
        afterSnapshot(position).run();
    }

    /** Returns the work of {@link #onSnapshot} for the present state. Another thread may run it, before the next call. */
    Runnable afterSnapshot(final long position) {
        final long sinceNs = ledger.historySinceNs();
        return () -> {
            history.deleteBefore(notedSinceNs);
            notedPosition = position;
            notedSinceNs = sinceNs;
        };
    }
}
