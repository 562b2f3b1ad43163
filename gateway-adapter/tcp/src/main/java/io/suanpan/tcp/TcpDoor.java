package io.suanpan.tcp;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.suanpan.engine.Node;
import io.suanpan.engine.metrics.Durations;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import jdk.net.ExtendedSocketOptions;

/**
 * Binary TCP server of a node. It accepts requests from its opening until it is closed. It does not own the node,
 * which must live longer.
 *
 * <p>One thread must open and close it.
 */
public final class TcpDoor implements AutoCloseable {
    private static final long LOOK_MS = 500;
    private static final long PATIENCE_WHEN_TIGHT_MS = 1_000;
    private static final long BETWEEN_LOOKS_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** The operating system asks a silent client whether it is still there: after 30 s, then three times. */
    private static final int KEEP_IDLE_S = 30;
    private static final int KEEP_INTERVAL_S = 10;
    private static final int KEEP_COUNT = 3;
    /** Unwritten bytes at which a connection is not read until the client has taken most of them. */
    private static final WriteBufferWaterMark UNWRITTEN = new WriteBufferWaterMark(1 << 19, 1 << 21);

    private final TcpContext context;
    private final Service service;
    private final EventLoopGroup loops;
    private Channel listener;
    private Future<?> looks;

    /** Creates the server of a node. {@link #open()} starts it. */
    @SuppressWarnings("deprecation") // an application that embeds a node may have Netty 4.1, which has only this group
    public TcpDoor(final TcpContext context, final Node node) {
        this.context = context.conclude();
        this.loops = new NioEventLoopGroup(this.context.threads(), new DefaultThreadFactory("suanpan-tcp", true),
            SelectorProvider.provider(), () -> Polling.strategy(this.context.spins()));
        this.service = new Service(this.context, node, loops);
    }

    /**
     * Starts to accept requests.
     *
     * @throws IOException if the server cannot listen on the address
     */
    public void open() throws IOException {
        final ChannelFuture bound = new ServerBootstrap().group(loops).channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, UNWRITTEN)
            .childOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), KEEP_IDLE_S)
            .childOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), KEEP_INTERVAL_S)
            .childOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), KEEP_COUNT)
            .childHandler(new ChannelInitializer<SocketChannel>() {
                @Override
                protected void initChannel(final SocketChannel channel) {
                    Encryption.add(channel, context);
                    if (service.buffers() != null) {
                        channel.config().setRecvByteBufAllocator(service.buffers());
                    }
                    channel.pipeline().addLast(new ClientHandler(service));
                }
            })
            .bind(new InetSocketAddress(context.host(), context.port())).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            shutDown();
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        listener = bound.channel();
        looks = loops.next().scheduleWithFixedDelay(this::endDue, LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
    }

    private void endDue() {
        final long patienceMs = service.admission.takeTightness()
            ? Math.min(PATIENCE_WHEN_TIGHT_MS, context.idleTimeoutMs()) : context.idleTimeoutMs();
        for (final ClientHandler connection : service.connections) {
            connection.endIfDue(TimeUnit.MILLISECONDS.toNanos(patienceMs));
        }
    }

    /** Port on which the server listens; 0 = not open. */
    public int port() {
        return listener == null ? 0 : ((InetSocketAddress) listener.localAddress()).getPort();
    }

    /** Times from reading a request until the engine has answered it. */
    public Durations durations() {
        return service.durations;
    }

    /** Number of open connections. */
    public int connections() {
        return service.connections.size();
    }

    /** Number of commands that wait for the engine. */
    public int commands() {
        return service.admission.open();
    }

    /** Memory of all requests in progress and their answers, in bytes. */
    public long queuedBytes() {
        return service.admission.bytes();
    }

    /** Number of requests that were refused because a limit of this server was reached. */
    public long refused() {
        return service.admission.refused();
    }

    /**
     * Stops the server. It accepts no new requests, waits for the answers to those in progress, and then closes the
     * connections.
     */
    @Override
    public void close() {
        if (listener != null) {
            listener.close().awaitUninterruptibly();
            looks.cancel(false);
            service.isStopping = true;
            service.connections.forEach(ClientHandler::stop);
            final long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(context.stopTimeoutMs());
            while (!service.connections.isEmpty() && System.nanoTime() - deadline < 0) {
                LockSupport.parkNanos(BETWEEN_LOOKS_NS);
            }
        }
        shutDown();
    }

    private void shutDown() {
        loops.shutdownGracefully(0, context.stopTimeoutMs(), TimeUnit.MILLISECONDS).awaitUninterruptibly();
    }
}
