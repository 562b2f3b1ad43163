package io.suanpan.iso8583;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.ring.Await;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/** Connection of a switch in a test. One byte is one character. */
final class Link implements AutoCloseable {
    private final Socket socket;

    Link(final Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(Await.DEADLINE_S));
        socket.setTcpNoDelay(true);
    }

    static String framed(final String message) {
        return "" + (char) (message.length() >> 8) + (char) (message.length() & 0xFF) + message;
    }

    void send(final String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    String read(final int bytes) throws IOException {
        return new String(socket.getInputStream().readNBytes(bytes), StandardCharsets.ISO_8859_1);
    }

    String receive() throws IOException {
        final String length = read(2);
        return length + read(length.charAt(0) << 8 | length.charAt(1));
    }

    /** Sends a request of the conversation, and expects its response as the next one. */
    void play(final String title) throws IOException {
        send(Step.named(title).request());
        assertEquals(Step.named(title).response(), receive(), title);
    }

    /** Sends a payment or reversal and returns field 39, which stands before the terminal. */
    String code(final String request) throws IOException {
        send(request);
        final String response = receive();
        return response.substring(response.indexOf("TILL") - 2, response.indexOf("TILL"));
    }

    void assertClosedAfter(final String bytes) throws IOException {
        String received;
        try {
            send(bytes);
            received = read(1);
        } catch (final SocketException | SSLException e) {
            received = "";
        }
        assertEquals("", received);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
