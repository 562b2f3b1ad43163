package io.suanpan.node.cli.cluster;

import io.suanpan.node.backup.ClusterCopy;
import io.suanpan.node.cluster.ClusterNodes;
import io.suanpan.node.cluster.Deadline;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.serve.ShutdownSignal;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.backup.BackupStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Backup from start to shutdown. For one run. */
final class BackupRun {
    private static final long LOOK_MS = 500;
    private static final long LOOK_SOON_MS = 50;
    private static final long REPORT_NS = TimeUnit.MINUTES.toNanos(5);

    private final NodeSettings settings;
    private final BackupContext context;
    private final List<URI> nodes;
    private final BackupOutput output;
    private final Supplier<Deadline> once;
    private Deadline deadline;
    private long copied;
    private long reportDueNs = System.nanoTime();

    /**
     * Creates a run.
     *
     * @param context settings of the backup
     * @param nodes   HTTP addresses of members, which have the history and the journal
     * @param out     receives a line for each change
     * @param json    whether the lines are JSON objects
     * @param once    creates the time limit without progress, if the run must end with a complete copy of everything
     *                that existed at the start; null = the run has no end
     */
    BackupRun(final NodeSettings settings, final BackupContext context, final List<URI> nodes, final PrintWriter out, final boolean json,
        final Supplier<Deadline> once) {
        this.settings = settings;
        this.context = context;
        this.nodes = nodes;
        this.output = new BackupOutput(out, json);
        this.once = once;
    }

    /**
     * Copies until a signal or a fault; with {@code once}, until the copy is complete.
     *
     * @return false = the backup could not continue
     * @throws InterruptedException if the thread is interrupted; everything is closed then too
     */
    boolean run() throws IOException, InterruptedException {
        final ShutdownSignal shutdown = new ShutdownSignal();
        boolean clean = false;
        try (ClusterCopy copy = new ClusterCopy(settings, context, nodes)) {
            shutdown.install();
            clean = watch(copy, shutdown);
        } finally {
            shutdown.finish(clean ? 0 : 1);
        }
        return clean;
    }

    private boolean watch(final ClusterCopy copy, final ShutdownSignal shutdown) throws IOException, InterruptedException {
        final ClusterNodes members = new ClusterNodes(nodes);
        boolean enough = false;
        while (!enough && !copy.isEnded() && !shutdown.await(once != null || copy.isFetching() ? LOOK_SOON_MS : LOOK_MS)) {
            final BackupStatus status = copy.look();
            output.tell(status);
            copy.fetch();
            output.tell(copy);
            if (System.nanoTime() - reportDueNs >= 0 && copy.isComplete()) {
                copy.noteBooks();
                members.reportBackup();
                reportDueNs = System.nanoTime() + REPORT_NS;
                copy.aimAnew();
                enough = once != null;
            }
            if (once != null && !enough) {
                requireProgress(copy, status);
            }
        }
        return !copy.isEnded() && (enough || once == null);
    }

    private void requireProgress(final ClusterCopy copy, final BackupStatus status) throws InterruptedException {
        if (deadline == null || copy.copied() != copied) {
            deadline = once.get();
            copied = copy.copied();
        }
        deadline.await(copy::missing,
            "The copy stays. Check that the members run and that --from and --nodes are correct, then start the backup again.",
            () -> deadline.isOver() ? null : status);
        deadline.tell(copy::missing);
    }
}
