package io.suanpan.node.backup;

import io.suanpan.engine.state.Lineage;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.node.cluster.ClusterNodes;
import io.suanpan.node.cluster.Deadline;
import io.suanpan.node.cluster.HistoryFetch;
import io.suanpan.node.serve.ShutdownSignal;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.backup.BackupStatus;
import io.suanpan.replication.backup.LogBackup;
import io.suanpan.replication.member.MemberParts;
import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Backup from start to shutdown. For one run. */
public final class BackupRun {
    private static final long LOOK_MS = 500;
    private static final long LOOK_SOON_MS = 50;
    private static final long FETCH_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long REPORT_NS = TimeUnit.MINUTES.toNanos(5);

    private final BackupContext context;
    private final List<URI> nodes;
    private final BackupOutput output;
    private final SourceBooks books;
    private final Supplier<Deadline> once;
    private long goal = Long.MAX_VALUE;
    private Deadline deadline;
    private long copied;
    private HistoryFetch history;
    private long reportDueNs = System.nanoTime();

    /**
     * Creates a run.
     *
     * @param context settings of the backup
     * @param nodes   HTTP addresses of members, which have the history
     * @param out     receives a line for each change
     * @param json    whether the lines are JSON objects
     * @param once    creates the time limit without progress, if the run must end with a complete copy of everything
     *                that existed at the start; null = the run has no end
     */
    public BackupRun(
        final BackupContext context, final List<URI> nodes, final PrintWriter out, final boolean json, final Supplier<Deadline> once) {
        this.context = context;
        this.nodes = nodes;
        this.output = new BackupOutput(out, json);
        this.once = once;
        this.books = new SourceBooks(nodes, context.directory());
    }

    /**
     * Copies until a signal or a fault; with {@code once}, until the copy is complete.
     *
     * @return false = the backup could not continue
     * @throws InterruptedException if the thread is interrupted; everything is closed then too
     */
    public boolean run() throws InterruptedException {
        final Lineage lineage = books.require();
        final ShutdownSignal shutdown = new ShutdownSignal();
        boolean clean = false;
        try {
            try (LogBackup backup = LogBackup.launch(context)) {
                LineageNote.writeAll(context.directory(), lineage);
                history = new HistoryFetch(nodes, context.directory().resolve(MemberParts.HISTORY));
                shutdown.install();
                clean = watch(backup, shutdown);
            }
        } finally {
            shutdown.finish(clean ? 0 : 1);
        }
        return clean;
    }

    private boolean watch(final LogBackup backup, final ShutdownSignal shutdown) throws InterruptedException {
        final ClusterNodes members = new ClusterNodes(nodes);
        boolean enough = false;
        boolean wasLive = false;
        while (!enough && !backup.isEnded() && !shutdown.await(once != null ? LOOK_SOON_MS : LOOK_MS)) {
            final BackupStatus status = backup.look();
            output.tell(status);
            if (status.live() && !wasLive) { // it may be another cluster now
                LineageNote.writeAll(context.directory(), books.require());
            }
            wasLive = status.live();
            final boolean isHistoryHere = status.snapshot() < 0 || history.run(status.snapshot(), FETCH_NS);
            output.tell(history);
            if (System.nanoTime() - reportDueNs >= 0 && has(status) && isHistoryHere) {
                LineageNote.writeAll(context.directory(), books.require());
                members.reportBackup();
                reportDueNs = System.nanoTime() + REPORT_NS;
                goal = Long.MAX_VALUE; // the next report needs the log up to its own time
                enough = once != null;
            }
            if (once != null && !enough) {
                requireProgress(status);
            }
        }
        return !backup.isEnded() && (enough || once == null);
    }

    private void requireProgress(final BackupStatus status) throws InterruptedException {
        final long now = Math.min(status.position(), goal) + history.bytes(); // what is made after the start does not count
        if (deadline == null || now != copied) {
            deadline = once.get();
            copied = now;
        }
        deadline.await(() -> has(status) ? "the cluster's history" + (history.obstacle() == null ? "" : ": " + history.obstacle())
            : "the cluster's log" + (status.lastFailure() == null ? "" : ": " + status.lastFailure()),
            "The copy stays. Check that the members run and that --from and --nodes are correct, then start the backup again.",
            () -> deadline.isOver() ? null : status);
        deadline.tell(() -> has(status) ? "the cluster's history" : "the cluster's log, copied to position " + status.position());
    }

    /**
     * Whether the backup has the whole log of its source member. If the member's position becomes smaller, the part
     * that was not agreed on is gone, and the target is smaller too.
     */
    private boolean has(final BackupStatus status) {
        if (status.live() && status.sourcePosition() >= 0) {
            goal = Math.min(goal, status.sourcePosition());
        }
        return status.live() && status.isConsistent() && status.position() >= goal;
    }
}
