package io.suanpan.node.serve;

import io.suanpan.http.HttpContext;
import io.suanpan.http.HttpDoor;
import io.suanpan.http.StartingDoor;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/** Address of the HTTP server, with the checks and messages for a port that is not available. */
final class ListeningAddress {
    private final HttpContext http;

    ListeningAddress(final HttpContext http) {
        this.http = http;
    }

    /** Checks that the port is free before a recovery, which may take minutes. */
    void requireFree() throws IOException {
        try {
            bind(http.host(), http.port());
        } catch (final IOException e) {
            throw cannotListen(e);
        }
    }

    /** Binds a port for a moment. */
    static void bind(final String host, final int port) throws IOException {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(host, port));
        }
    }

    /** Occupies the port during a recovery, and reports the progress there. Null = the settings allow any port. */
    StartingDoor hold(final DoubleSupplier progress) throws IOException {
        return http.port() == 0 ? null : hold(new StartingDoor(http, progress));
    }

    /** Occupies the port while the node waits, and tells what for. Null = the settings allow any port. */
    StartingDoor hold(final DoubleSupplier progress, final Supplier<String> activity, final Consumer<JsonBytes> fields)
        throws IOException {
        return http.port() == 0 ? null : hold(new StartingDoor(http, progress, activity, fields));
    }

    private StartingDoor hold(final StartingDoor door) throws IOException {
        try {
            door.open();
            return door;
        } catch (final IOException e) {
            throw cannotListen(reason(e));
        }
    }

    /** Checks a member's ports, because Aeron reports an occupied port late and with an unclear message. */
    static void requireFree(final MemberAddress member) throws IOException {
        for (int port = member.basePort(); port < member.basePort() + MemberAddress.PORTS_IN_USE; port++) {
            try (DatagramSocket probe = new DatagramSocket(null)) {
                probe.bind(new InetSocketAddress(member.host(), port));
            } catch (final IOException e) {
                throw new IOException("cannot listen at UDP port " + port + " of " + member.host() + ", a port of this member: "
                    + e.getMessage() + ". End the process that uses it, or correct cluster.members and cluster.member-id", e);
            }
        }
    }

    void open(final HttpDoor door) throws IOException {
        try {
            door.open();
        } catch (final IOException e) {
            throw cannotListen(reason(e));
        }
    }

    /** Address for clients. */
    String url(final int port) {
        return (http.tls() == null ? "http://" : "https://") + text(port);
    }

    private String text(final int port) {
        return (http.host().contains(":") ? "[" + http.host() + "]" : http.host()) + ":" + port;
    }

    /** Finds the operating system's exception, which the server wraps. */
    private static IOException reason(final IOException failure) {
        return failure.getCause() instanceof IOException reason ? reason : failure;
    }

    private IOException cannotListen(final IOException reason) {
        return new IOException("cannot listen at " + text(http.port()) + ": " + reason.getMessage()
            + ". End the process that uses the port, or choose another port with --http or http.port", reason);
    }
}
