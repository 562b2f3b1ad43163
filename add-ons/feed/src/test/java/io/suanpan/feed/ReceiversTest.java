package io.suanpan.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.suanpan.standalone.notes.FeedNotes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Webhooks with the limits and faults of ordinary servers. In an answer, '|' stands for the end of a line. */
class ReceiversTest {
    private static final String EMPTY = " -|Content-Length: 0||";
    private static final String OK = 200 + EMPTY;
    private static final String LENGTH = "Content-Length: ";

    @TempDir
    private static Path data;

    private static List<JsonNode> all;

    private final List<JsonNode> taken = new CopyOnWriteArrayList<>();
    private final List<Integer> sizes = new CopyOnWriteArrayList<>();

    @TempDir
    private Path home;

    private ServerSocket server;

    private interface Receiver {
        /** Returns the answer from its status on; empty = the connection is closed. */
        String answer(List<String> head, JsonNode events) throws IOException;
    }

    @BeforeAll
    static void pay() {
        try (TestBooks books = new TestBooks(data, "")) {
            books.fill(1);
        }
        all = RunningFeed.once(data, "").stream().map(Events::parse).toList();
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {413 + EMPTY, 500 + EMPTY, ""})
    void shouldShrinkArraysThatAreRefused(final String refusal) throws IOException {
        deliverAll("--batch 100", (head, events) -> events.size() > 60 ? refusal : OK);
    }

    @Test
    void shouldReportARefusedEventAndPassItOnlyWhenItIsSetAside() throws IOException {
        final JsonNode bad = all.get(0);
        final String id = bad.get("id").asText();
        final String options = serve((head, events) -> !events.get(0).equals(bad) ? OK
            : (refusedEvents() == 1 && sizes.size() == 4 ? 410 : 422) + EMPTY) + " --once --batch 1";
        assertTrue(new RunningFeed(data, options).awaitEnd().contains("410"));
        assertEquals(List.of(), taken);
        assertEquals("", new RunningFeed(data, options + " --set-aside " + id + ',' + all.get(1).get("id").asText()).awaitEnd());
        assertEquals(all.subList(1, all.size()), taken);
        final Path file = home.resolve("refused").resolve(id + ".json");
        assertEquals(bad, Events.parse(Files.readString(file)));
        assertEquals(1, refusedEvents());
        Files.delete(file);
        assertEquals("", new RunningFeed(data, options).awaitEnd());
        assertEquals(0, refusedEvents());
    }

    @ParameterizedTest
    @ValueSource(ints = {502, 503, 504})
    void shouldSetNoEventAsideWhileTheReceiverIsAway(final int status) throws IOException {
        deliverAll("--batch 1 --set-aside " + all.get(0).get("id").asText(), (head, events) -> sizes.size() == 1 ? status + EMPTY : OK);

        assertFalse(Files.exists(home.resolve("refused")));
    }

    private static int refusedEvents() {
        return new FeedNotes(data).list().get(0).refused();
    }

    @Test
    void shouldGrowArraysAgain() throws IOException {
        deliverAll("--batch 8", (head, events) -> sizes.size() == 1 ? 413 + EMPTY : OK);

        assertEquals(List.of(8, 4), sizes.subList(0, 2));
        assertTrue(sizes.lastIndexOf(8) > 0, sizes::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"204 -|Content-Length: 2||ok", "204 -|Transfer-Encoding: chunked||0||", "200 -|Content-Length: 9||ok",
        "202 -||", "299 -|Transfer-Encoding: chunked||no chunk|"})
    void shouldCountEverySuccessWhateverItsBody(final String answer) throws IOException {
        deliverAll("--batch 10000", (head, events) -> taken.contains(events.get(0)) ? 410 + EMPTY : answer);
    }

    @Test
    void shouldFollowARedirectOnlyOnTheSameServer() throws IOException {
        deliverAll("--batch 10000", (head, events) -> switch (head.get(0)) {
            case "POST /events HTTP/1.1" -> "307 -|Content-Length: 0|Location: "
                + (sizes.size() == 1 ? "http://localhost:" + server.getLocalPort() + "/foreign||" : "/events/||");
            case "POST /events/ HTTP/1.1" -> OK;
            default -> 410 + EMPTY;
        });
    }

    @Test
    void shouldGoOnAfterAHeartbeatThatIsNotUnderstood() throws IOException {
        final List<JsonNode> refused = new CopyOnWriteArrayList<>();
        final String options = serve((head, event) -> {
            refused.add(event);
            return 400 + EMPTY;
        });
        try (RunningFeed feed = new RunningFeed(data, options + " --from now --heartbeat 1")) {
            feed.await("a second heartbeat arrives", () -> refused.stream().distinct().count() > 1);
        }
    }

    @Test
    void shouldSendHeadersAndReadThemAgainAfterARefusal() throws IOException {
        final Path file = Files.writeString(home.resolve("headers"), "# shop\r\n\r\nAuthorization: Bearer old\r\nX-Api-Key:a:b\r\n");
        final AtomicInteger refusals = new AtomicInteger();
        deliverAll("--batch 10000 --headers " + file, (head, events) -> {
            if (head.containsAll(List.of("Authorization: Bearer old", "X-Api-Key: a:b")) && refusals.incrementAndGet() == 1) {
                Files.writeString(file, "Authorization: Bearer new");
                return 401 + EMPTY;
            }
            return head.contains("Authorization: Bearer new") ? OK : 410 + EMPTY;
        });
        for (final String line : List.of("Bearer hidden", "Webhook-Id: hidden", "Host: hidden", "Key: hidden茶")) {
            final String message = new RunningFeed(data, options() + " --once --headers " + Files.writeString(file, line)).awaitEnd();
            assertTrue(message.contains("line 1"), message);
            assertFalse(message.contains("hidden"), message);
        }
    }

    private void deliverAll(final String more, final Receiver receiver) throws IOException {
        assertEquals("", new RunningFeed(data, serve(receiver) + " --once " + more).awaitEnd());
        assertEquals(all, taken);
    }

    private String options() {
        return "--state " + home + " --to http://127.0.0.1:" + server.getLocalPort() + "/events";
    }

    private String serve(final Receiver receiver) throws IOException {
        server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        new Thread(() -> {
            while (!server.isClosed()) {
                try (Socket socket = server.accept()) {
                    exchange(socket, receiver);
                } catch (final IOException e) {
                    // The feed has closed the connection, or the test the server.
                }
            }
        }).start();
        return options();
    }

    private void exchange(final Socket socket, final Receiver receiver) throws IOException {
        final BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
        final List<String> head = new ArrayList<>();
        byte[] body = {};
        for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
            head.add(line);
            body = line.startsWith(LENGTH) ? new byte[Integer.parseInt(line.substring(LENGTH.length()))] : body;
        }
        for (int i = 0; i < body.length; i++) {
            body[i] = (byte) in.read();
        }
        final JsonNode events = Events.parse(new String(body, StandardCharsets.UTF_8));
        sizes.add(events.size());
        final String answer = receiver.answer(head, events);
        if (answer.startsWith("2")) {
            events.forEach(taken::add);
        }
        if (!answer.isEmpty()) {
            socket.getOutputStream().write(
                ("HTTP/1.1 " + answer).replace(" -|", " -|Connection: close|").replace("|", "\r\n").getBytes(StandardCharsets.UTF_8));
            in.read(); // the connection stays open for as long as the feed wants
        }
    }
}
