package io.suanpan.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.DateFormatter;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.suanpan.access.Admission;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Date;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Port of an HTTP server, with its threads and connections. Event loops do all short work, because waking another thread
 * costs as much as a payment. Workers do what may wait. One thread must open and close it.
 */
// Periodic tasks end with the timer. An application that embeds a node may have Netty 4.1, which has only the deprecated names.
@SuppressWarnings({"FutureReturnValueIgnored", "deprecation"})
final class Listener {
    private static final long LOOK_MS = 100;

    /** Time for each step of a client while it keeps others out, or while the server stops. */
    private static final long HURRIED_NS = TimeUnit.SECONDS.toNanos(1);

    /** Time that an idle connection stays open while the server stops. */
    private static final long LAST_REQUEST_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long STOP_LOOK_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Least and most bytes of one read. */
    private static final int SHORT_READ = 1_024;
    private static final int LONG_READ = 16_384;

    /** Receiver of requests. */
    interface Handler {
        /** Called on an event loop with the head of a valid request. It must not wait. */
        void handle(Exchange exchange);

        /** Called for each answer, also for those to invalid requests. Any thread. */
        default void onResponse(final int status, final boolean isOverload) {}
    }

    final HttpContext context;
    final Admission admission;

    /** Both drop tasks that come after the server has stopped. */
    final ExecutorService workers;
    final ScheduledExecutorService timer = new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("suanpan-http-timer", true),
        new ThreadPoolExecutor.DiscardPolicy());

    private final EventLoopGroup loops;
    private final Set<HttpConnection> connections = ConcurrentHashMap.newKeySet();

    private Handler handler;
    private volatile Channel port;
    private volatile String date = now();
    private volatile boolean isStopping;

    Listener(final HttpContext context) {
        this.context = context;
        admission = new Admission(context.requests(), context.queuedBytes(), 0);
        // Half of the cores are for the engine, and half of the threads for work that takes long.
        final int loopCount = Math.max(1, Math.min(Runtime.getRuntime().availableProcessors(), context.threads()) / 2);
        final int workerCount = context.threads() - loopCount;
        loops = new NioEventLoopGroup(loopCount, new DefaultThreadFactory("suanpan-http", true));
        workers = new ThreadPoolExecutor(workerCount, workerCount, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("suanpan-http-worker", true), new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Starts to accept requests. */
    void open(final Handler receiver) throws IOException {
        handler = receiver;
        final ChannelFuture bound = new ServerBootstrap().group(loops).channel(NioServerSocketChannel.class).handler(new ConnectionLimit())
            .option(ChannelOption.RCVBUF_ALLOCATOR, new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(1))
            .childOption(ChannelOption.RCVBUF_ALLOCATOR, new AdaptiveRecvByteBufAllocator(SHORT_READ, SHORT_READ, LONG_READ))
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childHandler(new ChannelInitializer<SocketChannel>() {
                @Override
                protected void initChannel(final SocketChannel channel) {
                    final HttpConnection connection = new HttpConnection(Listener.this, channel);
                    connections.add(connection);
                    channel.closeFuture().addListener(closed -> connections.remove(connection));
                    connection.open();
                }
            })
            .bind(new InetSocketAddress(context.host(), context.port())).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            close();
            throw new IOException("cannot listen at " + context.host() + ':' + context.port(), bound.cause());
        }
        port = bound.channel();
        timer.scheduleWithFixedDelay(this::look, LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
    }

    /** Number of the port; negative = not open. */
    int port() {
        return port == null || isStopping ? -1 : ((InetSocketAddress) port.localAddress()).getPort();
    }

    Handler handler() {
        return handler;
    }

    /** Value of the header {@code Date}. */
    String date() {
        return date;
    }

    boolean isStopping() {
        return isStopping;
    }

    /** Accepts no new requests, waits for the answers to those in progress, and ends connections and threads. */
    void close() {
        isStopping = true;
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(context.stopTimeoutMs());
        if (port != null && port.isOpen()) {
            port.close().awaitUninterruptibly();
        }
        await(() -> connections.isEmpty() && admission.open() == 0, deadlineNs);
        timer.shutdown(); // without interrupts: they would close the files that a thread reads
        workers.shutdown();
        await(() -> timer.isTerminated() && workers.isTerminated(), deadlineNs);
        loops.shutdownGracefully(0, context.stopTimeoutMs(), TimeUnit.MILLISECONDS).awaitUninterruptibly();
    }

    private void await(final BooleanSupplier isDone, final long deadlineNs) {
        while (!isDone.getAsBoolean() && System.nanoTime() - deadlineNs < 0) {
            endSlow(LAST_REQUEST_NS, HURRIED_NS);
            LockSupport.parkNanos(STOP_LOOK_NS);
        }
    }

    private void look() {
        date = now();
        final long longestNs = TimeUnit.MILLISECONDS.toNanos(context.idleTimeoutMs());
        final boolean isFull = connections.size() >= context.connections();
        final long transferNs = admission.takeTightness() || isFull ? Math.min(HURRIED_NS, longestNs) : longestNs;
        endSlow(isFull ? transferNs : longestNs, transferNs);
    }

    private void endSlow(final long headNs, final long transferNs) {
        final long nowNs = System.nanoTime();
        connections.forEach(connection -> connection.endIfSlow(nowNs, headNs, transferNs));
    }

    private static String now() {
        return DateFormatter.format(Date.from(Instant.now()));
    }

    /** Lets further connections wait in the operating system while the limit is reached. The port's event loop only. */
    private final class ConnectionLimit extends ChannelInboundHandlerAdapter {
        private int open;

        @Override
        public void channelRead(final ChannelHandlerContext acceptor, final Object accepted) {
            count(acceptor, 1);
            ((Channel) accepted).closeFuture().addListener(closed -> {
                if (!isStopping) {
                    acceptor.executor().execute(() -> count(acceptor, -1));
                }
            });
            acceptor.fireChannelRead(accepted);
        }

        private void count(final ChannelHandlerContext acceptor, final int change) {
            open += change;
            acceptor.channel().config().setAutoRead(open < context.connections());
        }
    }
}
