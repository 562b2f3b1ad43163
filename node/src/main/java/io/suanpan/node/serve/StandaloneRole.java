package io.suanpan.node.serve;

import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.log.Durability;
import io.suanpan.http.HttpContext;
import io.suanpan.http.Meter;
import io.suanpan.http.StartingDoor;
import io.suanpan.journal.JournalProgress;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.roster.RosterFile;
import io.suanpan.node.sizes.SizesResource;
import io.suanpan.node.snapshots.SnapshotMeters;
import io.suanpan.node.snapshots.SnapshotResource;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import io.suanpan.standalone.compose.StandaloneNode;
import io.suanpan.standalone.watch.StandstillWatch;
import io.suanpan.standalone.watch.WatchedNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Role of a node without a cluster. While it recovers, its HTTP port tells the progress. */
public final class StandaloneRole extends NodeRole {
    private final boolean fromGenesis;
    private final List<Path> archives;
    private final ProgressReport progress;
    private LongSupplier snapshotMs;

    /**
     * Creates the role.
     *
     * @param fromGenesis true = the recovery starts with the first command, and ignores snapshots
     * @param archives    archives of the journal that the recovery may read
     * @param progress    shows the progress of the recovery
     */
    public StandaloneRole(final boolean fromGenesis, final List<Path> archives, final ProgressReport progress) {
        this.fromGenesis = fromGenesis;
        this.archives = List.copyOf(archives);
        this.progress = progress;
    }

    @Override
    void open(final Run run, final Consumer<WatchedNode> opened) throws IOException {
        final NodeSettings settings = run.settings();
        final StartReport report = run.report();
        report.durability(run.data(), settings.durability());
        report.threads(settings.threads());
        final long startNs = System.nanoTime();
        final NodeEngine engine = recover(run);
        final StandaloneNode node = new StandaloneNode(engine, settings, run.data());
        opened.accept(node);
        final TableRows sizes = node.status().ledger().sizes();
        report.rules(node.status().ledger().rules());
        report.ledger(engine, sizes);
        report.books(sizes);
        report.sizes(settings.sizes(engine.ledger().parameters()), sizes);
        report.history(engine.history(), settings.history());
        if (engine.recovery() != null) {
            report.recovery(engine, System.currentTimeMillis(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
        }
        snapshotMs = offer(node, settings, run.http());
    }

    private NodeEngine recover(final Run run) throws IOException {
        final EngineOpening opening = new EngineOpening(run.settings()).faultHandler(run.onFault()).usingAllCores();
        if (run.settings().durability() != Durability.MEMORY) {
            new RosterFile(run.data()).refuseStandalone("Set cluster.members");
            opening.keptIn(run.data(), run.settings().durability()).archives(archives).fromGenesis(fromGenesis).takingSnapshots();
        }
        try (progress) {
            return recover(opening, run.http(), progress);
        }
    }

    /** Opens an engine, while the HTTP port tells the progress. */
    static NodeEngine recover(final EngineOpening opening, final HttpContext http, final JournalProgress progress) throws IOException {
        final AtomicReference<Double> readPart = new AtomicReference<>(0.0);
        final StartingDoor door = new ListeningAddress(http).hold(readPart::get);
        try (door) {
            return opening.progress((documents, sequence, bytes, totalBytes) -> {
                readPart.set((double) bytes / Math.max(1, totalBytes));
                progress.onProgress(documents, sequence, bytes, totalBytes);
            }).open();
        }
    }

    /**
     * Adds the resources and metrics that only a standalone node has.
     *
     * @return as {@link #snapshotMs}
     */
    static LongSupplier offer(final StandaloneNode node, final NodeSettings settings, final HttpContext http) {
        final NodeEngine engine = node.engine();
        http.resource(SizesResource.PATH, new SizesResource(node.status(), node.ledger(), request -> engine.engine().grow(request.sizes())))
            .resource(RulesResource.PATH, new RulesResource(node.status(), List::of))
            .meter(StartingDoor.meter(() -> 1))
            .meter(Meter.gauge("suanpan_checkpoint_sequence", "Sequence of the last digest checkpoint since the start; 0 = none.",
                node::lastCheckpoint));
        final NodeMeters meters = new NodeMeters(http).ring(settings.engine().ringCommands());
        if (engine.commits() != null) {
            meters.commits(engine.commits(), settings.journal().ringBytes());
        }
        if (engine.snapshotter() == null) {
            return null;
        }
        final SnapshotCatalog catalog = new SnapshotCatalog(node.data());
        http.resource(SnapshotResource.PATH, new SnapshotResource(engine.snapshotter(), catalog));
        SnapshotMeters.of(engine.snapshotter()).forEach(http::meter);
        SnapshotMeters.of(engine.trim()).forEach(http::meter);
        return SnapshotMeters.newestMs(engine.snapshotter(), catalog);
    }

    @Override
    LongSupplier snapshotMs() {
        return snapshotMs;
    }

    @Override
    void watch(final WatchedNode opened, final StandstillWatch watch) {
        watch.add("commands wait, and none is applied", () -> opened.status().inFlight() > 0, opened.status()::sequence);
    }

    @Override
    String stops() {
        return "THE NODE STOPS: {}. Open commands are answered with an unknown outcome; no acknowledged command is lost."
            + " Remove the cause, then start the node again.";
    }
}
