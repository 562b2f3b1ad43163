package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.run.Answers;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.text.CommandWriter;
import io.suanpan.text.JsonBytes;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/**
 * HTTP connection that stays open. It does as little as possible, because it shares the processor with the node: no
 * library, one write for each request, and a search for the few members that count.
 */
final class HttpCaller implements Caller {
    static final String LENGTH = "\r\nContent-Length: ";
    static final String RESULT = "\"result\":\"";

    private static final int BYTES = 4_096;

    private final Socket socket = new Socket();
    private final InputStream in;
    private final String head;
    private final JsonBytes json = new JsonBytes(BYTES);
    private final Answers answers = new Answers();
    private byte[] request = {};
    private byte[] response = new byte[BYTES];

    HttpCaller(final InetSocketAddress address) throws IOException {
        head = "POST /v1/commands HTTP/1.1\r\nHost: " + address.getHostString() + ':' + address.getPort()
            + "\r\nContent-Type: application/json" + LENGTH;
        socket.setTcpNoDelay(true);
        socket.connect(address);
        in = socket.getInputStream();
    }

    @Override
    public ResultBatch call(final CommandBatch batch) throws IOException {
        write(batch);
        final String text = read();
        if (!text.startsWith("HTTP/1.1 200 ")) {
            throw new IOException("the node answered: " + text);
        }
        answers.begin(CommandFrame.operation(batch.buffer(), 0), batch.count());
        int at = 0;
        for (int i = 0; i < batch.count(); i++) {
            at = text.indexOf(RESULT, at) + RESULT.length();
            answers.add(code(text, at), CommandFrame.amount(batch.buffer(), i << CommandFrame.SHIFT));
        }
        return answers.results();
    }

    static ResultCode code(final String text, final int start) {
        return text.startsWith("ok\"", start) ? ResultCode.OK
            : ResultCode.valueOf(text.substring(start, text.indexOf('"', start)).toUpperCase(Locale.ROOT));
    }

    private void write(final CommandBatch batch) throws IOException {
        json.clear();
        if (batch.count() == 1) {
            CommandWriter.write(batch.buffer(), 0, json);
        } else {
            json.startArray();
            for (int i = 0; i < batch.count(); i++) {
                CommandWriter.write(batch.buffer(), i << CommandFrame.SHIFT, json);
            }
            json.endArray();
        }
        final byte[] start = (head + json.length() + "\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1);
        final int length = start.length + json.length();
        if (request.length < length) {
            request = new byte[2 * length];
        }
        System.arraycopy(start, 0, request, 0, start.length);
        System.arraycopy(json.bytes(), 0, request, start.length, json.length());
        socket.getOutputStream().write(request, 0, length);
    }

    private String read() throws IOException {
        int length = 0;
        int whole = Integer.MAX_VALUE;
        while (length < whole) {
            if (length == response.length) {
                response = Arrays.copyOf(response, 2 * length);
            }
            final int more = in.read(response, length, response.length - length);
            if (more < 0) {
                throw new EOFException("the node has closed the connection");
            }
            length += more;
            if (whole == Integer.MAX_VALUE) {
                whole = wholeLength(new String(response, 0, length, StandardCharsets.ISO_8859_1));
            }
        }
        return new String(response, 0, length, StandardCharsets.ISO_8859_1);
    }

    /** Length of head and body together; the largest integer = the head is not complete. */
    static int wholeLength(final String text) {
        final int body = text.indexOf("\r\n\r\n") + 4;
        final int length = text.indexOf(LENGTH) + LENGTH.length();
        return body < 4 ? Integer.MAX_VALUE : body + Integer.parseInt(text, length, text.indexOf("\r\n", length), 10);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
