package io.suanpan.benchmarks.tail;

import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.load.SplitMix;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.OrderCommandEncoder;
import io.suanpan.engine.wire.ReferenceFrames;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Plain socket to a node's TCP port, or to a bare echo. It allocates nothing, so the tail is the server's. A thread reads the answers. */
public final class SocketLane implements Lane, Closeable {
    private static final int HEADER = 16;
    private static final int STATUS = 4;
    private static final int NUMBER = 8;
    private static final int REQUEST = HEADER + 2 * CommandFrame.BYTES;
    private static final int GREETING = 40;
    private static final int DIGITS = 16;
    private static final int BUFFER_BYTES = 1 << 16;

    private final SocketChannel socket;
    private final boolean isEcho;
    private final Sales sales;
    private final ByteBuffer out = ByteBuffer.allocateDirect(REQUEST).order(ByteOrder.LITTLE_ENDIAN);
    private final OrderCommandEncoder order = new OrderCommandEncoder();
    private volatile Turn current;

    /** Takes over a connection to an echo, or one whose node has answered the greeting. */
    public SocketLane(final SocketChannel socket, final boolean isEcho, final Sales sales) {
        this.socket = socket;
        this.isEcho = isEcho;
        this.sales = sales;
        final Command sample = OrderCall.pay("a".repeat(DIGITS), 1, 2, Sales.AMOUNT).rule(LoadOrder.RULE).scope(Sales.SCOPE).build();
        final CommandBatch frames = CommandBatch.onHeap(2);
        sample.encode(frames);
        final UnsafeBuffer bytes = new UnsafeBuffer(out.putInt(0, REQUEST).putShort(STATUS, (short) 2));
        bytes.putBytes(HEADER, frames.references(List.of(sample)).buffer(), 0, REQUEST - HEADER);
        order.wrap(bytes, HEADER + MessageHeaderEncoder.ENCODED_LENGTH);
        final Thread reader = new Thread(this::read, "bench-answers");
        reader.setDaemon(true);
        reader.start();
    }

    /** Connects to a node without keys. */
    public static SocketLane toNode(final InetSocketAddress port, final Sales sales) throws IOException {
        final SocketChannel socket = SocketChannel.open(port).setOption(StandardSocketOptions.TCP_NODELAY, true);
        socket.write(ByteBuffer.allocate(GREETING).put("SPTP".getBytes(StandardCharsets.US_ASCII)).put((byte) 1).clear());
        socket.socket().getInputStream().readNBytes(GREETING);
        return new SocketLane(socket, false, sales);
    }

    @Override
    public void send(final Turn turn, final int call) throws IOException {
        current = turn;
        order.payer(sales.customer()).payee(sales.merchant());
        final long number = SplitMix.mix(sales.number());
        for (int digit = 0; digit < DIGITS; digit++) {
            out.put(HEADER + CommandFrame.BYTES + ReferenceFrames.TEXT + digit, (byte) ('a' + ((number >>> (4 * digit)) & 15)));
        }
        socket.write(out.clear().putLong(NUMBER, call));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private void read() {
        final ByteBuffer in = ByteBuffer.allocateDirect(BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        final UnsafeBuffer bytes = new UnsafeBuffer(in);
        try {
            while (socket.read(in) >= 0) {
                int at = 0;
                while (in.position() - at >= HEADER && in.position() - at >= in.getInt(at)) {
                    if (isEcho || (in.getShort(at + STATUS) == 0 && ResultFrame.resultCode(bytes, at + HEADER) == ResultCode.OK.number())) {
                        current.onPaid((int) in.getLong(at + NUMBER));
                    } else {
                        current.onFailure("status " + in.getShort(at + STATUS) + ", result " + ResultFrame.resultCode(bytes, at + HEADER));
                    }
                    at += in.getInt(at);
                }
                in.flip().position(at).compact();
            }
            throw new EOFException("the server has closed the connection");
        } catch (final IOException e) {
            if (current != null) {
                current.onFailure(e);
            }
        }
    }
}
