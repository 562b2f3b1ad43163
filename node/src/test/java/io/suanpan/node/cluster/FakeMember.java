package io.suanpan.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** HTTP side of a member. The test decides its role, term and snapshots. */
final class FakeMember implements AutoCloseable {
    private static final int BODY_BYTES = 1_000;

    private final int id;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    volatile boolean leads;
    volatile long term = 1;
    final AtomicInteger snapshots = new AtomicInteger();
    volatile String obstacle;
    /** Of the last request for sizes, or the last call of another site. */
    volatile String query;
    /** Number of answers that stop after their headers. */
    final AtomicInteger stalls = new AtomicInteger();
    /** Status of the answers to the calls of other sites. */
    volatile int siteStatus = 200;
    volatile boolean isMember = true;
    final AtomicInteger asked = new AtomicInteger();
    /** Runs when the member has accepted a request for a snapshot. */
    volatile Runnable onSnapshot = () -> {};

    FakeMember(final int id) {
        this.id = id;
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/v1/cluster", this::tell);
        server.createContext("/v1/cluster/site", exchange -> {
            query = exchange.getRequestURI().getQuery();
            answer(exchange, siteStatus, "{\"member\":" + id + ",\"members\":3}");
        });
        server.createContext("/v1/snapshots", this::snapshot);
        server.createContext("/v1/sizes", this::checkSizes);
        server.setExecutor(threads);
        server.start();
    }

    URI uri() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private void tell(final HttpExchange exchange) throws IOException {
        if (stalls.getAndDecrement() > 0) {
            exchange.sendResponseHeaders(200, BODY_BYTES);
            exchange.getResponseBody().flush();
            return;
        }
        answer(exchange, isMember ? 200 : 404, """
            {"member":%d,"role":"%s","term":%d,"has_leader":true,"sequence":7,"digest":"aa","lag_bytes":0,"journal_sequence":7,\
            "snapshots":%d,"rules":8,"newest_rules":8,"durability":"cluster"%s}
            """.formatted(id, leads ? "leader" : "follower", term, snapshots.get(),
            obstacle == null ? "" : ",\"obstacle\":\"" + obstacle + '"'));
    }

    private void snapshot(final HttpExchange exchange) throws IOException {
        asked.incrementAndGet();
        onSnapshot.run();
        answer(exchange, 202, "{}");
    }

    private void checkSizes(final HttpExchange exchange) throws IOException {
        query = exchange.getRequestURI().getQuery();
        if (obstacle == null) {
            answer(exchange, 200, "{\"outcome\":\"possible\"}");
        } else {
            answer(exchange, 409, "{\"outcome\":\"refused\",\"reason\":\"" + obstacle + "\"}");
        }
    }

    private static void answer(final HttpExchange exchange, final int status, final String body) throws IOException {
        exchange.sendResponseHeaders(status, body.getBytes(UTF_8).length);
        exchange.getResponseBody().write(body.getBytes(UTF_8));
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
