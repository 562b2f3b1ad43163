package io.suanpan.node.cli;

import io.suanpan.node.compose.HistoryRebuild;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.node.config.NodeSettings;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan history}: the history of a standalone node. */
@Command(name = "history", description = "Rebuilds the history of a standalone node.",
    subcommands = HistoryVerb.Rebuild.class)
public final class HistoryVerb extends Verb {
    /** {@code suanpan history rebuild}: rebuilds a damaged or deleted history. */
    @Command(name = "rebuild", description = "Rebuilds a damaged or deleted history from the journal and its archives.",
        footer = {"", "A standalone node can keep running, and uses the new history as soon as the rebuild finishes. A member of a cluster "
            + "must be stopped. The rebuild needs as much memory as the node, and time for a replay of the whole journal."})
    static final class Rebuild extends Verb {
        @Mixin
        private JournalChoice journal;

        @Option(names = "--config", paramLabel = "FILE", description = "Settings file of the node (HOCON).")
        private Path config;

        @Override
        public Integer call() {
            final NodeSettings settings = NodeSettings.of(config);
            try (ProgressReport progress = progress("rebuilding")) {
                final HistoryRebuild.Result result = new HistoryRebuild(settings, journal.files(), progress).run();
                out().println(String.format(Locale.ROOT, "rebuilt: %,d records up to command %d",
                    result.records(), result.sequence()));
                return ExitCode.OK;
            }
        }
    }
}
