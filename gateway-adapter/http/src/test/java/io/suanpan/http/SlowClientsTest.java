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
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients that keep a connection busy without making progress: their memory and their time are limited. */
@Timeout(120)
class SlowClientsTest {
    private static final String HEAD = "POST /v1/commands HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: ";
    private static final String COMMAND = "{'op':'lookup_account','id':1}";
    private static final int LONG_MS = 600_000;
    private static final int SHORT_MS = 300;
    private static final int BETWEEN_BYTES_MS = 10;

    private final List<Socket> sockets = new ArrayList<>();
    private Suanpan engine;
    private HttpDoor door;
    private DoorClient client;

    @BeforeEach
    void openEngine() {
        engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(100).holds(10)));
    }

    @AfterEach
    void close() throws IOException {
        for (final Socket socket : sockets) {
            socket.close();
        }
        door.close();
        engine.close();
    }

    @Test
    void shouldCountWhatHasComeNotWhatIsAnnounced() throws IOException {
        open(new HttpContext().idleTimeoutMs(LONG_MS).requests(1));
        for (int i = 0; i < 16; i++) {
            send(HEAD + 4 * 1024 * 1024 + "\r\n\r\n[");
        }
        assertEquals(200, client.post(COMMAND + " ".repeat(1_000_000)).statusCode());
        assertTrue(client.get("/metrics").body().contains("suanpan_http_queued_bytes 0.0"));
    }

    @Test
    void shouldHaveSlowOnesMakeRoomForOthers() throws IOException {
        open(new HttpContext().idleTimeoutMs(LONG_MS).queuedBytes(100_000));
        send(HEAD + 200_000 + "\r\n\r\n" + " ".repeat(100_000));
        final String large = COMMAND + " ".repeat(90_000);
        assertEquals(200, client.post(COMMAND).statusCode());
        HttpResponse<String> answer = client.post(large);
        while (answer.statusCode() == 503) {
            answer = client.post(large);
        }
        assertEquals(200, answer.statusCode());
    }

    @Test
    void shouldEndABodyThatTrickles() throws IOException {
        open(new HttpContext().idleTimeoutMs(SHORT_MS));
        do { // on a slow machine, the headers may be what took too long
            trickle(HEAD + "100000\r\n\r\n");
        } while (!client.get("/metrics").body().contains("suanpan_http_responses_total{status=\"408\"}"));
    }

    @Test
    void shouldEndHeadersThatTrickle() throws IOException {
        open(new HttpContext().idleTimeoutMs(SHORT_MS).headerBytes(1024 * 1024));
        trickle("GET /health/live HTTP/1.1\r\nX-Slow: ");
        assertEquals(200, client.get("/health/live").statusCode());
    }

    @Test
    void shouldEndWhoDoesNotTakeItsAnswers() throws IOException {
        open(new HttpContext().idleTimeoutMs(SHORT_MS));
        final Socket socket = send("");
        final byte[] request = "GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII);
        assertThrows(SocketException.class, () -> {
            while (true) {
                socket.getOutputStream().write(request);
            }
        });
        assertEquals(200, client.get("/health/live").statusCode());
    }

    @Test
    void shouldLetOthersInWhereIdleOnesHoldAllConnections() throws IOException {
        open(new HttpContext().idleTimeoutMs(LONG_MS).connections(4));
        for (int i = 0; i < 4; i++) {
            send("GET /health/live HTTP/1.1\r\nX-Slow: ");
        }
        int status = 0;
        while (status != 200) {
            try {
                status = client.get("/health/live").statusCode();
            } catch (final IllegalStateException e) {
                // On a slow machine this client, too, may take longer than one has while all connections are taken.
            }
        }
    }

    private void open(final HttpContext context) throws IOException {
        door = new HttpDoor(context.port(0), new Node(engine, Durability.MEMORY));
        door.open();
        client = new DoorClient(door.port());
    }

    private Socket send(final String text) throws IOException {
        final Socket socket = new Socket(InetAddress.getLoopbackAddress(), door.port());
        sockets.add(socket);
        socket.getOutputStream().write(text.getBytes(US_ASCII));
        return socket;
    }

    /** Sends single bytes until the other side ends the connection. */
    private void trickle(final String start) throws IOException {
        final Socket socket = send(start);
        socket.setSoTimeout(BETWEEN_BYTES_MS);
        final InputStream in = socket.getInputStream();
        final OutputStream out = socket.getOutputStream();
        boolean isOpen = true;
        while (isOpen) {
            try {
                isOpen = in.read() >= 0;
            } catch (final SocketTimeoutException e) {
                isOpen = isSent(out);
            } catch (final SocketException e) {
                isOpen = false;
            }
        }
    }

    private static boolean isSent(final OutputStream out) throws IOException {
        try {
            out.write(' ');
            return true;
        } catch (final SocketException e) {
            return false;
        }
    }
}
