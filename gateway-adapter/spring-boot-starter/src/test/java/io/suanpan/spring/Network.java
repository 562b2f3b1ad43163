package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.suanpan.client.SuanpanClient;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Proxy between a client and a node that loses messages. It tells the client of a loss with a refusal that the client
 * does not repeat. So the starter gets no judgement of the ledger, as after a timeout, and no test waits for a deadline.
 */
final class Network implements AutoCloseable {
    private static final int GREETING_BYTES = 40;
    private static final int HEADER_BYTES = 16;
    private static final int OPERATION = HEADER_BYTES + 8;
    private static final int FIRST_READ = 20;
    private static final short NOT_ALLOWED = 6;

    final SuanpanClient client;
    final AtomicInteger lost = new AtomicInteger();
    volatile BooleanSupplier losesAnswer = () -> false;
    /** Whether to keep requests that write, until {@link #deliverLate}. */
    volatile boolean delaysWrites;
    volatile int nodePort;
    private final Queue<byte[]> delayed = new LinkedBlockingQueue<>();
    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile byte[] greeting;

    Network(final int nodePort) throws IOException {
        this.nodePort = nodePort;
        threads.execute(this::accept);
        client = SuanpanClient.connect("127.0.0.1:" + server.getLocalPort()).within(Duration.ofMinutes(5));
    }

    /** Closes the client, so that another one can have the only connection. Returns the address. */
    String handOver() {
        client.close();
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Lets the delayed requests reach the node, and waits until it has applied them. */
    void deliverLate() throws IOException {
        assertFalse(delayed.isEmpty());
        try (Socket node = new Socket(InetAddress.getLoopbackAddress(), nodePort)) {
            node.getOutputStream().write(greeting);
            read(node.getInputStream(), GREETING_BYTES);
            while (!delayed.isEmpty()) {
                node.getOutputStream().write(delayed.remove());
                message(node.getInputStream());
            }
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
        server.close();
        threads.shutdown();
    }

    private void accept() {
        while (!server.isClosed()) {
            try (Socket caller = server.accept(); Socket node = new Socket(InetAddress.getLoopbackAddress(), nodePort)) {
                caller.setTcpNoDelay(true);
                node.setTcpNoDelay(true);
                greeting = read(caller.getInputStream(), GREETING_BYTES);
                node.getOutputStream().write(greeting);
                write(caller, read(node.getInputStream(), GREETING_BYTES));
                threads.execute(() -> answers(node, caller));
                requests(caller, node);
            } catch (final IOException e) {
                // One side has closed. The client connects again.
            }
        }
    }

    private void requests(final Socket caller, final Socket node) throws IOException {
        final InputStream in = new BufferedInputStream(caller.getInputStream());
        while (true) {
            final ByteArrayOutputStream passed = new ByteArrayOutputStream();
            do {
                final byte[] request = message(in);
                if (delaysWrites && isCall(request) && request[OPERATION] < FIRST_READ) {
                    delayed.add(request);
                    write(caller, loss(request));
                } else {
                    passed.write(request);
                }
            } while (in.available() > 0);
            passed.writeTo(node.getOutputStream());
        }
    }

    /** Whether a request or an answer is not the client's own question about the books, whose number is -1. */
    private static boolean isCall(final byte[] message) {
        return ByteBuffer.wrap(message).getLong(Long.BYTES) != -1;
    }

    private void answers(final Socket node, final Socket caller) {
        try (caller) {
            final InputStream in = new BufferedInputStream(node.getInputStream());
            while (true) {
                final ByteArrayOutputStream passed = new ByteArrayOutputStream();
                do {
                    final byte[] answer = message(in);
                    passed.write(isCall(answer) && losesAnswer.getAsBoolean() ? loss(answer) : answer);
                } while (in.available() > 0);
                write(caller, passed.toByteArray());
            }
        } catch (final IOException e) {
            // One side has closed. The client connects again.
        }
    }

    private byte[] loss(final byte[] message) {
        lost.incrementAndGet();
        return ByteBuffer.wrap(Arrays.copyOf(message, HEADER_BYTES)).order(ByteOrder.LITTLE_ENDIAN).putInt(HEADER_BYTES).putInt(NOT_ALLOWED)
            .array();
    }

    private synchronized void write(final Socket caller, final byte[] bytes) throws IOException {
        caller.getOutputStream().write(bytes);
    }

    private static byte[] message(final InputStream from) throws IOException {
        final byte[] start = read(from, Integer.BYTES);
        final int length = ByteBuffer.wrap(start).order(ByteOrder.LITTLE_ENDIAN).getInt();
        return ByteBuffer.allocate(length).put(start).put(read(from, length - start.length)).array();
    }

    private static byte[] read(final InputStream from, final int length) throws IOException {
        final byte[] bytes = new byte[length];
        new DataInputStream(from).readFully(bytes);
        return bytes;
    }
}
