package io.suanpan.node.cli.settle;

import io.suanpan.client.ClientBuilder;
import io.suanpan.client.SuanpanClient;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.config.NodeSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Option;

/** Options for the TCP port of a running node, or of the members of a cluster, for {@code @Mixin}. */
public final class NodeAddresses {
    @Option(names = "--node", paramLabel = "HOST:PORT", split = ",", defaultValue = "127.0.0.1:8721",
        description = "TCP port of the node, or of all members of a cluster (default: ${DEFAULT-VALUE}).")
    private String[] addresses;

    @Option(names = "--wait", order = Verb.RARE, paramLabel = "SECONDS", defaultValue = "60",
        description = "How long to wait for each answer of the node (default: ${DEFAULT-VALUE}).")
    private int seconds;

    /** Connects with the key in {@code SUANPAN_KEY}. With {@code SUANPAN_CERTIFICATE}, the connection has TLS. */
    public SuanpanClient connect() {
        return connect(seconds, addresses);
    }

    /** As {@link #connect()}, for a verb with options of its own. */
    public static SuanpanClient connect(final int seconds, final String... addresses) {
        return connect(seconds, System.getenv("SUANPAN_CERTIFICATE") != null, addresses);
    }

    /** As {@link #connect(int, String...)}, for a caller that knows about TLS. Without a file, it trusts what Java trusts. */
    public static SuanpanClient connect(final int seconds, final boolean hasTls, final String... addresses) {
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
}
