package io.suanpan.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that web pages can send through a browser. Those of other sites change nothing and learn nothing. */
class HttpOriginTest {
    private static final String COMMAND = "{\"op\":\"open_account\",\"id\":1,\"ledger\":156,\"code\":1}";
    private static final String SNAPSHOTS = "/v1/snapshots";

    private final AtomicInteger snapshots = new AtomicInteger();
    private Suanpan engine;
    private HttpDoor door;
    private DoorClient client;

    private final class Snapshots implements HttpResource {
        @Override
        public HttpAnswer look() {
            return new HttpAnswer(200, "{}".getBytes(US_ASCII));
        }

        @Override
        public void act(final String query, final Consumer<HttpAnswer> whenDone) {
            snapshots.incrementAndGet();
            whenDone.accept(look());
        }
    }

    @BeforeEach
    void open() throws IOException {
        engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(100).holds(10)));
        door = new HttpDoor(new HttpContext().port(0).name("Ledger.example").origin("https://office.example").resource(SNAPSHOTS,
            new Snapshots()), new Node(engine, Durability.MEMORY));
        door.open();
        client = new DoorClient(door.port());
    }

    @AfterEach
    void close() {
        door.close();
        engine.close();
    }

    /** PORT stands for the port of the node. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "127.0.0.1:PORT       | Accept: */*                          | 200 |", // curl, Java, Python
        "[::1]:PORT           | Accept: */*                          | 200 |",
        "10.0.0.7             | Accept: */*                          | 200 |",
        "LocalHost:PORT       | Accept: */*                          | 200 |",
        "ledger.example       | Accept: */*                          | 200 |",
        "evil.example:PORT    | Accept: */*                          | 421 | http.names",
        "evil.example:PORT    | Origin: http://evil.example:PORT     | 421 | http.names", // DNS rebinding
        "127.0.0.1.evil.example | Accept: */*                        | 421 | http.names",
        "127.0.0.1:PORT       | Origin: http://127.0.0.1:PORT        | 200 |",
        "ledger.example       | Origin: https://ledger.example       | 200 |",
        "127.0.0.1:PORT       | Origin: https://office.example       | 200 |",
        "127.0.0.1:PORT       | Origin: https://evil.example         | 403 | http.origins",
        "127.0.0.1:PORT       | Origin: http://127.0.0.1:3000        | 403 | http.origins",
        "127.0.0.1:PORT       | Origin: http://localhost:PORT        | 403 | http.origins",
        "127.0.0.1:PORT       | Origin: null                         | 403 | http.origins",
        "127.0.0.1:PORT       | Sec-Fetch-Site: cross-site           | 403 | http.origins",
        "127.0.0.1:PORT       | Sec-Fetch-Site: same-site            | 403 | http.origins",
        "127.0.0.1:PORT       | Sec-Fetch-Site: same-origin          | 200 |",
        "127.0.0.1:PORT       | Sec-Fetch-Site: none                 | 200 |"})
    void shouldAnswerOnlyItsOwnPagesAndSimpleClients(final String host, final String header, final int status, final String setting)
        throws IOException {
        final String headers = (" HTTP/1.1\r\nConnection: close\r\nHost: " + host + "\r\n" + header + "\r\n")
            .replace("PORT", Integer.toString(door.port()));
        final String paid = client.raw("POST /v1/commands" + headers + "Content-Type: application/json\r\nContent-Length: "
            + COMMAND.length() + "\r\n\r\n" + COMMAND);
        final String taken = client.raw("POST " + SNAPSHOTS + headers + "Content-Length: 0\r\n\r\n");
        final String read = client.raw("GET /metrics" + headers + "\r\n");
        for (final String answer : new String[] {paid, taken, read}) {
            assertTrue(answer.startsWith("HTTP/1.1 " + status + ' '), answer);
            assertTrue(setting == null || (answer.contains(setting) && answer.contains("\"applied\":\"no\"")), answer);
        }
        assertEquals(status == 200 ? 1 : 0, engine.status().sequence());
        assertEquals(status == 200 ? 1 : 0, snapshots.get());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/orders/1/cancel", SNAPSHOTS})
    void shouldTakeAnEmptyFormFromAProgramButNotFromAPage(final String path) throws IOException {
        final String form = "POST " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: 0\r\n"
            + "Content-Type: application/x-www-form-urlencoded\r\n";
        for (final String page : new String[] {"Origin: https://other.example", "Origin: null", "Sec-Fetch-Site: cross-site"}) {
            assertTrue(client.raw(form + page + "\r\n\r\n").startsWith("HTTP/1.1 403 "), page);
        }
        assertEquals(0, engine.status().sequence() + snapshots.get());
        assertTrue(client.raw(form + "\r\n").startsWith("HTTP/1.1 20"));
    }

    @Test
    void shouldAnswerAClientThatNamesNoHost() throws IOException {
        final String answer = client.raw("GET /health/leader HTTP/1.0\r\n\r\n"); // the check of a load balancer
        assertTrue(answer.startsWith("HTTP/1.1 200 "), answer);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/plain", "application/x-www-form-urlencoded", "multipart/form-data; boundary=x"})
    void shouldNotActOnAForm(final String type) throws IOException {
        for (final String path : new String[] {"/v1/commands", SNAPSHOTS}) {
            final String answer = client.raw("POST " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Type: " + type
                + "\r\nContent-Length: " + COMMAND.length() + "\r\n\r\n" + COMMAND);
            assertTrue(answer.startsWith("HTTP/1.1 415 "), answer);
        }
        assertEquals(0, engine.status().sequence() + snapshots.get());
    }

    @Test
    void shouldRefuseSettingsThatWouldNeverFit() {
        assertThrows(IllegalArgumentException.class, () -> new HttpContext().name("ledger.example:8711"));
        assertThrows(IllegalArgumentException.class, () -> new HttpContext().origin("office.example"));
        assertThrows(IllegalArgumentException.class, () -> new HttpContext().origin("https://office.example/"));
    }
}
