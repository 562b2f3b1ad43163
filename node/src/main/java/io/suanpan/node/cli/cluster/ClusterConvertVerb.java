package io.suanpan.node.cli.cluster;

import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.compose.Conversion;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.events.EventLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code suanpan cluster convert}: makes the directory of a standalone node that of a member. */
@Command(name = "convert", description = "Converts a stopped standalone node to a one-member cluster, with all its state and history.",
    footer = {"", "Payments pause from the stop of the node until the member is ready, which takes two startups and one snapshot. Journal "
        + "and history stay where they are. If the conversion is interrupted, run it again. It cannot be undone."})
final class ClusterConvertVerb extends Verb {
    @Option(names = "--config", paramLabel = "FILE", required = true,
        description = "Settings file of the node (HOCON), now with its own address in cluster.members.")
    private Path config;

    @Option(names = "--data", paramLabel = "DIR", description = "Data directory of the node (default: ./data).")
    private Path data;

    @Override
    public Integer call() throws IOException {
        final long startNs = System.nanoTime();
        final NodeSettings settings = NodeSettings.of(config);
        final Path directory = data == null ? settings.data() : data;
        requireJournal(directory);
        if (settings.cluster().members().size() != 1) {
            throw VerbException.badInput(config + ": cluster.members: must name only this node, such as [\"10.0.0.1:9100\"]. Add the others"
                + " later, with suanpan cluster resize");
        }
        try (ProgressReport progress = progress("recovering")) {
            new Conversion(settings, directory, line -> {
                out().println(line);
                out().flush();
            }).run(progress);
        }
        new EventLog(directory).add("converted", Map.of());
        out().printf(Locale.ROOT, "%s is the directory of a member, after %,d ms. Payments pause until you have started it%n", directory,
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
        return ExitCode.OK;
    }
}
