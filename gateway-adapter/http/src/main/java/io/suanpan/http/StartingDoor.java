package io.suanpan.http;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.DoubleSupplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/**
 * Keeps the port of an {@link HttpDoor} while the node recovers. Answers {@code /health/live}, {@code /metrics} and the
 * console with 200, and all other requests with 503 and the progress. Close it before the {@link HttpDoor} opens.
 */
public final class StartingDoor implements AutoCloseable {
    private static final String LIVE = "/health/live";
    private static final int BODY_BYTES = 512;

    private final Server server;

    /**
     * Creates the server. {@link #open()} starts it.
     *
     * @param context  settings
     * @param progress part of the journal that the node has read, from 0 to 1; called by many threads
     */
    public StartingDoor(final HttpContext context, final DoubleSupplier progress) {
        final QueuedThreadPool threads = new QueuedThreadPool(context.threads(), context.threads());
        threads.setName("suanpan-http-starting");
        threads.setReservedThreads(0);
        server = new Server(threads);
        final HttpConfiguration configuration = new HttpConfiguration();
        configuration.setSendServerVersion(false);
        configuration.setPersistentConnectionsEnabled(false);
        Listener.add(server, context, configuration);
        server.setHandler(new Answers(progress));
    }

    /** Metric of the recovery's progress. */
    public static Meter meter(final DoubleSupplier progress) {
        return Meter.gauge("suanpan_recovery_progress_ratio", "Part of the journal that the start has read.", progress);
    }

    /** Answers to all paths. They show only the progress, so they need no key. */
    private static final class Answers extends Handler.Abstract {
        private final DoubleSupplier progress;
        private final PrometheusRegistry metrics = new PrometheusRegistry();

        Answers(final DoubleSupplier progress) {
            this.progress = progress;
            metrics.register(meter(progress).collector);
            metrics.register(HttpMetrics.ready(() -> false).collector);
        }

        @Override
        public boolean handle(final Request request, final Response response, final Callback callback) throws IOException {
            if (Request.getPathInContext(request).equals("/metrics")) {
                response.getHeaders().put(HttpHeader.CONTENT_TYPE, HttpMetrics.CONTENT_TYPE);
                response.write(true, ByteBuffer.wrap(HttpMetrics.scrape(metrics)), callback);
                return true;
            }
            final HttpAnswer file = ConsoleFiles.find(Request.getPathInContext(request));
            if (file != null) {
                response.getHeaders().add(ConsoleFiles.HEADERS).put(HttpHeader.CONTENT_TYPE, file.contentType());
                response.write(true, ByteBuffer.wrap(file.body()), callback);
                return true;
            }
            final JsonBytes body = new JsonBytes(BODY_BYTES);
            if (Request.getPathInContext(request).equals(LIVE)) {
                body.startObject().name("status").text("live").endObject().newLine();
                response.setStatus(HttpStatus.OK_200);
                response.getHeaders().put(HttpHeader.CONTENT_TYPE, Exchange.JSON);
            } else {
                final String detail = "it is recovering: it has read " + (int) (100 * progress.getAsDouble()) + " % of its journal";
                new Problem(HttpStatus.SERVICE_UNAVAILABLE_503, "not_ready", "The node accepts no commands", detail,
                    Problem.Applied.NO, null, 1, null).write(body);
                response.setStatus(HttpStatus.SERVICE_UNAVAILABLE_503);
                response.getHeaders().put(HttpHeader.CONTENT_TYPE, Problem.CONTENT_TYPE);
                response.getHeaders().put(HttpHeader.RETRY_AFTER, "1");
            }
            response.write(true, ByteBuffer.wrap(body.bytes(), 0, body.length()), callback);
            return true;
        }
    }

    /**
     * Starts to answer requests.
     *
     * @throws IOException if the server cannot listen on the address
     */
    public void open() throws IOException {
        HttpDoor.start(server);
    }

    /** Closes the port, so that the real server can use it. */
    @Override
    public void close() {
        HttpDoor.stop(server);
    }
}
