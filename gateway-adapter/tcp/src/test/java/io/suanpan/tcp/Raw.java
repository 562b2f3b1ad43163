package io.suanpan.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Client that follows the page and nothing else. */
@SuppressWarnings("ByteBufferBackingArray") // all are on the heap
final class Raw implements AutoCloseable {
    final Socket socket;
    private final DataInputStream in;

    Raw(final Bank bank) throws IOException {
        this(bank.door);
    }

    Raw(final TcpDoor door) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), door.port());
        in = new DataInputStream(socket.getInputStream());
    }

    Raw send(final ByteBuffer bytes) throws IOException {
        socket.getOutputStream().write(bytes.array());
        return this;
    }

    Raw greet() throws IOException {
        assertEquals(0, send(greeting(1)).read(40).getShort(6));
        return this;
    }

    ByteBuffer read(final int length) throws IOException {
        final byte[] bytes = new byte[length];
        in.readFully(bytes);
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Status, number and text or results of the next answer. */
    List<Object> answer() throws IOException {
        final ByteBuffer header = read(16);
        final ByteBuffer body = read(header.getInt(0) - 16);
        return List.of((int) header.getShort(4), header.getLong(8),
            header.getShort(4) == 0 ? (int) header.getShort(6) : new String(body.array(), StandardCharsets.UTF_8));
    }

    boolean isEnded() throws IOException {
        try {
            return in.read() < 0;
        } catch (final SocketException e) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    static ByteBuffer buffer(final int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    static ByteBuffer greeting(final int version) {
        return buffer(40).put("SPTP".getBytes(StandardCharsets.US_ASCII)).putShort((short) version);
    }

    static ByteBuffer request(final long number, final CommandBatch batch) {
        final ByteBuffer request = buffer(16 + batch.count() * CommandFrame.BYTES);
        request.putInt(request.capacity()).putInt(batch.count()).putLong(number);
        batch.buffer().getBytes(0, request, batch.count() * CommandFrame.BYTES);
        return request;
    }
}
