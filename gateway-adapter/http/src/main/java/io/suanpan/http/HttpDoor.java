package io.suanpan.http;

import io.suanpan.access.ActJournal;
import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Submitter;
import java.io.IOException;

/**
 * HTTP server of a node. It accepts requests from its opening until it is closed. It does not own the engine, which
 * must live longer.
 *
 * <p>One thread must open and close it.
 */
public final class HttpDoor implements AutoCloseable {
    private final Listener listener;
    private final Router router;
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
        listener = new Listener(context);
        metrics = new HttpMetrics(context, status, durability, listener.admission);
        final SequenceWait sequences = new SequenceWait(status::sequence, context.sequenceTimeoutMs(), listener.timer);
        final KeyCheck keys = new KeyCheck(context.keys(), new ActJournal(engine));
        final Commands commands = new Commands(context, keys, engine, status, sequences, metrics);
        final Lists lists = new Lists(context.lists(), commands::reference, status, sequences);
        trends = new Trends(metrics::read);
        final ConsoleApi console = new ConsoleApi(new Summaries(context.lists(), status), trends);
        router = new Router(keys, commands, lists, console, context, status, durability, metrics);
    }

    /**
     * Starts to accept requests.
     *
     * @throws IOException if the server cannot listen on the address
     */
    public void open() throws IOException {
        listener.open(router);
        trends.start(listener.timer);
    }

    /** Number of requests that were refused as overloaded. */
    public long overloaded() {
        return metrics.overloads();
    }

    /** Port on which the server listens; negative = not open. */
    public int port() {
        return listener.port();
    }

    /**
     * Stops the server. It accepts no new requests, waits for the responses to those in progress, and then closes the
     * connections.
     */
    @Override
    public void close() {
        listener.close();
    }
}
