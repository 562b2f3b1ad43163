package io.suanpan.node.serve;

import io.suanpan.http.HttpAnswer;
import io.suanpan.http.HttpContext;
import io.suanpan.http.HttpResource;
import io.suanpan.http.Incident;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Resource {@code /v1/stop-notice}: a GET waits until the node stops, and answers why. A node ends right after a fault, so
 * only a request that is already open can learn the cause. Close this before the HTTP server, which waits for open
 * requests. Thread-safe.
 */
final class StopNotice implements HttpResource, AutoCloseable {
    private static final String PATH = "/v1/stop-notice";
    /** Shorter than the usual timeouts of connections and proxies. */
    private static final long LONGEST_WAIT_S = 20;

    private final Supplier<Throwable> fault;
    private final LongSupplier awayMs;
    /** Answer for all requests that wait. */
    private CompletableFuture<HttpAnswer> next = CompletableFuture.completedFuture(null);
    private HttpAnswer state = answer("running", null);
    private boolean isClosed;

    /** Creates the resource, and adds it to the settings of a server. */
    StopNotice(final HttpContext http, final Supplier<Throwable> fault, final LongSupplier awayMs) {
        this.fault = fault;
        this.awayMs = awayMs;
        http.resource(PATH, this);
    }

    @Override
    public synchronized HttpAnswer look() {
        return state;
    }

    @Override
    public synchronized CompletableFuture<HttpAnswer> lookLater() {
        if (next.isDone()) {
            next = new CompletableFuture<HttpAnswer>().completeOnTimeout(state, isClosed ? 0 : LONGEST_WAIT_S, TimeUnit.SECONDS);
        }
        return next;
    }

    @Override
    public synchronized void close() {
        final Throwable cause = fault.get();
        final long away = awayMs.getAsLong();
        state = answer(cause != null ? "failed" : away > 0 ? "stepped_down" : away == 0 ? "restarts" : "shut_down", cause);
        isClosed = true;
        next.complete(state);
    }

    private static HttpAnswer answer(final String status, final Throwable cause) {
        return HttpAnswer.of(200, json -> {
            json.name("status").text(status);
            if (cause != null) {
                json.name("reason").escaped(Incident.describe(cause));
            }
        });
    }
}
