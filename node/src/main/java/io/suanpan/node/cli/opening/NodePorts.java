package io.suanpan.node.cli.opening;

import io.suanpan.client.SuanpanClient;
import io.suanpan.node.cli.NodeUrl;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.cli.settle.NodeAddresses;
import io.suanpan.node.cluster.Deadline;
import io.suanpan.node.cluster.NoAnswerException;
import io.suanpan.node.cluster.NodeClient;
import io.suanpan.node.cluster.NodeJson;
import io.suanpan.node.nights.NightsResource;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import picocli.CommandLine.TypeConversionException;

/** Way from the addresses that other verbs take to a client: the HTTP port of a node tells the number of its TCP port. */
final class NodePorts {
    private static final int OK = 200;

    private NodePorts() {}

    /**
     * Connects to nodes. One of them must answer; the others are left out if they do not.
     *
     * @param nodes each a URL, or HOST:PORT of either port
     */
    static SuanpanClient connect(final List<String> nodes, final int seconds, final PrintWriter err) throws InterruptedException {
        final boolean hasCertificate = System.getenv("SUANPAN_CERTIFICATE") != null;
        final NodeClient http = new NodeClient();
        final List<String> addresses = new ArrayList<>();
        final List<NoAnswerException> failures = new ArrayList<>();
        boolean hasTls = false;
        for (final String node : nodes) {
            final boolean isUrl = node.contains("://");
            final URI url = url(isUrl || !hasCertificate ? node : "https://" + node);
            hasTls |= url.getScheme().equals("https");
            try {
                addresses.add(tcpAddress(url, http.get(url, NightsResource.PATH, new Deadline(Duration.ofSeconds(seconds), err),
                    () -> url + " to name its TCP port")));
            } catch (final NoAnswerException e) {
                if (isUrl || !speaksOtherProtocol(e)) {
                    failures.add(e);
                } else {
                    addresses.add(node);
                }
            }
        }
        if (addresses.isEmpty()) {
            throw failures.get(0);
        }
        failures.forEach(failure -> err.println("left out: " + failure.getMessage()));
        return NodeAddresses.connect(seconds, hasTls, addresses.toArray(String[]::new));
    }

    private static URI url(final String node) {
        try {
            return NodeUrl.parse(node);
        } catch (final TypeConversionException e) {
            throw VerbException.badInput("--node: " + e.getMessage());
        }
    }

    private static String tcpAddress(final URI url, final HttpResponse<String> answer) {
        if (answer.statusCode() != OK) {
            throw new NoAnswerException(url + " does not name its TCP port (status " + answer.statusCode() + "). Wait until it is ready, "
                + "or give --node the HOST:PORT of that port", null);
        }
        final String port = NodeJson.of(url, answer).values().getOrDefault("tcp_port", "0");
        if (port.equals("0")) {
            throw new NoAnswerException(url + " has no TCP port, which the import needs. Set tcp.enabled = true", null);
        }
        return url.getHost() + ':' + port;
    }

    private static boolean speaksOtherProtocol(final NoAnswerException failure) {
        final Throwable cause = failure.getCause() == null ? null : failure.getCause().getCause();
        return cause instanceof IOException && !(cause instanceof ConnectException || cause instanceof HttpTimeoutException
            || cause instanceof SSLHandshakeException);
    }
}
