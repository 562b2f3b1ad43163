package io.suanpan.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Framing of requests and answers on one connection. An answer that reaches the wrong request could make a client pay twice. */
@Timeout(120)
class HttpProtocolTest {
    private static final String POST = "POST /v1/commands HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n";

    private Suanpan engine;
    private HttpDoor door;
    private DoorClient client;
    private Socket socket;

    @BeforeEach
    void open() throws IOException {
        engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(1_000).transfers(100).holds(10)));
        door = new HttpDoor(new HttpContext().port(0).idleTimeoutMs(600_000), new Node(engine, Durability.MEMORY));
        door.open();
        client = new DoorClient(door.port());
        socket = new Socket(InetAddress.getLoopbackAddress(), door.port());
        socket.setSoTimeout(60_000);
    }

    @AfterEach
    void close() throws IOException {
        socket.close();
        door.close();
        engine.close();
    }

    @Test
    void shouldAnswerPipelinedRequestsInTheirOrder() throws IOException {
        final StringBuilder requests = new StringBuilder();
        final List<String> expected = new ArrayList<>();
        for (int id = 1; id <= 100; id++) { // the engine, the event loop and a worker answer in turns
            requests.append(opening(id)).append("GET /v1/commands HTTP/1.1\r\nHost: localhost\r\n\r\n")
                .append("GET /nothing HTTP/1.1\r\nHost: localhost\r\n\r\n");
            expected.addAll(List.of("HTTP/1.1 200", "Sequence: " + id, "HTTP/1.1 405", "HTTP/1.1 404"));
        }
        send(requests.toString());
        assertEquals(expected, Pattern.compile("(HTTP/1.1|Sequence:) \\d+").matcher(rest()).results().map(MatchResult::group).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "Content-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
        "Content-Length: 0\r\nContent-Length: 2\r\n\r\n[]",
        "Content-Length: +2\r\n\r\n[]",
        "Content-Length : 2\r\n\r\n[]",
        "Content-Length: 2\n\n[]",
        "Transfer-Encoding: identity\r\n\r\n",
        "Transfer-Encoding: gzip, chunked\r\n\r\n2\r\n[]\r\n0\r\n\r\n",
        "Transfer-Encoding: chunked\r\n\r\n2\r\n[]x\r\n0\r\n\r\n",
        "Host: other.example\r\nContent-Length: 2\r\n\r\n[]"})
    void shouldRunNothingBehindAnAmbiguousRequest(final String ambiguous) throws IOException {
        send(POST + ambiguous + opening(1));
        final String answer = rest();
        assertTrue(answer.startsWith("HTTP/1.1 400 ") && answer.contains("http_400") && answer.contains("Connection: close"), answer);
        assertEquals(404, client.get("/v1/accounts/1").statusCode());
    }

    @Test
    void shouldRunNothingBehindTheLastRequest() throws IOException {
        send(opening(1).replace("Host:", "Connection: close\r\nHost:") + opening(2));
        assertEquals(0, rest().lastIndexOf("HTTP/1.1 200"));
        assertEquals(404, client.get("/v1/accounts/2").statusCode());
    }

    @Test
    void shouldAskForABodyThatWaitsForConsent() throws IOException {
        final String consent = "HTTP/1.1 100 Continue\r\n\r\n";
        send(POST + "Expect: 100-continue\r\nContent-Length: 2\r\n\r\n");
        assertEquals(consent, new String(socket.getInputStream().readNBytes(consent.length()), UTF_8));
        send("[]");
        assertTrue(rest().startsWith("HTTP/1.1 200 "));
    }

    @Test
    void shouldReleaseTheMemoryOfABodyThatBreaksOff() throws IOException {
        send(POST + "Content-Length: 20000\r\n\r\n" + " ".repeat(10_000));
        Await.until("the body counts", () -> !hasNoBytes());
        assertEquals("", rest());
        Await.until("the body no longer counts", this::hasNoBytes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "HEAD /openapi.json                      | 200 .*Content-Length: [1-9].*\\r\\n\\r\\n",
        "GET /openapi.json                       | 200 .*Date: .* GMT.*}\\n",
        "GET http://localhost/health/live        | 200 .*",
        "GET http://other.example/health/live    | 400 .*bad_path.*",
        "GET /v1/accounts/1?a=%ff                | 400 .*must be percent-encoded UTF-8.*",
        "GET /v1/accounts/1?%E8%AE%A2=1&订       | 400 .*appears twice.*"})
    void shouldUnderstandEachFormOfATarget(final String line, final String expected) throws IOException {
        send(line + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
        final String answer = rest();
        assertTrue(answer.matches("(?s)HTTP/1.1 " + expected), answer);
    }

    private boolean hasNoBytes() {
        return client.get("/metrics").body().contains("suanpan_http_queued_bytes 0.0");
    }

    private static String opening(final int id) {
        final String body = "{\"op\":\"open_account\",\"id\":" + id + ",\"ledger\":1,\"code\":1}";
        return POST + "Content-Length: " + body.length() + "\r\n\r\n" + body;
    }

    private void send(final String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(UTF_8));
    }

    /** Sends nothing more, and reads until the node closes the connection. */
    private String rest() throws IOException {
        socket.shutdownOutput();
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
}
