package io.suanpan.node.cluster;

import io.suanpan.access.Tls;
import io.suanpan.node.config.NodeSettings;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/**
 * HTTP client of running nodes. It sends the key in the environment variable {@code SUANPAN_KEY}, and trusts the
 * certificates in the file that {@code SUANPAN_CERTIFICATE} names; by default, those that Java trusts. Every exchange has
 * a time limit. Any thread.
 */
public final class NodeClient {
    /** Message about a node that did not answer in time. */
    static final String LATE = "does not answer in time: it is busy or paused, or its machine is down";
    /** Message about a node whose machine refuses the connection. */
    static final String DOWN = "cannot be reached: no process listens there";

    /** Message about a node that does not accept the key. */
    static final String LOCKED = "refuses the request: set SUANPAN_KEY to a key of this node that has the role for it";

    private static final String CERTIFICATE = System.getenv("SUANPAN_CERTIFICATE");
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(10);
    private static final Duration ACTION_LIMIT = Duration.ofHours(1);
    private static final int UNAUTHORISED = 401;
    private static final int FORBIDDEN = 403;

    private final HttpClient client;

    /** Creates a client. */
    public NodeClient() {
        final HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_LIMIT);
        if (CERTIFICATE != null) {
            try {
                builder.sslContext(Tls.trusting(Path.of(CERTIFICATE)));
            } catch (final IOException e) {
                throw new NoAnswerException("SUANPAN_CERTIFICATE: " + e.getMessage(), e);
            }
        }
        client = builder.build();
    }

    /** Asks HOST:PORT which port it is, without the key. Null = there is no answer, as from the TCP port of an older build. */
    public HttpResponse<Void> probe(final String address) {
        return client
            .sendAsync(HttpRequest.newBuilder(URI.create((CERTIFICATE == null ? "http://" : "https://") + address + "/health/live"))
                .method("OPTIONS", BodyPublishers.noBody()).build(), BodyHandlers.discarding())
            .orTimeout(CONNECT_LIMIT.toMillis(), TimeUnit.MILLISECONDS).exceptionally(failure -> null).join();
    }

    /** Sends a GET, and does not wait. */
    public CompletableFuture<HttpResponse<String>> get(final URI node, final String path, final Duration limit) {
        return send(HttpRequest.newBuilder(node.resolve(path)), limit, BodyHandlers.ofString());
    }

    /** Whether a process takes connections at the address of a node, even if it is paused or cannot be trusted. */
    public static boolean isListening(final URI node, final Duration limit) {
        final int port = node.getPort() >= 0 ? node.getPort() : node.getScheme().equals("https") ? 443 : 80;
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(node.getHost(), port), (int) limit.toMillis());
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    CompletableFuture<HttpResponse<byte[]>> getBytes(final URI node, final String path, final Duration limit) {
        return send(HttpRequest.newBuilder(node.resolve(path)), limit, BodyHandlers.ofByteArray());
    }

    /** Sends a POST, and does not wait. */
    public CompletableFuture<HttpResponse<String>> post(final URI node, final String path, final Duration limit) {
        return send(HttpRequest.newBuilder(node.resolve(path)).POST(BodyPublishers.noBody()), limit, BodyHandlers.ofString());
    }

    /** Sends a request with a time limit for the whole answer. The HTTP client's own limit covers only the headers. */
    private <T> CompletableFuture<HttpResponse<T>> send(
        final HttpRequest.Builder request, final Duration limit, final BodyHandler<T> body) {
        if (!NodeSettings.OWN_KEY.isEmpty()) {
            request.header("Authorization", "Bearer " + NodeSettings.OWN_KEY);
        }
        return client.sendAsync(request.timeout(limit).build(), body)
            .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Sends a POST to a node and waits for its answer.
     *
     * @param node     address such as {@code http://127.0.0.1:8711}
     * @param path     path of the resource
     * @param deadline time limit of the subcommand
     * @param awaited  completes "waiting for ..."
     * @return the answer
     * @throws NoAnswerException    if there is no answer in time
     * @throws InterruptedException if the thread is interrupted
     */
    public HttpResponse<String> post(final URI node, final String path, final Deadline deadline, final Supplier<String> awaited)
        throws InterruptedException {
        return await(node, post(node, path, ACTION_LIMIT), deadline, awaited,
            "The node has the request and may still do it. Check the result before you ask again.");
    }

    /** As {@link #post(URI, String, Deadline, Supplier)}, with a GET. */
    public HttpResponse<String> get(final URI node, final String path, final Deadline deadline, final Supplier<String> awaited)
        throws InterruptedException {
        return await(node, get(node, path, ACTION_LIMIT), deadline, awaited, "Try again later.");
    }

    private static HttpResponse<String> await(final URI node, final CompletableFuture<HttpResponse<String>> answer, final Deadline deadline,
        final Supplier<String> awaited, final String advice) throws InterruptedException {
        deadline.await(awaited, advice, () -> answer.isDone() ? answer : null);
        try {
            final HttpResponse<String> response = answer.join();
            if (isLocked(response)) {
                throw new NoAnswerException(node + " " + LOCKED, null);
            }
            return response;
        } catch (final CompletionException e) {
            throw new NoAnswerException(node + " " + complaint(e), e);
        }
    }

    /** Whether a node has refused the key. */
    static boolean isLocked(final HttpResponse<?> response) {
        return response.statusCode() == UNAUTHORISED || response.statusCode() == FORBIDDEN;
    }

    /** Distinguishes a node that does not run from a slow one. Completes the message "the node ...". */
    static String complaint(final Throwable failure) {
        final Throwable cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof TimeoutException || cause instanceof HttpTimeoutException) {
            return LATE;
        }
        if (cause instanceof ConnectException) {
            return DOWN;
        }
        if (cause instanceof SSLException) {
            return "cannot be trusted: " + cause.getMessage() + ". Name its certificate in SUANPAN_CERTIFICATE";
        }
        return cause instanceof IOException
            ? "closed the connection: it needs https:// because it has TLS, or it is starting or stopping" : "cannot be asked: " + cause;
    }
}
