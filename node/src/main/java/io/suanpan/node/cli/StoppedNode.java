package io.suanpan.node.cli;

import io.suanpan.engine.log.Durability;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.node.compose.EngineOpening;
import io.suanpan.node.compose.NodeEngine;
import io.suanpan.node.compose.OpeningException;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.node.config.NodeSettings;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;

/** Opens the existing directory of a stopped standalone node for a subcommand. */
final class StoppedNode {
    private StoppedNode() {}

    /**
     * Recovers the engine, with snapshots.
     *
     * @param config settings file; null = the defaults
     * @throws VerbException if it cannot be opened
     */
    static NodeEngine open(final CommandSpec spec, final Path data, final Path config) {
        if (!JournaledParameters.hasJournal(data)) {
            throw VerbException.badInput(data + ": has no journal. Name a directory with --data, or a running node with --node");
        }
        try (ProgressReport progress = ProgressReport.onStandardError("recovering", Terminal.of(spec).errInteractive())) {
            final NodeSettings settings = NodeSettings.of(config);
            final Durability durability = settings.durability() == Durability.MEMORY ? Durability.DISK : settings.durability();
            return new EngineOpening(settings).keptIn(data, durability).takingSnapshots().progress(progress).open();
        } catch (final OpeningException e) {
            throw VerbException.failed(e.getMessage(), e);
        }
    }
}
