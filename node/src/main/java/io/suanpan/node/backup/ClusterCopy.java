package io.suanpan.node.backup;

import io.suanpan.engine.background.BytePace;
import io.suanpan.engine.state.Lineage;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.node.cluster.HistoryFetch;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.backup.BackupStatus;
import io.suanpan.replication.backup.LogBackup;
import io.suanpan.replication.member.MemberParts;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Running copy of a cluster's log, snapshots and history. One thread. */
public final class ClusterCopy implements AutoCloseable {
    private static final long FETCH_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final BackupContext context;
    private final SourceBooks books;
    private final HistoryFetch history;
    private final LogBackup log;

    /** Position up to which a complete copy has the log. */
    private long goal = Long.MAX_VALUE;
    private BackupStatus status;
    private boolean isHistoryHere;
    private boolean hasLeader = true;

    /**
     * Starts a copy, or continues one.
     *
     * @param nodes HTTP addresses of members, which have the history
     * @throws io.suanpan.engine.state.StateException if the directory has other books
     */
    public ClusterCopy(final BackupContext context, final List<URI> nodes) {
        this.context = context;
        books = new SourceBooks(nodes, context.directory());
        final Lineage lineage = books.require();
        log = LogBackup.launch(context);
        try {
            LineageNote.writeAll(context.directory(), lineage);
            history = new HistoryFetch(nodes, context.directory().resolve(MemberParts.HISTORY))
                .pace(new BytePace(context.bytesPerSecond()));
        } catch (final RuntimeException e) {
            log.close();
            throw e;
        }
    }

    /** Updates the status of the log. */
    public BackupStatus look() {
        final boolean wasLive = status != null && status.live();
        status = log.look();
        if (status.live() && !wasLive) { // it may be another cluster now
            noteBooks();
        }
        if (status.live() && status.sourcePosition() >= 0) { // a position becomes smaller if a part was not agreed on
            goal = Math.min(goal, status.sourcePosition());
        }
        return status;
    }

    /** Fetches history for a moment, after a {@link #look}. */
    public void fetch() {
        isHistoryHere = status.snapshot() < 0 || history.run(status.snapshot(), FETCH_NS);
    }

    /** Returns true if it has the log that its source member had at the start, or at the last {@link #aimAnew}. */
    public boolean hasLog() {
        return status.isConsistent() && (hasLeader ? status.live() && status.position() >= goal : status.position() >= status.snapshot());
    }

    /** Without a leader, the end of the source's log may never be committed. The log up to the snapshot is then enough. */
    void hasLeader(final boolean value) {
        hasLeader = value;
    }

    public boolean isComplete() {
        return hasLog() && isHistoryHere;
    }

    /** Lets the copy count as complete only with the log up to now. */
    public void aimAnew() {
        goal = Long.MAX_VALUE;
    }

    /** Number that changes while the copy comes closer to its goal. */
    public long copied() {
        return Math.min(status.position(), goal) + snapshotBytes() + history.bytes();
    }

    /** About the bytes of snapshots that have arrived. */
    long snapshotBytes() {
        return log.snapshotBytes();
    }

    /** Checks the books of the cluster again, and notes them in the directory. */
    public void noteBooks() {
        LineageNote.writeAll(context.directory(), books.require());
    }

    /** Part that is missing, with its last failure. */
    public String missing() {
        final String failure = hasLog() ? history.obstacle() : status.lastFailure();
        return (hasLog() ? "the cluster's history" : "the cluster's log") + (failure == null ? "" : ": " + failure);
    }

    public HistoryFetch history() {
        return history;
    }

    public boolean isEnded() {
        return log.isEnded();
    }

    @Override
    public void close() {
        log.close();
    }
}
