package io.suanpan.backoffice.cli;

import io.suanpan.client.SuanpanClient;
import io.suanpan.node.cli.NodeAddresses;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cluster.Deadline;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Option;

/** Options of the subcommands that work on the plan of the end-of-day run: that plan, and its node. */
final class NightOptions {
    private static final String USUAL_NODE = "http://127.0.0.1:8711";

    @Option(names = "--plan", paramLabel = "FILE", defaultValue = "night.conf",
        description = "Plan file of the end-of-day run (default: ./night.conf).")
    Path planFile;

    @Option(names = "--node", paramLabel = "URL", defaultValue = USUAL_NODE,
        description = "The running node, or any member of the cluster (default: ${DEFAULT-VALUE}).")
    private URI node;

    @Option(names = "--tcp", order = Verb.RARE, paramLabel = "HOST:PORT",
        description = "TCP port of the node, if a proxy hides the port that the node advertises.")
    private String tcp;

    @Option(names = "--wait", order = Verb.RARE, paramLabel = "SECONDS", defaultValue = "60",
        description = "How long to wait for each answer from the node (default: ${DEFAULT-VALUE}).")
    int seconds;

    NodeNights nights(final PrintWriter err) throws InterruptedException {
        return new NodeNights(node, () -> new Deadline(Duration.ofSeconds(seconds), err));
    }

    SuanpanClient connect(final NodeNights nights) throws InterruptedException {
        return NodeAddresses.connect(seconds, tcp == null ? nights.tcpAddress() : tcp);
    }

    /** The options that name the node, as a person would repeat them. */
    String ofNode() {
        return (node.toString().equals(USUAL_NODE) ? "" : " --node " + node) + (tcp == null ? "" : " --tcp " + tcp);
    }
}
