package io.suanpan.http;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * Keeps the port of an {@link HttpDoor} while the node recovers. Answers {@code /health/live}, {@code /metrics} and the
 * console with 200, and all other requests with 503 and the progress. Close it before the {@link HttpDoor} opens.
 */
public final class StartingDoor implements AutoCloseable {
    private static final String LIVE = "/health/live";
    private static final int BODY_BYTES = 512;

    private final Listener listener;
    private final Supplier<String> activity;
    private final Consumer<JsonBytes> fields;
    private final PrometheusRegistry metrics = new PrometheusRegistry();

    /**
     * Creates the server. {@link #open()} starts it.
     *
     * @param context  settings
     * @param progress part of the journal that the node has read, from 0 to 1; called by many threads
     */
    public StartingDoor(final HttpContext context, final DoubleSupplier progress) {
        this(context, progress, () -> "it is recovering: it has read " + (int) (100 * progress.getAsDouble()) + " % of its journal",
            json -> {});
    }

    /** As {@link #StartingDoor(HttpContext, DoubleSupplier)}, with another text and further fields. Anybody can read them. */
    public StartingDoor(final HttpContext context, final DoubleSupplier progress, final Supplier<String> activity,
        final Consumer<JsonBytes> fields) {
        this.listener = new Listener(context);
        this.activity = activity;
        this.fields = fields;
        metrics.register(meter(progress).collector);
        metrics.register(HttpMetrics.ready(() -> false).collector);
    }

    /** Metric of the recovery's progress. */
    public static Meter meter(final DoubleSupplier progress) {
        return Meter.gauge("suanpan_recovery_progress_ratio", "Part of the journal that the start has read.", progress);
    }

    /**
     * Starts to answer requests.
     *
     * @throws IOException if the server cannot listen on the address
     */
    public void open() throws IOException {
        listener.open(exchange -> {
            exchange.connection().endAfterAnswer();
            exchange.onWorker(() -> answer(exchange));
        });
    }

    /** Closes the port, so that the real server can use it. */
    @Override
    public void close() {
        listener.close();
    }

    /** All answers show only the progress, so they need no key. */
    private void answer(final Exchange exchange) throws IOException {
        if (exchange.path().equals("/metrics")) {
            exchange.send(new HttpAnswer(200, HttpMetrics.CONTENT_TYPE, HttpMetrics.scrape(metrics)));
        } else if (exchange.path().equals(LIVE)) {
            exchange.send(new JsonBytes(BODY_BYTES).startObject().name("status").text("live").endObject());
        } else if (!ConsoleFiles.send(exchange)) {
            final String detail = activity.get();
            exchange.problem(new Problem(503, "not_ready", "The node accepts no commands", detail, Problem.Applied.NO, null, 1, null),
                fields);
        }
    }
}
