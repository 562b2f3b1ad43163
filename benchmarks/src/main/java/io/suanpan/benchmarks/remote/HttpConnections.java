package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.Order;
import io.suanpan.benchmarks.run.Answers;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.text.CommandWriter;
import io.suanpan.text.JsonBytes;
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
import java.util.Arrays;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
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
        long[] amounts;
        int operation;
        SocketChannel channel;
        volatile ResultHandler handler;
    }

    HttpConnections(final InetSocketAddress address) {
        this.address = address;
        this.headers = " HTTP/1.1\r\nHost: " + address.getHostString() + ':' + address.getPort() + "\r\nContent-Type: application/json"
            + LENGTH;
        try {
            this.selector = Selector.open();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        reader.setDaemon(true);
        reader.start();
    }

    /** Sends a batch of one order, or of transfers. */
    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        final int operation = CommandFrame.operation(batch.buffer(), 0);
        final String text = operation == Operation.TRANSFER.number() ? transfers(batch) : order(Order.of(batch, 0));
        final ByteBuffer request = ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
        Connection connection = free.poll();
        while (connection != null && !connection.channel.isOpen()) { // the node closes connections that are idle for long
            connection = free.poll();
        }
        try {
            connection = connection == null ? connect() : connection;
            connection.operation = operation;
            connection.amounts = new long[batch.count()];
            Arrays.setAll(connection.amounts, index -> CommandFrame.amount(batch.buffer(), index << CommandFrame.SHIFT));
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

    private String transfers(final CommandBatch batch) {
        final JsonBytes json = new JsonBytes(BYTES);
        if (batch.count() == 1) {
            CommandWriter.write(batch.buffer(), 0, json);
        } else {
            json.startArray();
            IntStream.range(0, batch.count()).forEach(index -> CommandWriter.write(batch.buffer(), index << CommandFrame.SHIFT, json));
            json.endArray();
        }
        return "POST /v1/commands" + headers + json.length() + "\r\n\r\n" + json;
    }

    private String order(final Order order) {
        final String number = "{\"number\":\"" + Order.number(order.id()) + "\",\"scope\":\"" + order.scope();
        final String body = order.original() != null ? number + "\"}" : number + "\",\"payer\":" + order.customer() + ",\"payee\":"
            + order.merchant() + ",\"amount\":" + order.amount() + ",\"rule\":\"" + Order.RULE + "\"}";
        final String path = order.original() == null ? "/v1/orders" : "/v1/orders/" + Order.number(order.original()) + "/refunds";
        return "POST " + path + headers + body.length() + "\r\n\r\n" + body;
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
            answers.begin(connection.operation, connection.amounts.length);
            int at = 0;
            for (final long amount : connection.amounts) {
                at = text.indexOf(RESULT, at) + RESULT.length();
                answers.add(ResultCode.valueOf(text.substring(at, text.indexOf('"', at)).toUpperCase(Locale.ROOT)), amount);
            }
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

    /** Length of head and body together; the largest integer = the head is not complete. */
    private static int wholeLength(final String text) {
        final int body = text.indexOf("\r\n\r\n") + 4;
        final int length = text.indexOf(LENGTH) + LENGTH.length();
        return body < 4 ? Integer.MAX_VALUE : body + Integer.parseInt(text, length, text.indexOf("\r\n", length), 10);
    }
}
