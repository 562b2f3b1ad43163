package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.run.Answers;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * HTTP connections that stay open, each with one request at a time, as most gateways send them. It opens one whenever none is free. The
 * submitting thread writes the request, and one thread reads all answers. Both do little, because they share the processor with the node.
 */
final class HttpConnections implements Submitter, AutoCloseable {
    private static final int BYTES = 4_096;
    private static final String LENGTH = "\r\nContent-Length: ";
    private static final String RESULT = "\"result\":\"";

    private final InetSocketAddress address;
    private final String headers;
    private final Selector selector;
    private final Queue<Connection> free = new ConcurrentLinkedQueue<>();
    private final Answers answers = new Answers();
    private final Thread reader = new Thread(this::read, "bench-http");
    private volatile boolean isClosed;

    /** Connection with its buffer. The submitting thread owns it until it sets the handler, and then the reader. */
    private static final class Connection {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        SocketChannel channel;
        volatile ResultHandler handler;
    }

    HttpConnections(final InetSocketAddress address) {
        this.address = address;
        this.headers = " HTTP/1.1\r\nHost: " + address.getHostString() + ':' + address.getPort();
        try {
            this.selector = Selector.open();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        reader.setDaemon(true);
        reader.start();
    }

    /** Sends a batch of one call. */
    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        final ByteBuffer request = ByteBuffer.wrap(request(LoadOrder.of(batch, 0)).getBytes(StandardCharsets.ISO_8859_1));
        Connection connection = free.poll();
        while (connection != null && !connection.channel.isOpen()) { // the node closes connections that are idle for long
            connection = free.poll();
        }
        try {
            connection = connection == null ? connect() : connection;
            connection.handler = handler;
            while (request.hasRemaining()) {
                connection.channel.write(request);
            }
            return Submission.ACCEPTED;
        } catch (final IOException e) {
            if (connection != null) {
                connection.handler = null;
            }
            return Submission.STOPPED;
        }
    }

    @Override
    public void close() {
        isClosed = true;
        selector.wakeup();
    }

    private String request(final LoadOrder order) {
        final String number = LoadOrder.number(order.id());
        final String names = "{\"number\":\"" + number + "\",\"scope\":\"" + order.scope() + '"';
        return switch (order.kind()) {
            case PAY, CART, DECLINE, REPEAT, REPEAT_OLD -> post("", names + sale(order) + '}');
            case AUTHORIZE -> post("", names + sale(order) + ",\"capture\":false,\"timeout_s\":" + LoadOrder.HOLD_SECONDS + '}');
            case CAPTURE -> post('/' + LoadOrder.number(order.original()) + "/captures", names + '}');
            case CANCEL -> post('/' + number + "/cancel?scope=" + order.scope(), "");
            case REFUND, REFUND_OLD -> post('/' + LoadOrder.number(order.original()) + "/refunds", names + '}');
            case READ_OLD -> "GET /v1/orders/" + number + "?scope=" + order.scope() + headers + "\r\n\r\n";
        };
    }

    private static String sale(final LoadOrder order) {
        final String payees = order.kind() != CallKind.CART ? "\"payee\":" + order.merchant()
            : IntStream.range(0, LoadOrder.SELLERS)
                .mapToObj(seller -> "{\"account\":" + (order.merchant() + seller)
                    + ",\"amount\":" + order.amount() / LoadOrder.SELLERS + '}')
                .collect(Collectors.joining(",", "\"payees\":[", "]"));
        return ",\"payer\":" + order.customer() + ',' + payees + ",\"amount\":" + order.amount() + ",\"rule\":\"" + LoadOrder.RULE + '"';
    }

    private String post(final String path, final String body) {
        return "POST /v1/orders" + path + headers + "\r\nContent-Type: application/json" + LENGTH + body.length() + "\r\n\r\n" + body;
    }

    private Connection connect() throws IOException {
        final Connection connection = new Connection();
        connection.channel = SocketChannel.open(address).setOption(StandardSocketOptions.TCP_NODELAY, true);
        connection.channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, connection);
        selector.wakeup();
        return connection;
    }

    private void read() {
        try (selector) {
            while (!isClosed) {
                selector.select(key -> read((Connection) key.attachment()));
            }
            selector.keys().forEach(key -> CloseHelper.quietClose(key.channel()));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read(final Connection connection) {
        final ResultHandler handler = connection.handler;
        try {
            if (connection.channel.read(connection.bytes) < 0 || handler == null) {
                throw new EOFException("the node has closed the connection");
            }
            final String text = new String(connection.bytes.array(), 0, connection.bytes.position(), StandardCharsets.ISO_8859_1);
            if (text.length() < wholeLength(text)) {
                connection.bytes = ByteBuffer.allocate(2 * text.length() + BYTES).put(connection.bytes.flip());
                return;
            }
            if (!text.startsWith("HTTP/1.1 200 ")) {
                throw new IOException("the node answered: " + text);
            }
            final int at = text.indexOf(RESULT) + RESULT.length();
            answers.begin(1).add(ResultCode.valueOf(text.substring(at, text.indexOf('"', at)).toUpperCase(Locale.ROOT)),
                figure(text, "\"reserved\":"), figure(text, "\"captured\":"), figure(text, "\"fee\":"), figure(text, "\"refunded\":"));
            connection.bytes.clear();
            connection.handler = null;
            free.add(connection);
            handler.onResults(answers.results());
        } catch (final IOException e) {
            CloseHelper.quietClose(connection.channel);
            if (handler != null) {
                handler.onUnknown(e);
            }
        }
    }

    /** First value of a field; 0 = the answer lacks it. */
    private static long figure(final String text, final String field) {
        final int start = text.indexOf(field);
        long value = 0;
        for (int at = start + field.length(); start >= 0 && Character.isDigit(text.charAt(at)); at++) {
            value = 10 * value + text.charAt(at) - '0';
        }
        return value;
    }

    /** Length of head and body together; the largest integer = the head is not complete. */
    private static int wholeLength(final String text) {
        final int body = text.indexOf("\r\n\r\n") + 4;
        final int length = text.indexOf(LENGTH) + LENGTH.length();
        return body < 4 ? Integer.MAX_VALUE : body + Integer.parseInt(text, length, text.indexOf("\r\n", length), 10);
    }
}
