package io.suanpan.node.serve;

import static io.suanpan.http.Meter.gauge;

import io.suanpan.engine.Node;
import io.suanpan.http.HttpContext;
import io.suanpan.http.Meter;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.settings.SettingsException;
import io.suanpan.standalone.compose.OpeningException;
import io.suanpan.tcp.TcpContext;
import io.suanpan.tcp.TcpDoor;
import java.io.IOException;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TCP port of a node, with its metrics and messages. A member that comes back after it stepped down has the same port.
 * It keeps nothing of the node.
 */
public final class TcpPort {
    private static final Logger LOG = LoggerFactory.getLogger(TcpPort.class);

    private final TcpContext settings;

    /**
     * Creates a port. The server opens it.
     *
     * @param settings null = the node has no TCP port
     */
    public TcpPort(final TcpContext settings) {
        this.settings = settings;
    }

    /** Creates the port of a standby, which can do without: it has none if that is not free or not safe. */
    public static TcpPort ifPossible(final NodeSettings settings, final int httpPort, final Protection protection) {
        try {
            final TcpPort port = new TcpPort(settings.tcp(httpPort));
            if (port.settings != null) {
                protection.requireSafe("tcp.host", port.settings.host());
                port.requireFree();
            }
            return port;
        } catch (final IOException | OpeningException | SettingsException e) {
            LOG.warn("This standby has no TCP port: {}", e.getMessage());
            return new TcpPort(null);
        }
    }

    /** Number of the port, once it is open; 0 = the node has none. */
    int number() {
        return settings == null ? 0 : settings.port();
    }

    /** Whether other machines can reach the port. */
    boolean isReached() {
        return settings != null && Protection.isReached(settings.host());
    }

    /** Checks that the port is free before a recovery, which may take minutes. */
    void requireFree() throws IOException {
        try {
            if (settings != null) {
                ListeningAddress.bind(settings.host(), settings.port());
            }
        } catch (final IOException e) {
            throw cannotListen(e);
        }
    }

    /**
     * Opens the port.
     *
     * @param http has the keys and the certificate, and receives the metrics
     * @return the server; null = the node has no TCP port
     */
    TcpDoor open(final Node node, final HttpContext http, final IntSupplier httpPort) throws IOException {
        if (settings == null) {
            return null;
        }
        settings.httpPort(httpPort);
        final TcpDoor door = new TcpDoor(settings.keys(http.keys()).tls(http.tls()).sequenceTimeoutMs(http.sequenceTimeoutMs()), node);
        try {
            door.open();
        } catch (final IOException e) {
            throw cannotListen(e);
        }
        settings.port(door.port());
        http.tcpDurations(door.durations())
            .meter(gauge("suanpan_tcp_connections", "Open connections of the TCP port; limit: tcp.connections.", door::connections))
            .meter(gauge("suanpan_tcp_commands_in_flight", "Commands of the TCP port in the engine; limit: tcp.commands.", door::commands))
            .meter(gauge("suanpan_tcp_queued_bytes", "Open requests and answers of the TCP port; limit: tcp.queued-bytes.",
                door::queuedBytes))
            .meter(Meter.counter("suanpan_tcp_overloaded_total", "Requests that a limit of the TCP port refused.", door::refused));
        return door;
    }

    /** Prints the address of the open port, if the node has one. */
    void report(final StartReport report) {
        if (settings != null) {
            report.tcp(settings.host(), settings.port());
        }
    }

    private IOException cannotListen(final IOException reason) {
        return new IOException("cannot listen at " + settings.host() + ":" + settings.port() + ": " + reason.getMessage()
            + ". End the process that uses the port, choose another port with tcp.port, or set tcp.enabled = false", reason);
    }
}
