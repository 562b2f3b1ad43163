package io.suanpan.node.serve;

import io.suanpan.http.Meter;
import io.suanpan.http.RefusedActException;
import io.suanpan.journal.queue.ChronicleFiles;
import io.suanpan.node.compose.StandbyNode;
import io.suanpan.node.sizes.SizesResource;
import io.suanpan.node.snapshots.SnapshotMeters;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.backup.BackupStatus;
import io.suanpan.standalone.watch.StandstillWatch;
import io.suanpan.standalone.watch.WatchedNode;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Role of a standby. It is ready while it has its books and receives the cluster's log. A fault while it applies the log ends the process
 * at once.
 */
public final class StandbyRole extends NodeRole {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyRole.class);
    private static final long FIRST_LOG_NS = TimeUnit.SECONDS.toNanos(15);

    private final BackupContext backup;
    private final LongPredicate historyCopy;
    private final long startNs = System.nanoTime();
    private Consumer<Throwable> onFault;
    private StandbyNode node;
    private boolean live;
    private boolean told;

    /** Creates the role, see {@link StandbyNode#open}. */
    public StandbyRole(final BackupContext backup, final LongPredicate historyCopy) {
        this.backup = backup;
        this.historyCopy = historyCopy;
    }

    @Override
    void open(final Run run, final Consumer<WatchedNode> opened) {
        onFault = run.onFault();
        ChronicleFiles.loadBeforeShutdown();
        node = StandbyNode.open(run.settings(), backup, historyCopy);
        opened.accept(node);
        run.report().data(run.data());
        run.report().threads(run.settings().standbyThreads());
        run.report().ids(node.ledger(), node.ledger().sizes().rows());
        final StandbyView view = new StandbyView(node);
        run.http().health(view::write).resource(StandbyView.PATH, view)
            .resource(RulesResource.PATH, new RulesResource(node.status(), List::of))
            .resource(SizesResource.PATH, new SizesResource(node.status(), node.ledger(), request -> {
                throw new RefusedActException("a standby takes its sizes from its cluster. Ask a member");
            }))
            .meter(Meter.flag("suanpan_standby_live", "1 while the standby receives the cluster's log.", () -> node.backup().live()))
            .meter(Meter.gauge("suanpan_standby_lag_bytes", "Bytes of the log that the standby has not applied yet; -1 = unknown.",
                view::lagBytes))
            .meter(Meter.gauge("suanpan_journal_sequence", "Last sequence in the standby's journal.", node.standby()::journaled));
        SnapshotMeters.of(node.trim()).forEach(run.http()::meter);
    }

    @Override
    String listening(final String url) {
        return "standby at " + url;
    }

    @Override
    void look() {
        if (!node.status().isRunning()) {
            onFault.accept(new IllegalStateException("the standby cannot follow the cluster"));
        }
        final BackupStatus status = node.backup();
        if (status.live() != live || (!live && !told && System.nanoTime() - startNs > FIRST_LOG_NS)) {
            live = status.live();
            told = true;
            if (live) {
                LOG.info("Receiving the log from member {}", status.source());
            } else {
                LOG.warn("The standby receives nothing from the cluster, and keeps trying: {}",
                    status.lastFailure() == null ? "no member answers, or the network loses large packets" : status.lastFailure());
            }
        }
    }

    @Override
    void watch(final WatchedNode opened, final StandstillWatch watch) {
        watch.add("it does not apply the log that it has copied", () -> node.backup().position() > node.standby().readPosition(),
            node.standby()::readPosition);
    }

    @Override
    String stops() {
        return "THE STANDBY STOPS: {}. The cluster continues. Remove the cause, then start the standby again.";
    }
}
