package io.suanpan.iso8583;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.suanpan.access.Tls;
import io.suanpan.client.ClientBuilder;
import io.suanpan.client.SuanpanClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** ISO 8583 server with its client of the ledger and its metrics port. One thread must open, refresh and close it. */
@SuppressWarnings("FutureReturnValueIgnored") // a connection that cannot be closed is lost already
public final class IsoServer implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";

    final Metrics metrics = new Metrics();
    private final IsoSettings settings;
    private final SuanpanClient ledger;
    private final Issuer issuer;
    private final Semaphore room;
    private final EventLoopGroup loop;
    private final ChannelGroup connections;
    private Channel listener;
    private HttpServer metricsServer;

    /**
     * Creates the server, and connects to the nodes in the background. {@link #open()} starts it.
     *
     * @param nodeKey         key for the nodes; null = none
     * @param nodeCertificate PEM file with the certificate of the nodes or of their authority; null = no TLS
     * @param clock           gives the year, which messages do not have
     * @throws IOException if the certificate cannot be read
     */
    public IsoServer(final IsoSettings settings, final String nodeKey, final Path nodeCertificate, final Clock clock) throws IOException {
        final ClientBuilder client = SuanpanClient.at(settings.nodes.toArray(String[]::new));
        if (nodeKey != null) {
            client.key(nodeKey);
        }
        if (nodeCertificate != null) {
            client.tls(Tls.trusting(nodeCertificate));
        }
        this.settings = settings;
        ledger = client.connect().within(settings.nodeTimeout);
        issuer = new Issuer(settings, ledger, clock);
        room = new Semaphore(settings.openMessages);
        loop = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("suanpan-iso8583", true), NioIoHandler.newFactory());
        connections = new DefaultChannelGroup(loop.next());
    }

    /**
     * Starts to accept messages.
     *
     * @throws IOException if the server cannot listen on an address
     */
    public void open() throws IOException {
        try {
            metricsServer = HttpServer.create(new InetSocketAddress(InetAddress.getAllByName(LOOPBACK)[0], settings.metricsPort), 0);
        } catch (final IOException e) {
            throw cannotListen("metrics-port", LOOPBACK + ":" + settings.metricsPort, e);
        }
        metricsServer.createContext("/metrics", this::sendMetrics);
        metricsServer.start();
        final ChannelFuture bound = new ServerBootstrap().group(loop).channel(NioServerSocketChannel.class)
            .childHandler(new ChannelInitializer<Channel>() {
                @Override
                protected void initChannel(final Channel channel) {
                    accept(channel);
                }
            }).bind(settings.host(), settings.port).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw cannotListen("port", settings.host() + ":" + settings.port, bound.cause());
        }
        listener = bound.channel();
    }

    /** Port of an open server. */
    public int port() {
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }

    /** Address of the metrics of an open server. */
    public URI metricsUrl() {
        return URI.create("http://" + LOOPBACK + ":" + metricsServer.getAddress().getPort() + "/metrics");
    }

    /** Takes over changed keys and a renewed certificate. Call it several times a second. */
    public void refresh() {
        settings.keys().look();
        if (settings.tls() != null) {
            settings.tls().look();
        }
    }

    /** Stops reading, responds to the open messages, and closes the connections. */
    @Override
    public void close() {
        if (listener != null) {
            listener.close().awaitUninterruptibly();
            connections.forEach(channel -> channel.config().setAutoRead(false));
            room.acquireUninterruptibly(settings.openMessages); // each open message ends, because the client has a deadline
            connections.close().awaitUninterruptibly();
        }
        if (metricsServer != null) {
            metricsServer.stop(0);
        }
        ledger.close();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private void accept(final Channel channel) {
        if (connections.size() >= settings.connections) {
            metrics.onDrop(Metrics.Drop.OVERLOADED, channel, "the limit connections is reached");
            channel.close();
            return;
        }
        connections.add(channel);
        if (settings.tls() != null) {
            channel.pipeline().addLast(new SslHandler(settings.tls().engine()));
        }
        channel.pipeline().addLast(new FrameCodec(settings.hasAsciiLength, metrics),
            new ReadTimeoutHandler(settings.idleTimeout.toMillis(), TimeUnit.MILLISECONDS),
            new SwitchConnection(settings, issuer, metrics, room));
    }

    private void sendMetrics(final HttpExchange exchange) throws IOException {
        final Map<String, Long> gauges = new TreeMap<>();
        gauges.put("connections", (long) connections.size());
        gauges.put("open_messages", (long) settings.openMessages - room.availablePermits());
        if (settings.tls() != null) {
            gauges.put("certificate_expires_timestamp_seconds", settings.tls().expiresAt().getEpochSecond());
        }
        final byte[] body = metrics.text(gauges).getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static IOException cannotListen(final String setting, final String address, final Throwable cause) {
        return new IOException("cannot listen at " + address + ": " + Objects.toString(cause.getMessage(), "unknown host")
            + ". End the process that uses the port, or change the setting " + setting, cause);
    }
}
