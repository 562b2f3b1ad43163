package io.suanpan.node.serve;

import io.suanpan.http.HttpContext;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.member.Timeouts;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cluster member with its HTTP server, from start to shutdown, on the calling thread. For one run. The HTTP server
 * opens at once; it is ready when there is a leader. To step down, a leader leaves the cluster and comes back at the
 * same address.
 */
public final class MemberServer {
    private static final Logger LOG = LoggerFactory.getLogger(MemberServer.class);

    private final NodeSettings settings;
    private final Path data;
    private final Supplier<HttpContext> http;
    private final PrintWriter out;
    private final ShutdownSignal shutdown;

    /**
     * Creates a server.
     *
     * @param settings all other settings; they include the members
     * @param data     directory for this member only
     * @param http     creates new settings of the HTTP server for each opening
     * @param out      receives the messages of the start
     * @param shutdown request to end the server
     */
    public MemberServer(
        final NodeSettings settings, final Path data, final Supplier<HttpContext> http, final PrintWriter out,
        final ShutdownSignal shutdown) {
        this.settings = settings;
        this.data = data.toAbsolutePath().normalize();
        this.http = http;
        this.out = out;
        this.shutdown = shutdown;
    }

    /**
     * Takes part in the cluster until a signal or a fault. Then it closes the HTTP server, which answers accepted
     * requests, the client and the member, in this order. After a fault of the service the state may differ from the
     * other members'; the process then ends at once instead.
     *
     * @return true after a clean shutdown, false after a fault
     * @throws IOException          if the HTTP server cannot be opened
     * @throws InterruptedException if the thread is interrupted; everything is closed then too
     */
    public boolean run() throws IOException, InterruptedException {
        boolean clean = false;
        try {
            // Only the stay may keep the HTTP settings: they lead to its ledger, and there is no memory for two ledgers.
            final TcpPort tcp = new TcpPort(settings.tcp(http.get().port()));
            MemberStay stay = new MemberStay(settings, data, http.get(), tcp, out, shutdown);
            stay.begin();
            while (stay.isToComeBack() && !shutdown.await(awayMs())) {
                stay = new MemberStay(settings, data, http.get().port(stay.port()), tcp, out, shutdown);
                stay.comeBack();
            }
            clean = shutdown.fault() == null;
            LOG.info("closed");
        } finally {
            shutdown.finish(clean ? 0 : 1);
        }
        return clean;
    }

    /**
     * Time for which a member stays away after it stepped down. The others elect a leader meanwhile; if it came back
     * earlier, it could be elected again. A failover can take one and a half heartbeat timeouts and an election.
     */
    private long awayMs() {
        final Timeouts timeouts = settings.cluster().member().timeouts();
        return TimeUnit.NANOSECONDS.toMillis(2 * (timeouts.heartbeatTimeoutNs() + timeouts.electionTimeoutNs()));
    }
}
