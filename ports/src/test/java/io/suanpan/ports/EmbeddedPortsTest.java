package io.suanpan.ports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.suanpan.access.KeyFile;
import io.suanpan.access.Role;
import io.suanpan.access.Tls;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.ring.Await;
import io.suanpan.standalone.EmbeddedNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An embedded node with this artifact on its class path. */
class EmbeddedPortsTest {
    private static final String SMALL = """
        ledger { accounts = 16, transfers = 200000, holds = 16 }
        history.filter-bytes = 16 MiB, snapshot.free-bytes = 0
        journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 16 MiB, touch-bytes = 256 KiB }
        node { warn-free-bytes = 0, reserve-free-bytes = 0 }
        """;

    private final int http = FreePorts.take(2);
    private final int tcp = http + 1;
    private HttpClient browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private String scheme = "http";

    @TempDir
    private Path home;

    @AfterEach
    void shouldLeaveNoPortAndNoThread() {
        assertTrue(isFree(http) && isFree(tcp));
        Await.until("the threads of the ports have ended", () -> threadsOfPorts().isEmpty());
    }

    @Test
    void shouldServeTheBooksOfTheApplication() throws Exception {
        try (EmbeddedNode node = open("node.warm-up = 20 s"); SuanpanClient client = SuanpanClient.connect("127.0.0.1:" + tcp)) {
            openAccounts(node);
            assertEquals(ResultCode.OK, pay(node, "A"));
            client.execute(OrderCommand.pay("B", 1, 2, 100));
            assertEquals(ResultCode.EXISTS, pay(node, "B"));
            for (final String path : List.of("/health/ready", "/console/", "/v1/nights", "/v1/payouts", "/v1/books", "/v1/events",
                "/v1/sizes", "/v1/rules", "/v1/snapshots", "/v1/accounts?ledger=156&code=1001")) {
                final HttpResponse<String> answer = get(path, null);
                assertEquals(200, answer.statusCode(), path + ": " + answer.body());
            }
            final String metrics = get("/metrics", null).body();
            for (final String line : List.of("suanpan_orders_total 2.0", "suanpan_tcp_connections 1.0", "suanpan_snapshot",
                "suanpan_role{role=\"standalone\"} 1.0")) {
                assertTrue(metrics.contains(line), line + " in " + metrics);
            }
            assertTrue(threadsOfPorts().stream().allMatch(Thread::isDaemon), "the ports must not keep the application's process alive");
        }
        open("").close();
    }

    @Test
    void shouldAskForKeysOverTlsAndFollowTheirFile() throws Exception {
        final X509Bundle own = new CertificateBuilder().subject("CN=node").ecp256().setIsCertificateAuthority(true)
            .addSanIpAddress("127.0.0.1").buildSelfSigned();
        final Path certificate = Files.writeString(home.resolve("node.crt"), own.getCertificatePEM());
        final KeyFile keys = new KeyFile(Files.createDirectory(data()).resolve("keys"));
        final String key = keys.create("night", Role.OPERATE);
        keys.create("other", Role.OPERATE);
        browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(Tls.trusting(certificate)).build();
        scheme = "https";
        try (EmbeddedNode node = open("tls { certificate = \"%s\", private-key = \"%s\" }".formatted(certificate,
            Files.writeString(home.resolve("node.key"), own.getPrivateKeyPEM())))) {
            openAccounts(node);
            try (SuanpanClient stranger = SuanpanClient.at("127.0.0.1:" + tcp).tls(certificate).connect();
                SuanpanClient known = SuanpanClient.at("127.0.0.1:" + tcp).tls(certificate).key(key).connect()) {
                assertEquals(Outcome.Status.SUCCEEDED, known.execute(OrderCommand.pay("B", 1, 2, 100)).status());
                assertEquals(Outcome.Status.NOT_APPLIED,
                    stranger.within(Duration.ofSeconds(1)).execute(OrderCommand.pay("A", 1, 2, 100)).status());
            }
            assertEquals(List.of(ResultCode.OK, ResultCode.EXISTS), List.of(pay(node, "A"), pay(node, "B")));
            assertEquals(401, get("/v1/nights", null).statusCode());
            assertEquals(200, get("/v1/nights", key).statusCode());

            keys.revoke("night");

            Await.until("the key is refused", () -> get("/v1/nights", key).statusCode() == 401);
        }
        Files.delete(keys.path());
        assertTrue(assertThrows(IllegalArgumentException.class, () -> open("")).getMessage().contains("this node has had keys"));
    }

    /** The test holds both ports, so the node cannot listen beyond loopback even if its guard fails. */
    @ParameterizedTest
    @ValueSource(strings = {"http.host", "tcp.host"})
    void shouldRefuseAnUnprotectedPortThatOthersReach(final String setting) throws IOException {
        final ServerSocket first = listen(http);
        final ServerSocket second = listen(tcp);
        try (first; second) {
            final String message = assertThrows(IllegalStateException.class, () -> open(setting + " = \"0.0.0.0\"")).getMessage();
            assertTrue(message.startsWith(setting) && message.contains("TLS and keys"), message);
        }
        assertTrue(Files.notExists(data()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldNotRecoverWhileAPortIsInUse(final int which) throws IOException {
        try (ServerSocket other = listen(http + which)) {
            final String message = assertThrows(IllegalStateException.class, () -> open("")).getMessage();
            assertTrue(message.contains("cannot listen at 127.0.0.1:" + other.getLocalPort()), message);
        }
        assertTrue(Files.notExists(data()));
    }

    /** Each port is free at first, so the second one fails only after the recovery. */
    @Test
    void shouldCloseEverythingIfTheSecondPortFails() {
        final String message = assertThrows(IllegalStateException.class, () -> open("tcp.port = " + http)).getMessage();
        assertTrue(message.contains("cannot listen"), message);
        open("").close();
    }

    @Test
    void shouldCloseThePortsAfterAFault() {
        try (EmbeddedNode node = open("")) {
            node.engine().onLedger(ledger -> {
                throw new OutOfMemoryError("of the test");
            });
            Await.until("the ports are closed", () -> isFree(http) && isFree(tcp));
            assertNotNull(node.engine().status().fault());
        }
    }

    @Test
    void shouldCloseOnAnInterruptedThread() {
        final EmbeddedNode node = open("");
        Thread.currentThread().interrupt();
        node.close();
        node.close();
        assertTrue(Thread.interrupted());
        open("").close();
    }

    @Test
    void shouldOpenNoPortWithoutTheNumberOfTheHttpPort() {
        try (EmbeddedNode node = EmbeddedNode.open(data(), SMALL + "tcp.port = " + tcp)) {
            openAccounts(node);
            assertTrue(isFree(tcp));
            assertFalse(threadsOfPorts().stream().anyMatch(Thread::isAlive));
        }
    }

    private Path data() {
        return home.resolve("data");
    }

    private EmbeddedNode open(final String more) {
        return EmbeddedNode.open(data(), SMALL + "http.port = " + http + ", tcp.port = " + tcp + '\n' + more);
    }

    private static void openAccounts(final EmbeddedNode node) {
        for (int id = 1; id <= 2; id++) {
            node.engine().execute(Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1001).build());
        }
    }

    private static ResultCode pay(final EmbeddedNode node, final String order) {
        return node.engine().execute(OrderCall.pay(order, 1, 2, 100).build()).code();
    }

    private HttpResponse<String> get(final String path, final String key) {
        final HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(scheme + "://127.0.0.1:" + http + path))
            .timeout(Duration.ofSeconds(Await.DEADLINE_S));
        if (key != null) {
            request.header("Authorization", "Bearer " + key);
        }
        return browser.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    private static List<Thread> threadsOfPorts() {
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().matches("suanpan-(http|tcp).*")).toList();
    }

    private static ServerSocket listen(final int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    private static boolean isFree(final int port) {
        try {
            listen(port).close();
            return true;
        } catch (final IOException e) {
            return false;
        }
    }
}
