package io.suanpan.node.serve;

import io.suanpan.http.HttpContext;
import io.suanpan.node.compose.StandbyNode;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.warm.WarmUp;
import io.suanpan.replication.service.FaultHandler;
import io.suanpan.standalone.watch.StandstillWatch;
import io.suanpan.standalone.watch.WatchedNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Server of a node in any role, from start to shutdown, on the calling thread. It opens the node and its ports, looks after them until
 * a signal or a fault, and closes the ports first, which answer accepted requests. A member that steps down comes back at the same
 * address.
 */
public final class Server {
    private static final Logger LOG = LoggerFactory.getLogger(Server.class);
    private static final long LOOK_MS = 100;

    private final NodeSettings settings;
    private final Path data;
    private final PrintWriter out;
    private final ShutdownSignal shutdown;
    private final AtomicLong looks = new AtomicLong();
    private TcpPort tcp;
    /** HTTP port of the first run; 0 before it. */
    private int port;
    private volatile long recoveryNs;

    /**
     * Creates a server, for one call of {@link #run}.
     *
     * @param data     directory of the node
     * @param out      receives the messages of the start
     * @param shutdown request to end the server
     */
    public Server(final NodeSettings settings, final Path data, final PrintWriter out, final ShutdownSignal shutdown) {
        this.settings = settings;
        this.data = data.toAbsolutePath().normalize();
        this.out = out;
        this.shutdown = shutdown;
    }

    /**
     * Serves until a signal or a fault. Each run gets new objects: they lead to its ledger, and there is no memory for two ledgers.
     *
     * @param http    creates the settings of the HTTP server
     * @param tcpPort the TCP port
     * @param role    creates the role
     * @return true after a clean shutdown, false after a fault
     * @throws IOException          if a port cannot be opened; if possible, thrown before the recovery
     * @throws InterruptedException if the thread is interrupted; everything is closed then too
     */
    public boolean run(final Supplier<HttpContext> http, final TcpPort tcpPort, final Supplier<NodeRole> role)
        throws IOException, InterruptedException {
        tcp = tcpPort;
        HeapKeeper.start();
        boolean clean = false;
        try {
            long awayMs = runOnce(http.get(), role.get());
            while (awayMs >= 0 && !shutdown.await(awayMs)) {
                awayMs = runOnce(http.get().port(port), role.get());
            }
            clean = shutdown.fault() == null;
            LOG.info("closed");
        } finally {
            shutdown.finish(clean ? 0 : 1);
        }
        return clean;
    }

    private long runOnce(final HttpContext http, final NodeRole role) throws IOException, InterruptedException {
        final long startNs = System.nanoTime();
        final StartReport report = new StartReport(port == 0 ? out : new PrintWriter(Writer.nullWriter()));
        final WatchedNode[] node = new WatchedNode[1];
        recoveryNs = 0;
        new ListeningAddress(http).requireFree();
        tcp.requireFree();
        report.header(http.version());
        final StandstillWatch standstill = new StandstillWatch(StandstillWatch.limitMs(settings.standstillTimeoutMs()), Server::halt);
        try {
            final NodeRole.Run run = new NodeRole.Run(settings, data, http, report, fault -> onFault(role, fault));
            if (!role.awaitTurn(run, shutdown)) {
                return -1;
            }
            role.open(run, opened -> node[0] = opened);
            node[0].cutDays(settings.dayCut());
            new NodeMeters(http).common(node[0], () -> recoveryNs, role.snapshotMs());
            standstill.add("the server's thread does not run", () -> true, looks::get);
            role.watch(node[0], standstill);
            standstill.start(node[0], () -> true);
            serve(node[0], role, http, report, startNs);
            if (shutdown.fault() == null && role.awayMs() < 0) {
                standstill.close(); // whoever has asked for the stop decides how long the last snapshot may take
            }
        } finally {
            try (standstill) {
                role.close();
                if (node[0] != null) {
                    node[0].close();
                }
            }
        }
        return role.awayMs();
    }

    private void serve(final WatchedNode node, final NodeRole role, final HttpContext http, final StartReport report, final long startNs)
        throws IOException, InterruptedException {
        try (WarmUp warmUp = new WarmUp(settings, node, http, warmUpMs(node, http, report), startNs, report::warmUp);
            OpenPorts ports = new OpenPorts(node, http, tcp, settings.archiveTo())) {
            ports.open(shutdown::fault, role::awayMs);
            shutdown.install();
            port = ports.port();
            tcp.report(report);
            tell(role.listening(ports.url()));
            do {
                warmUp.look(ports::hasClients);
                if (recoveryNs == 0 && node.obstacle() == null) {
                    recoveryNs = System.nanoTime() - startNs;
                    tell("ready at " + ports.url());
                    role.onReady();
                }
                ports.look();
                role.look();
                role.tell(ports.events());
                looks.incrementAndGet();
            } while (!shutdown.await(LOOK_MS) && role.awayMs() < 0);
            final long awayMs = role.awayMs();
            LOG.info("{} at sequence {}", awayMs < 0 ? "Shutting down" : awayMs == 0 ? "Restarting" : "Stepping down",
                node.status().sequence());
        }
    }

    /** A standby takes no commands, and a member that comes back is warm. Scripts and tests start nodes that only their machine reaches. */
    private long warmUpMs(final WatchedNode node, final HttpContext http, final StartReport report) {
        if (node instanceof StandbyNode || port != 0) {
            return 0;
        }
        final boolean isReached = Protection.isReached(http.host()) || tcp.isReached();
        final long limitMs = settings.warmUpMs((isReached || settings.wantsLowestLatency()) && WarmUp.hasOptimisingCompiler());
        report.warmUp(limitMs == 0 ? "none, so the first seconds under load are slow; see node.warm-up"
            : "for at most " + TimeUnit.MILLISECONDS.toSeconds(limitMs) + " s, or until the first command");
        return limitMs;
    }

    private void tell(final String message) {
        if (message != null) {
            out.println(message);
            out.flush();
        }
    }

    private void onFault(final NodeRole role, final Throwable fault) {
        LOG.error(role.stops(), fault.getMessage(), fault);
        shutdown.onFault(fault);
    }

    /** A clean stop would wait for the thread that hangs. */
    private static void halt(final String fault) {
        try {
            StandstillWatch.log("ends so that it can be started again", fault);
        } finally {
            Runtime.getRuntime().halt(FaultHandler.RESTART_EXIT_CODE);
        }
    }
}
