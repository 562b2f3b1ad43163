package io.suanpan.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import io.suanpan.access.Tls;
import java.util.Set;
import java.util.TreeSet;

/**
 * Check of the headers in which a browser tells what it asks for, and for whom. Without it, any web page could send
 * commands through the browser of somebody who can reach this node. Immutable.
 *
 * <p>{@code Host} protects against DNS rebinding: a page gives its own name this node's address, so the browser takes
 * both for the same site. An attacker can do that with a name, but not with an IP address. Clients that are not browsers
 * send no {@code Origin}; those with HTTP/1.0 may send no {@code Host}.
 */
final class OriginCheck {
    private static final AsciiString FETCH_SITE = AsciiString.cached("sec-fetch-site");
    /** Values of {@link #FETCH_SITE} for this node's own pages, and for an address that a person has entered. */
    private static final Set<String> OWN_SITE = Set.of("same-origin", "none");

    private final Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> origins = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    /** Null = the port has none. */
    private final Tls tls;

    OriginCheck(final HttpContext context) {
        tls = context.tls();
        names.addAll(context.names());
        names.add(context.host());
        names.add("localhost");
        origins.addAll(context.origins());
    }

    /** Returns why a request is refused; null = it is not. */
    Problem refusal(final HttpHeaders headers) {
        final Problem refusal = hostRefusal(headers);
        if (refusal != null) {
            return refusal;
        }
        final String origin = headers.get(HttpHeaderNames.ORIGIN);
        if (origin == null) {
            final String site = headers.get(FETCH_SITE);
            return site == null || OWN_SITE.contains(site) ? null : Problem.foreignPage();
        }
        return origins.contains(origin) || origin.endsWith("://" + headers.get(HttpHeaderNames.HOST)) ? null
            : Problem.foreignOrigin(origin);
    }

    /** As {@link #refusal}, for a file to which any site may link. */
    Problem hostRefusal(final HttpHeaders headers) {
        final String host = headers.get(HttpHeaderNames.HOST);
        return host == null || isOwn(host) ? null : Problem.unknownHost(host);
    }

    /** Whether a host, with or without a port, is an IP address or a name of this node. */
    private boolean isOwn(final String host) {
        final int colon = host.indexOf(':');
        final String name = colon < 0 ? host : host.substring(0, colon);
        return host.startsWith("[") || isIpAddress(name) || names.contains(name) || (tls != null && tls.hasName(name));
    }

    private static boolean isIpAddress(final String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) != '.' && (name.charAt(i) < '0' || name.charAt(i) > '9')) {
                return false;
            }
        }
        return true;
    }
}
