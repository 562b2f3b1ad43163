package io.suanpan.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.StubNode;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ring.LedgerProgress;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Resources by path, in all spellings, and the answer that a client gets when a resource fails. No request may reach
 * the engine.
 */
@Timeout(60)
class HttpPathsTest {
    private static final String BROKEN = "/v1/broken";

    @AutoClose
    private final Suanpan engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(10).holds(10)));
    private HttpDoor door;
    private DoorClient client;

    /** Resource that fails with details that a client must not see. */
    private static final class Broken implements HttpResource {
        @Override
        public HttpAnswer look() {
            throw new IllegalStateException("/secret/journal is gone");
        }

        @Override
        public void act(final String query, final Consumer<HttpAnswer> whenDone) {
            look();
        }
    }

    /** Resource that answers the paths below it with what they are. */
    private static final class Shelf implements HttpResource {
        @Override
        public HttpAnswer look() {
            return new HttpAnswer(200, "{}".getBytes(US_ASCII));
        }

        @Override
        public HttpAnswer look(final String below) {
            return below.equals("none") ? null : new HttpAnswer(200, "text/plain", ("below " + below).getBytes(US_ASCII));
        }

        @Override
        public void act(final String query, final Consumer<HttpAnswer> whenDone) {
            whenDone.accept(look());
        }
    }

    @BeforeEach
    void open() throws IOException {
        final SuanpanStatus status = (SuanpanStatus) Proxy.newProxyInstance(SuanpanStatus.class.getClassLoader(),
            new Class<?>[] {SuanpanStatus.class}, (proxy, method, arguments) -> switch (method.getName()) {
                case "isRunning" -> true;
                case "fault" -> null;
                case "ledger" -> LedgerProgress.Reading.of(0, 0, 0);
                default -> 0L;
            });
        door = new HttpDoor(new HttpContext().port(0).resource(BROKEN, new Broken()).resource("/v1/shelf", new Shelf()),
            new StubNode(engine, "memory", (batch, handler) -> {
                throw new IllegalStateException("/secret/engine was reached");
            }, status));
        door.open();
        client = new DoorClient(door.port());
    }

    @AfterEach
    void close() {
        door.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/accounts/../commands", "/v1/%63ommands", "/v1/./commands", "/v1/%2e/commands", "/v1//commands",
        "//v1/commands", "/v1/commands;x=1", "/v1;x/commands", "/v1%2Fcommands", "/v1/comm%61nds", "/x/%2e%2e/v1/commands",
        "/v1/commands%20"})
    void shouldHaveOneSpellingForEachPath(final String path) throws IOException {
        for (final String method : new String[] {"POST", "GET", "OPTIONS", "DELETE", "BREW"}) {
            final String answer = raw(method, path);
            assertTrue(answer.startsWith("HTTP/1.1 400 "), answer);
            assertTrue(answer.contains("\"type\":\"urn:problem:suanpan:bad_path\""), answer);
        }
        assertTrue(raw("HEAD", path).startsWith("HTTP/1.1 400 "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "/v1/commands | GET | 405 | Allow: POST",
        "/v1/commands | HEAD | 405 | Allow: POST",
        "/v1/commands | OPTIONS | 405 | Allow: POST",
        "/v1/commands | BREW | 405 | Allow: POST",
        "/v1/commands | post | 405 | Allow: POST",
        "/v1/accounts/1 | OPTIONS | 405 | Allow: GET, HEAD",
        "/v1/broken | PUT | 405 | Allow: GET, HEAD, POST",
        "/health/live | TRACE | 405 | Allow: GET, HEAD",
        "/v1/commands/ | POST | 404 | not_found",
        "/v1/Commands | POST | 404 | not_found",
        "/v1/commands.json | POST | 404 | not_found",
        "/v1/shelf/1/b.sst/3 | GET | 200 | below 1/b.sst/3",
        "/v1/shelf/1/b.sst/3 | POST | 404 | not_found",
        "/v1/shelf/none | GET | 404 | not_found",
        "/v1/shelf/../x | GET | 400 | bad_path",
        "/v1/broken/1 | GET | 404 | not_found",
        "/v1/shelves/1 | GET | 404 | not_found",
        "/v1/commands? | POST | 400 | is not a parameter of this path",
        "/v1/commands#x | POST | 400 | http_400",
        "* | OPTIONS | 400 | bad_path"})
    void shouldAnswerEveryMethod(final String path, final String method, final int status, final String part) throws IOException {
        final String answer = raw(method, path);
        assertTrue(answer.startsWith("HTTP/1.1 " + status + ' '), answer);
        assertTrue(answer.contains(part), answer);
    }

    @Test
    void shouldKeepTheCauseOfAFaultToTheLog() throws IOException {
        for (final String answer : new String[] {raw("GET", BROKEN), raw("POST", BROKEN), raw("GET", "/v1/accounts/1")}) {
            assertTrue(answer.startsWith("HTTP/1.1 500 "), answer);
            assertTrue(answer.contains("see the node's log for the cause"), answer);
            assertTrue(answer.contains("\"applied\":\"unknown\""), answer);
            assertFalse(answer.contains("secret") || answer.contains("Exception"), answer);
        }
        assertTrue(client.get("/metrics").body().contains("suanpan_http_responses_total{status=\"500\"} 3.0"));
    }

    private String raw(final String method, final String path) throws IOException {
        return client.raw(method + ' ' + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Type: application/json\r\n"
            + "Content-Length: 2\r\n\r\n[]");
    }
}
