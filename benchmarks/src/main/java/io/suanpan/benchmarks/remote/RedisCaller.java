package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultCode;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Connection to Redis. A batch of payments is one call of the script; other commands of a batch are sent together, before
 * the first answer is read.
 */
final class RedisCaller extends RivalCaller {
    private static final String ORDER_SCRIPT = RivalTarget.text("redis-orders.lua");
    private static final int ARGUMENTS = 4;

    private final int accounts;
    private final Socket socket;
    private final InputStream in;
    private final StringBuilder request = new StringBuilder();
    private final String orderScript;

    RedisCaller(final int port, final int accounts) throws IOException {
        this.accounts = accounts;
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream());
        command("SCRIPT", "LOAD", ORDER_SCRIPT);
        send();
        orderScript = (String) read();
    }

    @Override
    void open(final CommandBatch batch) throws IOException {
        for (int i = 0; i < batch.count(); i++) {
            final int offset = i << CommandFrame.SHIFT;
            command("HSET", "a" + CommandFrame.idLo(batch.buffer(), offset), "d", "0", "c", "0", "l",
                Long.toString(CommandFrame.creditLimit(batch.buffer(), offset)));
        }
        send();
        for (int i = 0; i < batch.count(); i++) {
            read();
            answers.add(ResultCode.OK);
        }
    }

    @Override
    void look(final CommandBatch batch) throws IOException {
        for (int i = 0; i < batch.count(); i++) {
            command("HMGET", "a" + CommandFrame.idLo(batch.buffer(), i << CommandFrame.SHIFT), "d", "c");
        }
        send();
        for (int i = 0; i < batch.count(); i++) {
            final List<?> balances = (List<?>) read();
            answers.addAccount(CommandFrame.idLo(batch.buffer(), i << CommandFrame.SHIFT), Long.parseLong((String) balances.get(0)),
                Long.parseLong((String) balances.get(1)));
        }
    }

    @Override
    void order(final CommandBatch batch) throws IOException {
        request.append('*').append(3 + ARGUMENTS * batch.count()).append("\r\n");
        arguments("EVALSHA", orderScript, "0");
        for (int i = 0; i < batch.count(); i++) {
            final LoadOrder order = LoadOrder.of(batch, i);
            if (order.original() == null) {
                arguments(LoadOrder.number(order.id()), Long.toString(order.customer()), Long.toString(order.merchant()),
                    Long.toString(order.amount()));
            } else {
                arguments(LoadOrder.number(order.id()), LoadOrder.number(order.original()), "", "");
            }
        }
        send();
        final List<?> results = (List<?>) read();
        for (int i = 0; i < batch.count(); i++) {
            answers.add(ResultCode.valueOf((String) results.get(i)));
        }
    }

    @Override
    boolean finds(final LoadOrder order) throws IOException {
        command("GETRANGE", "o" + LoadOrder.number(order.id()), "0", "-1"); // empty for an unknown key
        send();
        return ((String) read()).matches("(paid|refunded) " + order.customer() + ' ' + order.merchant() + ' ' + order.amount() + " .*");
    }

    @Override
    long transfers() throws IOException {
        command("DBSIZE");
        send();
        return Math.max(0, (long) read() - accounts);
    }

    private void command(final String... words) {
        request.append('*').append(words.length).append("\r\n");
        arguments(words);
    }

    private void arguments(final String... words) {
        for (final String word : words) {
            request.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
        }
    }

    private void send() throws IOException {
        socket.getOutputStream().write(request.toString().getBytes(StandardCharsets.ISO_8859_1));
        request.setLength(0);
    }

    /** Reads a text, a number or a list. */
    private Object read() throws IOException {
        final int type = in.read();
        final String line = readLine();
        return switch (type) {
            case '+' -> line;
            case ':' -> Long.parseLong(line);
            case '$' -> {
                final byte[] text = in.readNBytes(Integer.parseInt(line) + 2);
                yield new String(text, 0, text.length - 2, StandardCharsets.ISO_8859_1);
            }
            case '*' -> {
                final List<Object> list = new ArrayList<>();
                for (int left = Integer.parseInt(line); left > 0; left--) {
                    list.add(read());
                }
                yield list;
            }
            default -> throw new IOException("Redis answered: " + line);
        };
    }

    private String readLine() throws IOException {
        final StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\r'; c = in.read()) {
            if (c < 0) {
                throw new EOFException("Redis has closed the connection");
            }
            line.append((char) c);
        }
        in.skipNBytes(1);
        return line.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
