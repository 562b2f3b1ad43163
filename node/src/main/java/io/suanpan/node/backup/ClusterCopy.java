package io.suanpan.node.backup;

import io.suanpan.engine.background.BytePace;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.state.Lineage;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.node.cluster.HistoryFetch;
import io.suanpan.node.cluster.JournalFetch;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.backup.BackupStatus;
import io.suanpan.replication.backup.LogBackup;
import io.suanpan.replication.backup.OfferedSnapshot;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.LogDirectory;
import io.suanpan.replication.member.MemberParts;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * Running backup of a cluster: its log, snapshots, history and journal. History and journal reach the newest snapshot in the copied log,
 * and an older snapshot stays until they do. A backup that cannot continue from the log {@linkplain BooksFetch fetches the books}. One
 * thread.
 */
public final class ClusterCopy implements AutoCloseable {
    private static final long FETCH_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final BackupStatus FETCHING = new BackupStatus(-1, false, 0, -1, -1, -1, 0, null);

    private final NodeSettings settings;
    private final BackupContext context;
    private final List<URI> nodes;
    private final SourceBooks books;
    private final CopyReach reach;
    private final FetchDirectory fetched;

    /** Either the first two are in use, or the other three. */
    private LogDirectory lock;
    private BooksFetch fetch;
    private LogBackup log;
    private HistoryFetch history;
    private JournalFetch journal;

    /** Position up to which a complete copy has the log. */
    private long goal = Long.MAX_VALUE;
    private BackupStatus status = FETCHING;
    /** Position of the newest snapshot that log, history and journal reach; -1 = none. */
    private long whole = -1;
    private boolean lacksHistory;

    /**
     * Starts a copy, or continues one.
     *
     * @param nodes HTTP addresses of members, which have the history and the journal
     * @throws io.suanpan.engine.state.StateException if the directory has other books
     */
    public ClusterCopy(final NodeSettings settings, final BackupContext context, final List<URI> nodes) throws IOException {
        this.settings = settings;
        this.context = context;
        this.nodes = nodes;
        books = new SourceBooks(nodes, context.directory());
        reach = new CopyReach(nodes);
        fetched = new FetchDirectory(context.directory());
        DirectoryLock.requireFree(context.directory().resolve(MemberParts.CLUSTER));
        fetched.install();
        final Lineage lineage = books.require();
        try {
            if (fetched.exists() || (!new ClusterFiles(context.directory()).exist() && CopyReach.isPurged(reach.ask()))) {
                beginFetch();
            } else {
                follow();
                LineageNote.writeAll(context.directory(), lineage);
            }
        } catch (final IOException | RuntimeException e) {
            CloseHelper.quietClose(this);
            throw e;
        }
    }

    private void beginFetch() throws IOException {
        fetched.requirePossible();
        close();
        lock = new LogDirectory(context.directory());
        status = FETCHING;
        fetch = new BooksFetch(settings, context, nodes, fetched, books::requireSame);
    }

    private void follow() {
        log = LogBackup.launch(context.sourceCheck(books::require));
        log.keepFrom(0);
        final BytePace pace = new BytePace(context.bytesPerSecond());
        history = new HistoryFetch(nodes, context.directory().resolve(MemberParts.HISTORY)).pace(pace);
        journal = new JournalFetch(nodes, settings.journal().directory(context.directory()), pace);
        whole = -1;
    }

    /** Updates the status of the log. */
    public BackupStatus look() throws IOException {
        if (fetch != null) {
            return status;
        }
        final boolean wasLive = status.live();
        status = log.look();
        if (status.live() && !wasLive) { // it may be another cluster now
            noteBooks();
        }
        if (status.live() && status.sourcePosition() >= 0) { // a position becomes smaller if a part was not agreed on
            goal = Math.min(goal, status.sourcePosition());
        }
        if (reach.isLost(status, true)) {
            beginFetch();
        }
        return status;
    }

    /** Fetches for a moment, after a {@link #look}. */
    public void fetch() throws IOException {
        if (fetch != null) {
            if (fetch.poll()) {
                close();
                fetched.install();
                follow();
            }
            return;
        }
        final long snapshot = status.snapshot();
        if (snapshot > whole && status.position() >= snapshot && fetchParts(snapshot)) {
            whole = snapshot;
            log.keepFrom(whole);
        }
    }

    /**
     * A restore begins at the newest snapshot that the journal reaches, so the history must reach it first. Only the first history comes
     * last: without one, a restore replays the whole log, and so makes the whole journal.
     */
    private boolean fetchParts(final long snapshot) throws IOException {
        final boolean isHistoryLast = !FileLookup.exists(context.directory().resolve(MemberParts.HISTORY)) && journal.obstacle() == null;
        return (isHistoryLast || fetchHistory(snapshot)) && fetchJournal(snapshot) && fetchHistory(snapshot);
    }

    private boolean fetchHistory(final long snapshot) {
        lacksHistory = !history.run(snapshot, FETCH_NS);
        return !lacksHistory;
    }

    private boolean fetchJournal(final long snapshot) throws IOException {
        final OfferedSnapshot newest = OfferedSnapshot.of(context.directory());
        return newest != null && newest.position() == snapshot && journal.run(newest.sequence(), FETCH_NS);
    }

    /** Returns true if it has the log that its source member had at the start, or at the last {@link #aimAnew}. */
    private boolean hasLog() {
        return status.isConsistent() && status.live() && status.position() >= Math.max(goal, status.snapshot());
    }

    /** Returns true while it has files to fetch. */
    public boolean isFetching() {
        return fetch != null || (whole < status.snapshot() && status.position() >= status.snapshot());
    }

    public boolean isComplete() {
        return hasLog() && whole >= status.snapshot();
    }

    /** Lets the copy count as complete only with the log up to now. */
    public void aimAnew() {
        goal = Long.MAX_VALUE;
    }

    /** Number that changes while the copy comes closer to its goal. */
    public long copied() {
        return fetch != null ? fetch.copied()
            : Math.min(status.position(), Math.max(goal, status.snapshot())) + history.bytes() + journal.bytes();
    }

    /** Checks the books of the cluster again, and notes them in the directory. */
    public void noteBooks() {
        LineageNote.writeAll(context.directory(), books.require());
    }

    /** Part that is missing, with its last failure. */
    public String missing() {
        if (fetch != null) {
            return fetch.missing();
        }
        if (!hasLog()) {
            return part("log", status.lastFailure());
        }
        return lacksHistory ? part("history", history.obstacle()) : part("journal", journal.obstacle());
    }

    private static String part(final String name, final String failure) {
        return "the cluster's " + name + (failure == null ? "" : ": " + failure);
    }

    public HistoryFetch history() {
        return fetch == null ? history : fetch.history();
    }

    /** Reason why the journal does not arrive; null = none. */
    public String journalObstacle() {
        return journal == null ? null : journal.obstacle();
    }

    public boolean isEnded() {
        return log != null && log.isEnded();
    }

    @Override
    public void close() {
        try {
            CloseHelper.closeAll(fetch, lock, journal, log);
        } finally {
            lock = null;
            fetch = null;
            log = null;
            history = null;
            journal = null;
        }
    }
}
