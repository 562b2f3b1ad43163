package io.suanpan.node.serve;

import io.suanpan.access.ActJournal;
import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.http.HttpContext;
import io.suanpan.http.HttpDoor;
import io.suanpan.http.Meter;
import io.suanpan.http.StartingDoor;
import io.suanpan.journal.recovery.RecoveryReport;
import io.suanpan.node.compose.CheckpointSender;
import io.suanpan.node.compose.EngineOpening;
import io.suanpan.node.compose.NodeEngine;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.rules.RulesResource;
import io.suanpan.node.rules.RulesWatch;
import io.suanpan.node.sizes.SizesResource;
import io.suanpan.node.sizes.TableWatch;
import io.suanpan.node.snapshots.SnapshotMeters;
import io.suanpan.node.snapshots.SnapshotResource;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.tcp.TcpDoor;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Standalone node with its HTTP server, from start to shutdown, on the calling thread. For one run. */
public final class Server {
    private static final Logger LOG = LoggerFactory.getLogger(Server.class);
    private static final long LOOK_MS = 200;

    private final NodeSettings settings;
    private final Path data;
    private final HttpContext http;
    private final TcpPort tcp;
    private final ListeningAddress address;
    private final PrintWriter out;
    private final ShutdownSignal shutdown;
    private boolean fromGenesis;
    private List<Path> archives = List.of();
    private volatile double readPart;

    /**
     * Creates a server.
     *
     * @param settings all other settings
     * @param data     directory of the journal
     * @param http     settings of the HTTP server
     * @param out      receives the messages of the start
     * @param shutdown request to end the server
     */
    public Server(
        final NodeSettings settings, final Path data, final HttpContext http, final PrintWriter out,
        final ShutdownSignal shutdown) {
        this.settings = settings;
        this.data = data.toAbsolutePath().normalize();
        this.http = http;
        this.tcp = new TcpPort(settings.tcp(http.port()));
        this.address = new ListeningAddress(http);
        this.out = out;
        this.shutdown = shutdown;
    }

    /**
     * Sets the beginning of the recovery and the archives that it may read.
     *
     * @param genesis true = start with the first command and ignore snapshots
     * @param archived archives of the journal
     */
    public Server recovering(final boolean genesis, final List<Path> archived) {
        fromGenesis = genesis;
        archives = List.copyOf(archived);
        return this;
    }

    /**
     * Recovers, opens the HTTP server, serves until a signal or a fault, and closes.
     *
     * @param progress shows the progress of the recovery
     * @return true after a clean shutdown, false after a fault
     * @throws IOException          if the HTTP server cannot be opened; if possible, thrown before the recovery
     * @throws InterruptedException if the thread is interrupted; everything is closed then too
     */
    public boolean run(final ProgressReport progress) throws IOException, InterruptedException {
        final StartReport report = new StartReport(out);
        report.header(http.version(), data, settings.durability());
        final long startNs = System.nanoTime();
        boolean clean = false;
        try {
            try (NodeEngine engine = open(progress)) {
                final TableRows sizes = engine.engine().status().ledger().sizes();
                report.rules(engine.engine().status().ledger().rules());
                report.ledger(engine, sizes);
                report.books(sizes);
                report.sizes(settings.sizes(engine.ledger().parameters()), sizes);
                report.history(engine.history(), settings.history());
                tellRecovery(engine, report, startNs);
                serve(engine, System.nanoTime() - startNs);
            }
            clean = shutdown.fault() == null;
            LOG.info("closed");
        } finally {
            shutdown.finish(clean ? 0 : 1);
        }
        return clean;
    }

    private NodeEngine open(final ProgressReport progress) throws IOException {
        final EngineOpening opening = new EngineOpening(settings).progress((documents, sequence, bytes, totalBytes) -> {
            readPart = (double) bytes / Math.max(1, totalBytes);
            progress.onProgress(documents, sequence, bytes, totalBytes);
        }).faultHandler(this::onFault);
        if (settings.durability() != Durability.MEMORY) {
            opening.keptIn(data, settings.durability()).archives(archives).fromGenesis(fromGenesis).takingSnapshots();
        }
        final StartingDoor door = address.hold(() -> readPart);
        try (progress; door) {
            tcp.requireFree();
            return opening.open();
        }
    }

    private void serve(final NodeEngine engine, final long recoveryNs) throws IOException, InterruptedException {
        http.lists(engine.engine()::lists);
        if (engine.snapshotter() != null) {
            http.resource(SnapshotResource.PATH, new SnapshotResource(engine.snapshotter(), new SnapshotCatalog(data)));
        }
        http.history(engine::history);
        final SuanpanStatus status = engine.engine().status();
        http.resource(SizesResource.PATH,
            new SizesResource(status, engine.ledger(), request -> engine.engine().grow(request.sizes())));
        http.resource(RulesResource.PATH, new RulesResource(status, List::of, request -> engine.engine().upgrade()));
        final DiskWatch disk = engine.recovery() == null ? null : DiskWatch.begin(data, settings.disk(), http);
        final BooleanSupplier isReadOnly = () -> disk != null && disk.isBelowReserve();
        try (ReadOnlyGate gate = new ReadOnlyGate(engine, isReadOnly)) {
            addMeters(engine).results(status, gate.localReads()).recovery(() -> recoveryNs).readOnly(isReadOnly);
            listen(engine, gate, disk);
        }
    }

    /** Serves until a signal or a fault. The watch of the disk is null if the node has no journal. */
    private void listen(final NodeEngine engine, final Submitter gate, final DiskWatch disk) throws IOException, InterruptedException {
        final SuanpanStatus status = engine.engine().status();
        final StopNotice notice = new StopNotice(http, shutdown::fault, () -> false);
        try (CheckpointSender checkpoints = new CheckpointSender(engine.engine(), settings.checkpointCommands());
            TcpDoor binary = tcp.open(gate, engine.durability().text(), () -> true, http);
            HttpDoor door = new HttpDoor(http.meter(Meter.gauge("suanpan_checkpoint_sequence",
                "Sequence of the last digest checkpoint since the start; 0 = none.", checkpoints::lastSequence)),
                gate, status, engine.durability());
            notice) {
            address.open(door);
            shutdown.install();
            tcp.report(binary, out);
            out.println("ready at " + address.url(door.port()));
            final ClockWatch clock = new ClockWatch(status, LOG::warn);
            final TableWatch tables = new TableWatch(engine.ledger().remembersAll(), LOG::warn);
            final ServiceWatch service = new ServiceWatch(LOG::warn, LOG::info);
            final ActJournal acts = new ActJournal(engine.engine()::submit);
            final RulesWatch rules = new RulesWatch();
            do {
                Protection.look(http);
                acts.addChangesOf(http.keys());
                if (disk != null) {
                    disk.look();
                }
                service.look(disk != null && disk.isBelowReserve() ? data.toString() : null, status, door, binary);
                clock.look();
                tables.look(status.ledger());
                rules.look(status.ledger().rules());
            } while (!shutdown.await(LOOK_MS));
            LOG.info("Shutting down at sequence {}", status.sequence());
        }
    }

    private NodeMeters addMeters(final NodeEngine engine) throws IOException {
        final NodeMeters meters = new NodeMeters(http.meter(StartingDoor.meter(() -> 1))).role(() -> "standalone")
            .ring(settings.engine().ringCommands()).history(engine::history);
        if (engine.commits() != null) {
            meters.commits(engine.commits(), settings.journal().ringBytes());
        }
        if (engine.snapshotter() != null) {
            meters.tasks(data, SnapshotMeters.newestMs(engine.snapshotter(), new SnapshotCatalog(data)));
            SnapshotMeters.of(engine.snapshotter()).forEach(http::meter);
            SnapshotMeters.of(engine.trim()).forEach(http::meter);
        }
        return meters;
    }

    private void onFault(final Throwable fault) {
        LOG.error("THE NODE STOPS: {}. Open commands are answered with an unknown outcome; no acknowledged command is lost."
            + " Remove the cause, then start the node again.", fault.getMessage(), fault);
        shutdown.onFault(fault);
    }

    private void tellRecovery(final NodeEngine engine, final StartReport report, final long startNs) {
        final RecoveryReport recovery = engine.recovery();
        if (recovery == null) {
            return;
        }
        report.recovery(engine, System.currentTimeMillis(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
        if (recovery.publishedCut() && recovery.restoredEntries() == 0) {
            LOG.error(
                "The journal's end was damaged. The node removed an entry that may have been acknowledged: {}; {} bytes, copied to {}",
                recovery.cutReason(), recovery.cutBytes(), recovery.keptAside());
        } else if (recovery.publishedCut()) {
            LOG.warn("The journal's end was damaged. The node restored it from the commit ring: {}; {} bytes, the damaged ones are in {}",
                recovery.cutReason(), recovery.cutBytes(), recovery.keptAside());
        } else if (recovery.cutBytes() > 0) {
            LOG.warn("The node removed an entry that was never acknowledged from the journal's end: {}; {} bytes",
                recovery.cutReason(), recovery.cutBytes());
        }
    }
}
