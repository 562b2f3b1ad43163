package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.run.Answers;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.Target;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.StandardOpenOption;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.CloseHelper;

/**
 * Server that writes what it receives to a file, and sends it back: the least work for a durable call over TCP. It fsyncs the file if a
 * node would. Each connection has a thread in this process. Thread-safe.
 */
public final class TcpEcho implements Target {
    /** A command and its order number. */
    private static final int ORDER_BYTES = 2 * CommandFrame.BYTES;
    private static final int BUFFER_BYTES = 1 << 18;
    private static final int FILE_BYTES = 64 << 20;
    private static final int PAGE_BYTES = 4_096;

    private final boolean fsyncs;
    private final FileChannel file;
    private final ServerSocketChannel listener;
    private final Callers callers = new Callers(Connection::new);
    private final Connection shared;
    private final Queue<Sent> waiting = new ConcurrentLinkedQueue<>();

    private record Sent(int orders, ResultHandler handler) {}

    /** Starts the server. Its file is written once before, so that an fsync changes no metadata. */
    public TcpEcho(final RunSettings settings) throws IOException {
        fsyncs = settings.durability() == Durability.DISK;
        file = FileChannel.open(settings.directory().resolve("echo.raw"), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        while (file.position() < FILE_BYTES + BUFFER_BYTES) {
            file.write(ByteBuffer.allocate(PAGE_BYTES));
        }
        file.force(true);
        listener = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        shared = new Connection();
        start(this::takeAnswers);
    }

    @Override
    public Submitter clients(final LoadShape shape) {
        return shape.isWaiting() ? callers : this;
    }

    @Override
    public synchronized Submission submit(final CommandBatch batch, final ResultHandler handler) {
        waiting.add(new Sent(batch.count(), handler));
        try {
            shared.send(batch.count());
            return Submission.ACCEPTED;
        } catch (final IOException e) {
            return Submission.STOPPED;
        }
    }

    @Override
    public boolean isRunning() {
        return shared.socket.isOpen();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(callers, shared, listener, file);
    }

    /** Opens a connection, and starts the thread that answers it. */
    synchronized SocketChannel connect() throws IOException {
        final SocketChannel socket = SocketChannel.open(listener.getLocalAddress()).setOption(StandardSocketOptions.TCP_NODELAY, true);
        final SocketChannel accepted = listener.accept().setOption(StandardSocketOptions.TCP_NODELAY, true);
        start(() -> echo(accepted));
        return socket;
    }

    private void takeAnswers() {
        try {
            while (isRunning()) {
                shared.await(1);
                final Sent sent = waiting.remove();
                sent.handler.onResults(shared.take(sent.orders));
            }
        } catch (final IOException e) {
            CloseHelper.quietClose(shared);
            waiting.forEach(sent -> sent.handler.onUnknown(e));
        }
    }

    private void echo(final SocketChannel client) {
        final ByteBuffer bytes = ByteBuffer.allocateDirect(BUFFER_BYTES);
        long position = 0;
        try (client) {
            while (client.read(bytes.clear()) > 0) {
                position = (position + file.write(bytes.flip(), position)) % FILE_BYTES;
                if (fsyncs) {
                    file.force(false);
                }
                client.write(bytes.rewind());
            }
        } catch (final IOException e) {
            // The client sees the end of its connection, and the run reports it.
        }
    }

    private static void start(final Runnable work) {
        final Thread thread = new Thread(work, "bench-echo");
        thread.setDaemon(true);
        thread.start();
    }

    /** The client's end. One thread may send while another takes the answers. */
    private final class Connection implements Caller {
        private final ByteBuffer out = ByteBuffer.allocateDirect(BUFFER_BYTES);
        private final ByteBuffer in = ByteBuffer.allocateDirect(BUFFER_BYTES);
        private final Answers answers = new Answers();
        private final SocketChannel socket;
        private int receivedBytes;

        Connection() throws IOException {
            socket = connect();
        }

        @Override
        public ResultBatch call(final CommandBatch batch) throws IOException {
            send(batch.count());
            return take(batch.count());
        }

        void send(final int orders) throws IOException {
            socket.write(out.clear().limit(orders * ORDER_BYTES));
        }

        void await(final int orders) throws IOException {
            while (receivedBytes < orders * ORDER_BYTES) {
                if (socket.read(in.clear()) < 0) {
                    throw new EOFException("the echo has ended");
                }
                receivedBytes += in.position();
            }
        }

        ResultBatch take(final int orders) throws IOException {
            await(orders);
            receivedBytes -= orders * ORDER_BYTES;
            return answers.allOk(orders);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
