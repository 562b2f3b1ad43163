package io.suanpan.standalone;

import io.suanpan.access.DirectPort;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.JvmFlags;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.stages.Ring;
import io.suanpan.history.HistoryException;
import io.suanpan.history.RocksLibrary;
import io.suanpan.journal.file.MemberMark;
import io.suanpan.settings.SettingsException;
import io.suanpan.snapshot.SnapshotOutcome;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import io.suanpan.standalone.compose.NodePorts;
import io.suanpan.standalone.compose.OpeningException;
import io.suanpan.standalone.compose.StandaloneNode;
import io.suanpan.standalone.config.StandaloneSettings;
import io.suanpan.standalone.watch.StandstillWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whole standalone node in this process. It is the node of {@code suanpan serve}: journal, history, snapshots,
 * checkpoints with their balance checks, archives, scheduled day-cuts, and the read-only gate for a full disk. Each can open the
 * other's directory.
 *
 * <pre>{@code
 * try (EmbeddedNode node = EmbeddedNode.open(Path.of("data"))) {
 *     Result paid = node.engine().execute(Command.of(Operation.TRANSFER).merchantReference("ORDER-1")
 *         .debitAccountId(1).creditAccountId(2).amount(9_940).ledger(156).code(1).build());
 * }
 * }</pre>
 *
 * <p>With the artifact {@code suanpan-ports} and the setting {@code http.port}, it also opens the ports of a server, with console,
 * metrics, keys and TLS. Calls in this process need no key.
 *
 * <p>A fault stops the engine and its ports, and is logged; it does not end the process. A node that stands still for
 * {@code node.standstill-timeout}, for example in a write to its journal, stops in the same way. Thread-safe.
 */
public final class EmbeddedNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedNode.class);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final StandaloneNode node;
    /** Null = the node has none. */
    private final NodePorts ports;
    private final Thread watch = new Thread(this::watch, "suanpan-watch");
    private final AtomicLong looks = new AtomicLong();
    /** Opens when {@link #close} need not wait for the watch any more. */
    private final CountDownLatch watching = new CountDownLatch(1);

    private volatile boolean closing;

    private EmbeddedNode(final StandaloneNode node, final NodePorts ports) {
        this.node = node;
        this.ports = ports;
        watch.setDaemon(true);
    }

    /**
     * Opens a node with the default settings, and restores all that its directory has.
     *
     * @param data directory of the node; created if it does not exist
     * @throws IllegalStateException if the node cannot start, for example because the directory is in use; names the cure
     */
    public static EmbeddedNode open(final Path data) {
        return open(data, StandaloneSettings::defaults);
    }

    /**
     * Opens a node with a settings file of {@code suanpan serve}. Without {@code suanpan-ports}, settings of ports have no effect, and
     * the log says so.
     *
     * @throws IllegalArgumentException if a setting is invalid; names it
     * @throws IllegalStateException    as {@link #open(Path)}; also if a port is not free, or not safe
     */
    public static EmbeddedNode open(final Path data, final Path settingsFile) {
        return open(data, () -> StandaloneSettings.read(settingsFile));
    }

    /** As {@link #open(Path, Path)}, with the text of the settings, such as {@code ledger.accounts = 10000}. */
    public static EmbeddedNode open(final Path data, final String settings) {
        return open(data, () -> StandaloneSettings.parse(settings));
    }

    private static EmbeddedNode open(final Path data, final Supplier<StandaloneSettings> reading) {
        return open(data, reading, StandstillWatch::limitMs);
    }

    /** Opens a node; {@code limitMs} gives the limit of a standstill for the timeout of the settings. */
    static EmbeddedNode open(final Path data, final Supplier<StandaloneSettings> reading, final LongFunction<LongSupplier> limitMs) {
        JvmFlags.require();
        try {
            final StandaloneSettings settings = reading.get();
            final EmbeddedNode opened = start(data.toAbsolutePath(), settings);
            opened.startWatches(limitMs.apply(settings.standstillTimeoutMs()));
            return opened;
        } catch (final SettingsException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (final OpeningException | HistoryException | IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        } catch (final OutOfMemoryError e) {
            if (!String.valueOf(e.getMessage()).contains("direct buffer memory")) {
                throw e;
            }
            throw new IllegalStateException("the node has too little direct memory: " + e.getMessage() + ". Raise or remove "
                + "-XX:MaxDirectMemorySize, whose default is the size of the heap, and restart the process", e);
        }
    }

    private static EmbeddedNode start(final Path data, final StandaloneSettings settings) throws IOException {
        if (settings.namesMembers() || settings.durability() == Durability.MEMORY) {
            throw new IllegalArgumentException("an embedded node is standalone and has a journal; remove "
                + (settings.durability() == Durability.MEMORY ? "node.durability" : "cluster.members") + " from its settings");
        }
        if (FileLookup.isRegularFile(data.resolve(MemberMark.TERMS))) {
            throw new IllegalStateException(data + " belongs to a cluster. Use SuanpanClient.connect, or name another directory");
        }
        if (!settings.refusesHistory() || FileLookup.isDirectory(data.resolve("history"))) {
            RocksLibrary.load(); // before any file changes: the application chooses the version
        }
        final NodePorts ports = NodePorts.find(settings);
        final EngineOpening opening = new EngineOpening(settings).keptIn(data, settings.durability()).takingSnapshots().usingAllCores()
            .faultHandler(fault -> LOG.error("The node in {} has stopped, and takes no more commands", data, fault));
        final NodeEngine engine = ports == null ? opening.open() : ports.recover(settings, data, opening);
        try {
            final StandaloneNode node = new StandaloneNode(engine, settings, data);
            node.cutDays(settings.dayCut());
            if (ports != null) {
                ports.open(node);
            }
            return new EmbeddedNode(node, ports);
        } catch (final IOException | RuntimeException | Error e) {
            CloseHelper.closeAll(e::addSuppressed, ports, engine);
            throw e;
        }
    }

    /**
     * Returns a new client of this node, which needs no socket and no key. It is the client of a remote node or a cluster, so a program
     * can move there by changing this one call. Create one, and share it between all threads. Closing it does not close the node.
     */
    public SuanpanClient client() {
        return SuanpanClient.inProcess(new DirectPort(node)::send);
    }

    /** Engine that takes the commands. Close this node, not the engine. */
    public Suanpan engine() {
        return node.engine().engine();
    }

    /**
     * Takes a snapshot now. The node also takes them automatically.
     *
     * @return completes with the result, on no thread of the node; never exceptionally
     */
    public CompletableFuture<SnapshotOutcome> snapshot() {
        return node.engine().snapshotter().request().thenApplyAsync(outcome -> outcome); // a callback may wait for the node
    }

    /**
     * Finds payments by their order number. Reads the disk.
     *
     * @return their ids, oldest first
     * @throws IllegalStateException if the node is closed, has no history, or its history has lost references
     */
    public synchronized List<Id128> search(final String reference) {
        final List<Id128> found = engine().status().isRunning() && node.history() != null ? node.search(reference) : null;
        if (found == null) {
            throw new IllegalStateException("a search needs an open node with a whole history; see the node's log");
        }
        return found;
    }

    /**
     * Closes the ports, answers the accepted commands, takes a last snapshot if the settings say so, and closes the files.
     *
     * @throws IllegalStateException if the node stands still, and its thread has not come back. The directory stays locked until a later
     *                               call succeeds, or the process ends
     */
    @Override
    public synchronized void close() {
        closing = true;
        LockSupport.unpark(watch);
        ThreadEnd.await(watching, () -> CloseHelper.closeAll(ports, node));
    }

    /** The standstill watch goes on during a close until the ring has ended, so the last snapshot may take any time. */
    private void startWatches(final LongSupplier limitMs) {
        final Ring ring = node.engine().ring();
        final StandstillWatch standstill = new StandstillWatch(limitMs, this::onStandstill);
        standstill.add("commands wait, and none is answered", () -> ring.inFlight() > 0, ring::answered);
        standstill.add("the watch of disk and day-cuts does not run", watch::isAlive, looks::get);
        watch.start();
        standstill.start(node, () -> ring.isWorking() || watch.isAlive());
    }

    private void onStandstill(final String fault) {
        try {
            StandstillWatch.log("takes no more commands", fault);
        } finally {
            watching.countDown();
            node.engine().ring().abandon(new IllegalStateException("the node has stalled: " + fault + "; see the threads in its log"));
        }
    }

    private void watch() {
        try {
            while (!closing && engine().status().isRunning()) {
                look();
                LockSupport.parkNanos(LOOK_NS);
            }
            if (!closing) {
                CloseHelper.close(ports);
            }
        } finally {
            watching.countDown();
        }
    }

    private void look() {
        try {
            if (ports == null) {
                node.look(0);
            } else {
                ports.look();
            }
        } catch (final RuntimeException e) { // the next look must still watch the disk
            LOG.error("Cannot watch the node in {}", node.data(), e);
        }
        looks.incrementAndGet();
    }
}
