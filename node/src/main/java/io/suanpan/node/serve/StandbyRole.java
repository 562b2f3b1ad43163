package io.suanpan.node.serve;

import io.suanpan.http.Meter;
import io.suanpan.http.RefusedActException;
import io.suanpan.http.StartingDoor;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.file.CycleFiles;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.queue.ChronicleFiles;
import io.suanpan.node.backup.BooksFetch;
import io.suanpan.node.backup.CopyReach;
import io.suanpan.node.backup.FetchDirectory;
import io.suanpan.node.backup.SourceBooks;
import io.suanpan.node.cluster.BooksOffer;
import io.suanpan.node.cluster.SiteCalls;
import io.suanpan.node.compose.StandbyNode;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.sizes.SizesResource;
import io.suanpan.node.snapshots.SnapshotMeters;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.backup.BackupStatus;
import io.suanpan.replication.member.LogDirectory;
import io.suanpan.standalone.watch.StandstillWatch;
import io.suanpan.standalone.watch.WatchedNode;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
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
    private final List<URI> nodes;
    private final CopyReach reach;
    private final FetchDirectory fetched;

    private NodeSettings settings;
    private long startNs;
    private Consumer<Throwable> onFault;
    private StandbyNode node;
    private SiteCalls calls;
    private volatile BooksFetch fetch;
    private volatile long awayMs = -1;
    private boolean live;
    private boolean told;

    /** Creates the role, with the settings of its copy and the HTTP addresses of the members. */
    public StandbyRole(final BackupContext backup, final List<URI> nodes) {
        this.backup = backup;
        this.nodes = nodes;
        reach = new CopyReach(nodes);
        fetched = new FetchDirectory(backup.directory());
    }

    @Override
    @SuppressWarnings("try") // the lock and the port are only held
    boolean awaitTurn(final Run run, final ShutdownSignal shutdown) throws IOException, InterruptedException {
        fetched.install();
        final SourceBooks books = new SourceBooks(nodes, run.data());
        if (LineageNote.ofData(run.data()).identity() != 0) {
            books.require();
        }
        backup.sourceCheck(books::require);
        calls = SiteCalls.ofStandby(nodes, backup.address().ingress(), run.data(), System::nanoTime);
        final List<BooksOffer> offers = hasBooks() ? List.of() : reach.ask();
        settings = offers.isEmpty() ? run.settings() : run.settings().withSizes(offers.getFirst().parameters());
        if (!fetched.exists() && !CopyReach.isPurged(offers)) {
            return true;
        }
        fetched.requirePossible();
        ChronicleFiles.loadBeforeShutdown();
        shutdown.install();
        try (LogDirectory lock = new LogDirectory(run.data());
            StartingDoor door = new ListeningAddress(run.http()).hold(() -> fetch == null ? 0 : fetch.progress(),
                () -> fetch == null ? "it starts" : fetch.activity(), json -> {})) {
            for (boolean isDone = false; !isDone;) {
                try (BooksFetch next = new BooksFetch(run.settings(), backup, nodes, fetched, books::requireSame)) {
                    fetch = next;
                    isDone = next.run(shutdown::await);
                }
                if (shutdown.await(0)) {
                    return false;
                }
            }
        }
        fetched.install();
        return true;
    }

    private boolean hasBooks() {
        return !CycleFiles.list(backup.directory().resolve(JournalContext.QUEUE_DIRECTORY)).isEmpty();
    }

    @Override
    void open(final Run run, final Consumer<WatchedNode> opened) {
        onFault = run.onFault();
        ChronicleFiles.loadBeforeShutdown();
        node = StandbyNode.open(settings, backup);
        node.unknown(true);
        opened.accept(node);
        startNs = System.nanoTime();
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
        node.unknown(!calls.isKnown());
        final BackupStatus status = node.backup();
        if (reach.isLost(status, node.standby().hasBegun() || hasBooks())) {
            leaveToFetch();
        }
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

    private void leaveToFetch() {
        try {
            fetched.requirePossible();
            fetched.create();
            awayMs = 0;
        } catch (final IOException e) {
            onFault.accept(e);
        }
    }

    @Override
    long awayMs() {
        return awayMs;
    }

    @Override
    void close() {
        CloseHelper.close(calls);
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
