package io.suanpan.node.serve;

import static io.suanpan.http.Meter.gauge;

import io.suanpan.engine.ring.Submitter;
import io.suanpan.http.HttpContext;
import io.suanpan.http.Meter;
import io.suanpan.tcp.TcpContext;
import io.suanpan.tcp.TcpDoor;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.function.BooleanSupplier;

/**
 * TCP port of a node, with its metrics and messages. A member that comes back after it stepped down has the same port.
 * It keeps nothing of the node.
 */
final class TcpPort {
    private final TcpContext settings;

    /**
     * Creates a port. {@link #open} opens it.
     *
     * @param settings null = the node has no TCP port
     */
    TcpPort(final TcpContext settings) {
        this.settings = settings;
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
     * @param engine        receives the commands
     * @param durability    what an answered command survives
     * @param takesCommands whether the node takes commands now
     * @param http          receives the metrics
     * @return the server; null = the node has no TCP port
     */
    TcpDoor open(final Submitter engine, final String durability, final BooleanSupplier takesCommands, final HttpContext http)
        throws IOException {
        if (settings == null) {
            return null;
        }
        final TcpDoor door = new TcpDoor(
            settings.conclude().keys(http.keys()).tls(http.tls()).durability(durability).takesCommands(takesCommands), engine);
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

    /** Prints the address of an open port; null = there is none. */
    void report(final TcpDoor door, final PrintWriter out) {
        if (door != null) {
            new StartReport(out).tcp(settings.host(), door.port());
        }
    }

    private IOException cannotListen(final IOException reason) {
        return new IOException("cannot listen at " + settings.host() + ":" + settings.port() + ": " + reason.getMessage()
            + ". End the process that uses the port, choose another port with tcp.port, or set tcp.enabled = false", reason);
    }
}
