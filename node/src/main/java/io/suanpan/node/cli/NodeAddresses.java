package io.suanpan.node.cli;

import io.suanpan.client.ClientBuilder;
import io.suanpan.client.SuanpanClient;
import io.suanpan.node.cluster.Deadline;
import io.suanpan.node.cluster.NoAnswerException;
import io.suanpan.node.cluster.NodeClient;
import io.suanpan.node.cluster.NodeJson;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.nights.NightsResource;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Options for a client of a running node, or of the members of a cluster, for {@code @Mixin}. */
public final class NodeAddresses {
    private static final int OK = 200;

    @Spec
    private CommandSpec spec;

    @Option(names = "--node", paramLabel = "ADDRESS", split = ",", defaultValue = "127.0.0.1:8721",
        description = "URL or HOST:PORT of the node, or of all members of a cluster (default: ${DEFAULT-VALUE}).")
    private String[] addresses;

    @Option(names = "--wait", order = Verb.RARE, paramLabel = "SECONDS", defaultValue = "60",
        description = "How long to wait for each answer from the node (default: ${DEFAULT-VALUE}).")
    private int seconds;

    /** Connects with the key in {@code SUANPAN_KEY}. With {@code SUANPAN_CERTIFICATE}, the connection has TLS. */
    public SuanpanClient connect() throws InterruptedException {
        return connect(List.of(addresses), seconds, spec.commandLine().getErr());
    }

    /** As {@link #connect()}, for a verb with options of its own. An HTTP port tells the TCP port, or is left out. */
    public static SuanpanClient connect(final List<String> nodes, final int seconds, final PrintWriter err) throws InterruptedException {
        final List<String> addresses = new ArrayList<>();
        final List<NoAnswerException> failures = new ArrayList<>();
        boolean hasTls = false;
        for (final String node : nodes) {
            hasTls |= node.contains("://") ? node.startsWith("https") : System.getenv("SUANPAN_CERTIFICATE") != null;
            try {
                addresses
                    .add(NodeUrl.isHttp(node) ? tcpAddress(NodeUrl.parse(node), new Deadline(Duration.ofSeconds(seconds), err)) : node);
            } catch (final NoAnswerException e) {
                failures.add(e);
            } catch (final TypeConversionException e) {
                throw VerbException.badInput("--node: " + e.getMessage());
            }
        }
        if (addresses.isEmpty() && !failures.isEmpty()) {
            throw failures.get(0);
        }
        failures.forEach(failure -> err.println("left out: " + failure.getMessage()));
        return connect(seconds, hasTls, addresses.toArray(String[]::new));
    }

    /** As {@link #connect()}, with TCP ports. */
    public static SuanpanClient connect(final int seconds, final String... addresses) {
        return connect(seconds, System.getenv("SUANPAN_CERTIFICATE") != null, addresses);
    }

    /** As {@link #connect(int, String...)}, for a caller that knows about TLS. Without a file, it trusts what Java trusts. */
    private static SuanpanClient connect(final int seconds, final boolean hasTls, final String... addresses) {
        if (seconds < 1) {
            throw VerbException.badInput("--wait: must be at least 1, is " + seconds);
        }
        final String certificate = System.getenv("SUANPAN_CERTIFICATE");
        try {
            final ClientBuilder client = SuanpanClient.at(addresses);
            if (!NodeSettings.OWN_KEY.isEmpty()) {
                client.key(NodeSettings.OWN_KEY);
            }
            if (hasTls && certificate != null) {
                client.tls(Path.of(certificate));
            } else if (hasTls) {
                client.tls(SSLContext.getDefault());
            }
            return client.connect().within(Duration.ofSeconds(seconds));
        } catch (final IllegalArgumentException e) {
            throw VerbException.badInput(e.getMessage().replaceFirst("^addresses", "--node").replaceFirst("^key", "SUANPAN_KEY"));
        } catch (final IOException | NoSuchAlgorithmException e) {
            throw VerbException.badInput("SUANPAN_CERTIFICATE: cannot be used: " + e.getMessage());
        }
    }

    private static String tcpAddress(final URI url, final Deadline deadline) throws InterruptedException {
        final HttpResponse<String> answer = new NodeClient().get(url, NightsResource.PATH, deadline, () -> url + " to name its TCP port");
        if (answer.statusCode() != OK) {
            throw new NoAnswerException(url + " does not name its TCP port (status " + answer.statusCode() + "). Wait until it is ready, "
                + "or give --node the HOST:PORT of that port", null);
        }
        final String port = NodeJson.of(url, answer).values().getOrDefault("tcp_port", "0");
        if (port.equals("0")) {
            throw new NoAnswerException(url + " has no TCP port, which this command needs. Set tcp.enabled = true", null);
        }
        return url.getHost() + ':' + port;
    }
}
