package io.suanpan.node.warm;

import com.typesafe.config.ConfigUtil;
import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.Role;
import io.suanpan.client.ClientBuilder;
import io.suanpan.client.SuanpanClient;
import io.suanpan.http.HttpContext;
import io.suanpan.http.HttpDoor;
import io.suanpan.node.compose.MemberNode;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.StandaloneNode;
import io.suanpan.standalone.watch.WatchedNode;
import io.suanpan.tcp.TcpDoor;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import javax.net.ssl.SSLContext;
import org.agrona.CloseHelper;

/**
 * Small node with the same parts as the real one, and its own directory, key, metrics and ports on loopback. That of a member leads a
 * cluster of one, so a follower runs the code of a leader. One thread.
 */
final class ScratchNode implements AutoCloseable {
    static final String HOST = "127.0.0.1";
    static final int ACCOUNTS = 20_000;

    private static final int TIMEOUT_MS = 30_000;
    private static final int PORT_ATTEMPTS = 20;
    /** It takes many snapshots, because a node's first one would discard all code that was compiled without any. */
    private static final String SETTINGS = """
        ledger { transfers = 262144, holds = 10000, velocities = 1000 }
        history { filter-bytes = 16 MiB, cache-bytes = 16 MiB }
        journal { block-bytes = 16 MiB, ring-bytes = 16 MiB, cached-bytes = 32 MiB }
        node.checkpoint-commands = 50000, http.port = 0
        snapshot.every-commands = 10000, cluster.snapshot.every-commands = 10000
        """;

    private final Path directory;

    private WatchedNode node;
    private TcpDoor tcp;
    private HttpDoor http;
    private String key;
    private SSLContext tls;
    private volatile Throwable fault;

    ScratchNode(final Path directory) {
        this.directory = directory;
    }

    /** Opens a node like a real one. Close this also after a failure. */
    void open(final NodeSettings realSettings, final WatchedNode real, final HttpContext realPorts) throws IOException {
        final NodeSettings settings = realSettings.withSameCode(SETTINGS + "ledger.accounts = " + ACCOUNTS + '\n'
            + (real.isStandalone() ? "" : cluster(real)));
        final Path data = directory.resolve("data");
        node = real.isStandalone()
            ? new StandaloneNode(new EngineOpening(settings).keptIn(data, settings.durability()).faultHandler(this::onFault).open(),
                settings, data)
            : MemberNode.open(settings, data, realPorts.keys(), this::onFault, (where, cause) -> onFault(cause));

        final KeyFile file = new KeyFile(directory.resolve("keys"));
        key = realPorts.keys().areNeeded() ? file.create("warm-up", Role.OPERATE) : null;
        final Keys keys = key == null ? new Keys() : new Keys(file);
        tls = realPorts.tls() == null ? null : realPorts.tls().trustingItself();
        tcp = new TcpDoor(settings.tcp(0).keys(keys).tls(realPorts.tls()), node);
        tcp.open();
        http = new HttpDoor(settings.http().keys(keys).tls(realPorts.tls()), node);
        http.open();
    }

    /** Does the node's periodic work, and returns whether it is ready. */
    boolean look() {
        if (fault != null) {
            throw new IllegalStateException(fault);
        }
        node.look(0);
        return node.obstacle() == null;
    }

    /** Connects a new client of the TCP port. */
    SuanpanClient connect() {
        final ClientBuilder builder = SuanpanClient.at(HOST + ':' + tcp.port()).tls(tls);
        return (key == null ? builder : builder.key(key)).connect().within(Duration.ofMillis(TIMEOUT_MS));
    }

    /** Connects a new client of the HTTP port. */
    HttpCaller connectHttp() throws IOException {
        final InetAddress host = InetAddress.getAllByName(HOST)[0];
        final Socket socket = tls == null ? new Socket(host, http.port()) : tls.getSocketFactory().createSocket(host, http.port());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MS);
        return new HttpCaller(socket, key);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(http, tcp, node);
    }

    private void onFault(final Throwable cause) {
        fault = cause;
    }

    /** The media driver's files are not in shared memory, of which a container may have only enough for the real member. */
    private String cluster(final WatchedNode real) throws IOException {
        return String.format(Locale.ROOT,
            "cluster { members = [\"%s:%d\"], durability = \"%s\", aeron-dir = %s, segment-bytes = 16 MiB, checkpoint-interval = 1 s }",
            HOST,
            freePorts(), real.durability(), ConfigUtil.quoteString(directory.resolve("driver").toString()));
    }

    /** First of a member's UDP ports, among those that the operating system gives out. */
    private static int freePorts() throws IOException {
        final InetAddress host = InetAddress.getAllByName(HOST)[0];
        for (int attempt = 1;; attempt++) {
            try (DatagramSocket last = new DatagramSocket(0, host)) {
                final int first = last.getLocalPort() - MemberAddress.PORTS;
                for (int port = first; port < first + MemberAddress.PORTS_IN_USE; port++) {
                    new DatagramSocket(port, host).close();
                }
                return first;
            } catch (final BindException e) {
                if (attempt == PORT_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }
}
