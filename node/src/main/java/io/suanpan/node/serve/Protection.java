package io.suanpan.node.serve;

import io.suanpan.access.Keys;
import io.suanpan.access.Tls;
import io.suanpan.http.HttpContext;
import io.suanpan.http.Meter;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.compose.OpeningException;
import io.suanpan.tcp.TcpContext;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keys and certificate of a node's ports. A node that other machines can reach starts only with both, unless the operator
 * insists. Main thread.
 */
public final class Protection {
    private static final Logger LOG = LoggerFactory.getLogger(Protection.class);
    private static final double MS_PER_S = 1e3;
    /** First bits of private IPv6 addresses: fc00::/7. */
    private static final int UNIQUE_LOCAL = 0xFC;
    private static final int UNIQUE_LOCAL_MASK = 0xFE;

    private final Keys keys;
    private final Tls tls;
    private final boolean isInsistent;
    private boolean isInsecure;

    /**
     * Reads keys and certificate.
     *
     * @param directory data directory of the node
     * @param insists   whether the operator has chosen {@code --insecure}
     * @throws IOException if a file cannot be read or is invalid
     */
    public Protection(final NodeSettings settings, final Path directory, final boolean insists) throws IOException {
        this(StartKeys.read(settings, directory), settings.tls(), insists || settings.insecure());
    }

    /** Uses keys and a certificate that were read before; the certificate may be null. */
    public Protection(final Keys keys, final Tls tls, final boolean insists) {
        this.keys = keys;
        this.tls = tls;
        this.isInsistent = insists;
    }

    /** Gives the HTTP server keys, certificate and their metrics. The TCP server takes them from there. */
    public HttpContext apply(final HttpContext http) {
        if (tls != null) {
            http.meter(Meter.gauge("suanpan_certificate_expires_timestamp_seconds", "Time at which the certificate of the ports expires.",
                () -> tls.expiresAt().toEpochMilli() / MS_PER_S));
        }
        return http.keys(keys).tls(tls).meter(Meter.gauge("suanpan_insecure",
            "1 if the node was started with --insecure, and other machines can reach it without TLS or without a key.",
            () -> isInsecure ? 1 : 0));
    }

    /** Takes over changed keys and a renewed certificate. Call it several times a second. */
    static void look(final HttpContext http) {
        http.keys().look();
        if (http.tls() != null) {
            http.tls().look();
        }
    }

    /**
     * Checks the ports for clients.
     *
     * @param httpHost address of the HTTP port
     * @param tcp      settings of the TCP port; null = there is none
     * @throws OpeningException if other machines can reach one of them without TLS or without a key
     */
    public void requireSafePorts(final String httpHost, final TcpContext tcp) {
        requireSafe("http.host", httpHost);
        if (tcp != null) {
            requireSafe("tcp.host", tcp.host());
        }
    }

    /** Checks one port, as {@link #requireSafePorts} does. */
    public void requireSafe(final String setting, final String host) {
        final String missing = tls == null ? keys.areNeeded() ? "TLS" : "TLS and keys" : keys.areNeeded() ? null : "keys";
        if (missing != null && isReached(host)) {
            refuse(setting + " = " + host + ": other machines can reach this port, so it needs " + missing
                + " (docs/operate/security.md). Without them, anybody who reaches the port can read the traffic or move money");
        }
    }

    /**
     * Checks the address at which a cluster member talks to the others.
     *
     * @throws OpeningException if it is a public one
     */
    public void requirePrivate(final String host) {
        final InetAddress address = resolve(host);
        if (address != null && isPublic(address)) {
            refuse("cluster.members: " + host + " is a public address, and members do not encrypt what they tell each other. Use a private"
                + " network, for example with WireGuard (docs/operate/security.md)");
        }
    }

    /** Whether other machines can reach a port at this address. */
    static boolean isReached(final String host) {
        final InetAddress address = resolve(host);
        return address != null && !address.isLoopbackAddress();
    }

    static boolean isPublic(final InetAddress address) {
        return !address.isLoopbackAddress() && !address.isSiteLocalAddress() && !address.isLinkLocalAddress()
            && !address.isAnyLocalAddress()
            && !(address instanceof Inet6Address && (address.getAddress()[0] & UNIQUE_LOCAL_MASK) == UNIQUE_LOCAL);
    }

    /** Returns null for an unknown name: the port cannot open then, and says so. */
    private static InetAddress resolve(final String host) {
        try {
            return InetAddress.getByName(host);
        } catch (final UnknownHostException e) {
            return null;
        }
    }

    private void refuse(final String danger) {
        if (!isInsistent) {
            throw new OpeningException(danger + ". To start nevertheless, add --insecure, or set security.insecure = true", null);
        }
        isInsecure = true;
        LOG.warn("INSECURE: {}", danger);
    }
}
