package io.suanpan.http;

import io.suanpan.access.ActJournal;
import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Submitter;
import java.io.IOException;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/**
 * HTTP server of a node. It accepts requests from its opening until it is closed. It does not own the engine, which
 * must live longer.
 *
 * <p>One thread must open and close it.
 */
public final class HttpDoor implements AutoCloseable {
    /** Time that an idle connection stays open after the shutdown has begun. */
    private static final long SHUTDOWN_IDLE_MS = 100;

    private final Server server;
    private final ServerConnector connector;
    private final HttpMetrics metrics;
    private final Trends trends;

    /**
     * Creates the HTTP server of a standalone node. {@link #open()} starts it.
     *
     * @param context    settings
     * @param engine     receives the commands
     * @param status     status of the engine
     * @param durability durability of the engine's answers
     */
    public HttpDoor(final HttpContext context, final Submitter engine, final SuanpanStatus status, final Durability durability) {
        this(context, engine, status, durability.text());
    }

    /**
     * Creates the HTTP server of a cluster member or standby. {@link #open()} starts it.
     *
     * @param context settings, with {@link HttpContext#standing()}
     * @param cluster receives the commands
     * @param status  status of the node
     */
    public HttpDoor(final HttpContext context, final Submitter cluster, final SuanpanStatus status) {
        this(context, cluster, status, context.standing().durability());
    }

    private HttpDoor(final HttpContext settings, final Submitter engine, final SuanpanStatus status, final String durability) {
        final HttpContext context = settings.conclude();
        final QueuedThreadPool threads = new QueuedThreadPool(context.threads(), context.threads());
        threads.setName("suanpan-http");
        threads.setReservedThreads(0);
        server = new Server(threads);
        connector = Listener.add(server, context, httpConfiguration(context));
        connector.setIdleTimeout(context.idleTimeoutMs());
        connector.setShutdownIdleTimeout(SHUTDOWN_IDLE_MS);
        server.addBean(new NetworkConnectionLimit(context.connections(), server));
        final SlowClients clients = new SlowClients(context.connections(), context.idleTimeoutMs(), server.getScheduler());
        connector.addBean(clients);
        final Admission admission = new Admission(context.requests(), context.queuedBytes());
        metrics = new HttpMetrics(context, status, durability, admission);
        final SequenceWait sequences = new SequenceWait(status::sequence, context.sequenceTimeoutMs(), server.getScheduler(), threads);
        final KeyCheck keys = new KeyCheck(context.keys(), new ActJournal(engine));
        final Commands commands = new Commands(context, keys, engine, status, sequences, threads, metrics);
        final Lists lists = new Lists(context.lists(), commands::reference, status, sequences);
        trends = new Trends(metrics::read);
        final ConsoleApi console = new ConsoleApi(new Summaries(context.lists(), status), trends);
        server.setErrorHandler(new ProblemPages(clients, metrics));
        final GracefulHandler graceful = new GracefulHandler(
            new Router(keys, commands, lists, console, context, status, durability, admission, clients, metrics, threads));
        graceful.setShutdownIdleTimeout(SHUTDOWN_IDLE_MS);
        server.setHandler(graceful);
        server.setStopTimeout(context.stopTimeoutMs());
    }

    /**
     * Starts to accept requests.
     *
     * @throws IOException if the server cannot listen on the address
     */
    public void open() throws IOException {
        start(server);
        trends.start(server.getScheduler());
    }

    static void start(final Server server) throws IOException {
        try {
            server.start();
        } catch (final IOException e) {
            stop(server);
            throw e;
        } catch (final Exception e) {
            stop(server);
            throw new IOException("the HTTP server cannot start: " + e.getMessage(), e);
        }
    }

    /** Number of requests that were refused as overloaded. */
    public long overloaded() {
        return metrics.overloads();
    }

    /** Port on which the server listens; negative = not open. */
    public int port() {
        return connector.getLocalPort();
    }

    /**
     * Stops the server. It accepts no new requests, waits for the responses to those in progress, and then closes the
     * connections.
     */
    @Override
    public void close() {
        stop(server);
    }

    static void stop(final Server server) {
        try {
            server.stop();
        } catch (final Exception e) {
            throw new IllegalStateException("the HTTP server cannot stop: " + e.getMessage(), e);
        }
    }

    private static HttpConfiguration httpConfiguration(final HttpContext context) {
        final HttpConfiguration configuration = new HttpConfiguration();
        configuration.setSendServerVersion(false);
        configuration.setRequestHeaderSize(context.headerBytes());
        configuration.setIdleTimeout(context.idleTimeoutMs());
        configuration.setPersistentConnectionsEnabled(true);
        // The router refuses all of these paths and says what is wrong.
        configuration.setUriCompliance(new UriCompliance("suanpan", UriCompliance.AMBIGUOUS_VIOLATIONS));
        return configuration;
    }
}
