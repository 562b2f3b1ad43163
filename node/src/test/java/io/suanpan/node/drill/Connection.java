package io.suanpan.node.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/** Client of a node's TCP port that hides nothing: it repeats no request, and returns whole results. One thread. */
@SuppressWarnings("ByteBufferBackingArray") // each buffer is a whole array
final class Connection implements AutoCloseable {
    private static final int GREETING_BYTES = 40;
    private static final int HEADER_BYTES = 16;
    /** Overloaded, takes no commands, stops, unknown. */
    private static final Set<Integer> TRY_AGAIN = Set.of(2, 3, 4, 5);

    private final RowMemory rows = new RowMemory(1 << 13);
    private final int port;

    private Socket socket;

    Connection(final int port) {
        this.port = port;
    }

    /** Sends a batch once. Returns no results if it must be sent again. */
    List<Result> send(final CommandBatch batch) {
        final int bytes = batch.count() * CommandFrame.BYTES;
        final ByteBuffer request = buffer(HEADER_BYTES + bytes).putInt(HEADER_BYTES + bytes).putInt(batch.count());
        batch.buffer().getBytes(0, request.array(), HEADER_BYTES, bytes);
        try {
            if (socket == null) {
                connect();
            }
            socket.getOutputStream().write(request.array());
            return answer();
        } catch (final IOException e) {
            close();
            return List.of();
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(socket);
        socket = null;
    }

    private void connect() throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.getOutputStream().write(buffer(GREETING_BYTES).put("SPTP".getBytes(StandardCharsets.UTF_8)).putShort((short) 1).array());
        assertEquals(0, read(GREETING_BYTES).getShort(6), "greeting");
    }

    private List<Result> answer() throws IOException {
        final ByteBuffer header = read(HEADER_BYTES);
        final byte[] body = read(header.getInt() - HEADER_BYTES).array();
        final int status = header.getShort();
        if (TRY_AGAIN.contains(status)) {
            return List.of();
        }
        assertEquals(0, status, () -> new String(body, StandardCharsets.UTF_8));
        final ResultBatch results = new ResultBatch(rows);
        final int firstRow = results.frames().wrap(new UnsafeBuffer(body), header.getShort()).bytes();
        rows.buffer().putBytes(0, body, firstRow, body.length - firstRow);
        int row = 0;
        for (int i = 0; i < results.count(); i++) {
            if (results.hasRows(i)) { // the protocol does not say where the rows of a cart's call begin
                ResultFrame.rowPosition(results.frames().buffer(), results.frames().offset(i), row);
                row += results.rows(i).count();
            }
        }
        return results.toList();
    }

    private ByteBuffer read(final int bytes) throws IOException {
        final ByteBuffer read = buffer(bytes);
        new DataInputStream(socket.getInputStream()).readFully(read.array());
        return read;
    }

    private static ByteBuffer buffer(final int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
