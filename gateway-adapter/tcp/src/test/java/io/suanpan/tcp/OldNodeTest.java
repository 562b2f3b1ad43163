package io.suanpan.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.suanpan.access.Wire;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.link.Dispatcher;
import io.suanpan.engine.ring.Await;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client sends no call to a node that is too old. */
class OldNodeTest {
    private volatile boolean hasCall;

    /** An empty answer stands for a node that does not know the question. */
    @ParameterizedTest
    @CsvSource({",", "1,", "1,9 0 9 0 0 6 1"})
    void shouldSendNothing(final String books, final String room) throws Exception {
        final Thread thread;
        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
            SuanpanClient client = SuanpanClient.connect("127.0.0.1:" + node.getLocalPort()).within(Duration.ofMillis(50))) {
            thread = new Thread(() -> serve(node, books, room));
            thread.start();
            Await.until("the client names the cause", () -> {
                final Outcome outcome = client.execute(Bank.pay(1, 2, 3).id(4));
                assertEquals(Outcome.Status.NOT_APPLIED, outcome.status());
                return outcome.text().contains(Dispatcher.TOO_OLD);
            });
        }
        thread.join();
        assertFalse(hasCall);
    }

    private void serve(final ServerSocket node, final String books, final String room) {
        while (!node.isClosed()) {
            try (Socket socket = node.accept()) {
                final DataInputStream in = new DataInputStream(socket.getInputStream());
                in.readFully(new byte[40]);
                socket.getOutputStream().write(ByteBuffer.allocate(40).order(ByteOrder.LITTLE_ENDIAN)
                    .putInt(Greetings.MAGIC).putInt(Greetings.VERSION).putInt(128).putInt(176).putInt(208).putInt(8190).array());
                final byte[] request = new byte[144];
                while (true) {
                    in.readFully(request);
                    final boolean isOfBooks = request[Wire.OPTIONS_OFFSET] == Wire.BOOKS;
                    if (!isOfBooks && request[Wire.OPTIONS_OFFSET] != Wire.ROOM) {
                        hasCall = true;
                    }
                    final String known = isOfBooks ? books : room;
                    final byte[] text = (known == null ? "unknown options" : known).getBytes(StandardCharsets.US_ASCII);
                    socket.getOutputStream().write(ByteBuffer.allocate(16 + text.length).order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(16 + text.length).putInt(known == null ? Wire.BAD_INPUT : isOfBooks ? Wire.SAME_BOOKS : Wire.RESULTS)
                        .put(request, 8, 8).put(text).array());
                }
            } catch (final IOException e) {
                // The client has gone, and may come back.
            }
        }
    }
}
