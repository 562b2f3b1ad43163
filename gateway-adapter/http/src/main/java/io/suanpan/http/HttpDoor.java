package io.suanpan.http;

import io.suanpan.access.ActJournal;
import io.suanpan.access.SequenceWait;
import io.suanpan.engine.Node;
import io.suanpan.engine.metrics.Durations;
import java.io.IOException;

/**
 * HTTP server of a node. It accepts requests from its opening until it is closed. It does not own the node, which
 * must live longer.
 *
 * <p>One thread must open and close it.
 */
public final class HttpDoor implements AutoCloseable {
    private final Listener listener;
    private final Router router;
    private final HttpMetrics metrics;
    private final Trends trends;

    /** Creates the HTTP server of a node. {@link #open()} starts it. */
    public HttpDoor(final HttpContext settings, final Node node) {
        final HttpContext context = settings.conclude();
        listener = new Listener(context);
        metrics = new HttpMetrics(context, node, listener.admission);
        final SequenceWait sequences = new SequenceWait(node.status()::sequence, context.sequenceTimeoutMs(), listener.timer);
        final KeyCheck keys = new KeyCheck(context.keys(), node, new ActJournal(node));
        final Commands commands = new Commands(context, keys, node, sequences, metrics);
        trends = new Trends(metrics::read);
        final ConsoleApi console = new ConsoleApi(new Summaries(node), trends, keys);
        router = new Router(keys, commands, new Lists(node, keys, sequences, context.payouts()), console, context, node, metrics);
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

    /** Times from submitting the commands of a request until the engine has answered them. */
    public Durations durations() {
        return metrics.durations();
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
