package io.suanpan.node.cli.cluster;

import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.WaitOption;
import io.suanpan.node.cluster.NoAnswerException;
import io.suanpan.node.cluster.NodeClient;
import io.suanpan.node.cluster.NodeJson;
import io.suanpan.node.site.SiteResource;
import java.net.URI;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan cluster forget-standbys}: tells the members that no standby was promoted. */
@Command(name = "forget-standbys", description = "Confirms that no standby was promoted. The members forget all until they call again.",
    footer = {"", "After all members were down, they take payments only when each of their standbys has called. Run this command if a "
        + "standby is gone for good, or cannot start. IF IT WAS PROMOTED, TWO CLUSTERS THEN PAY THE SAME MONEY.",
        "Exit code 1 if a member refuses or does not answer."})
public final class ClusterForgetVerb extends Verb {
    @Mixin
    private NodeOptions nodes;

    @Option(names = "--force", order = Verb.RARE,
        description = "Also forget a promotion. Use it only if the promoted cluster has paid nothing, and is off for good.")
    private boolean forced;

    @Mixin
    private final WaitOption wait = new WaitOption(60);

    @Override
    public Integer call() throws InterruptedException {
        final NodeClient client = new NodeClient();
        boolean isDone = true;
        for (final URI node : nodes.uris()) {
            final String fault = tell(client, node);
            out().println(fault == null ? node + " has forgotten its standbys" : fault);
            isDone &= fault == null;
        }
        return isDone ? ExitCode.OK : ExitCode.FAILED;
    }

    private String tell(final NodeClient client, final URI node) throws InterruptedException {
        try {
            final Map<String, String> answer = NodeJson
                .of(node, client.post(node, SiteResource.forget(forced), wait.start(spec), () -> node + " to answer")).values();
            return "noted".equals(answer.get("outcome")) ? null : node + " refuses: " + answer.getOrDefault("reason", answer.get("detail"));
        } catch (final NoAnswerException e) {
            return e.getMessage();
        }
    }
}
