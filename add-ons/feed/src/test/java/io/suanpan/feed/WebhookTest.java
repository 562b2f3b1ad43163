package io.suanpan.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.suanpan.access.Tls;
import io.suanpan.feed.sink.WebhookSigner;
import io.suanpan.feed.sink.WebhookSink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The feed to a receiver with TLS, which verifies each request with the library of Standard Webhooks. */
class WebhookTest {
    /** Statuses of the next answers; 0 = the connection is closed. Then all are 204. */
    private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
    private final List<String> taken = new CopyOnWriteArrayList<>();
    private final List<String> ids = new CopyOnWriteArrayList<>();

    @TempDir
    private Path home;

    private TestBooks books;
    private HttpsServer server;
    private String options;

    @BeforeEach
    void open() throws Exception {
        books = new TestBooks(home.resolve("data"), "");
        final X509Bundle tls = new CertificateBuilder().subject("CN=shop").ecp256().setIsCertificateAuthority(true)
            .addSanIpAddress("127.0.0.1").buildSelfSigned();
        final Path certificate = Files.writeString(home.resolve("shop.crt"), tls.getCertificatePEM());
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(
            new HttpsConfigurator(new Tls(certificate, Files.writeString(home.resolve("shop.key"), tls.getPrivateKeyPEM())).context()));
        server.createContext("/", this::receive);
        server.start();
        options = "--once --trust " + certificate + " --to https://127.0.0.1:" + server.getAddress().getPort() + "/events";
    }

    @AfterEach
    void close() {
        server.stop(0);
        books.close();
    }

    private void receive(final HttpExchange exchange) throws IOException {
        try (exchange) {
            final String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            ids.add(exchange.getRequestHeaders().getFirst("webhook-id"));
            int status = Objects.requireNonNullElse(statuses.poll(), 204);
            try {
                new Webhook(RunningFeed.SECRET).verify(body, HttpHeaders.of(exchange.getRequestHeaders(), (name, value) -> true));
            } catch (final WebhookVerificationException | EmptyWebhookSecretException e) {
                status = 410;
            }
            if (status == 204) {
                taken.add(body);
            }
            if (status != 0) {
                exchange.sendResponseHeaders(status, -1);
            }
        }
    }

    @Test
    void shouldSendEachEventInOrderUntilItIsTakenAndContinueAfterAStop() {
        books.order(5);
        statuses.addAll(List.of(204, 500, 0, 204, 302, 204, 410));

        assertTrue(new RunningFeed(books.data, options).awaitEnd().contains("410"));
        assertEquals(3, taken.size());
        assertEquals(List.of(ids.get(1), ids.get(1)), ids.subList(2, 4));
        assertEquals("", new RunningFeed(books.data, options).awaitEnd());

        assertEquals(RunningFeed.once(books.data, ""), taken.stream().distinct().toList());
        assertEquals(taken.stream().map(Events::idOf).distinct().toList(), ids.stream().distinct().toList());
        final int requests = ids.size();
        assertEquals("", new RunningFeed(books.data, options).awaitEnd());
        assertEquals(requests, ids.size());
        RunningFeed.requireRefusal(books.data, options + "/other", "belongs to another receiver");
    }

    @Test
    void shouldSendArrays() {
        books.order(20);

        assertEquals("", new RunningFeed(books.data, options + " --batch 5").awaitEnd());

        final List<JsonNode> events = new ArrayList<>();
        taken.forEach(body -> Events.parse(body).forEach(events::add));
        assertEquals(RunningFeed.once(books.data, "").stream().map(Events::parse).toList(), events);
        assertEquals(5, taken.stream().mapToInt(body -> Events.parse(body).size()).max().orElseThrow());
    }

    @Test
    void shouldRefuseWeakSecretsAndPlainTextToAnotherMachine() {
        Stream.of(null, "", "secret", "whsec_c2hvcnQ=", RunningFeed.SECRET + " whsec_!")
            .forEach(secret -> assertThrows(IllegalArgumentException.class, () -> new WebhookSigner(secret)));
        Stream
            .of("http://shop.example/events", "http://127.0.0.1.example/", "https://user:word@shop.example/", "https:///events",
                "https://a b")
            .forEach(text -> assertThrows(IllegalArgumentException.class, () -> WebhookSink.address(text, false), text));
        assertEquals("shop.example", WebhookSink.address("http://shop.example/events", true).getHost());
    }
}
