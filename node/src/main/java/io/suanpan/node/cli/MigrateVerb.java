package io.suanpan.node.cli;

import io.suanpan.journal.file.RestoreMark;
import io.suanpan.migration.Migration;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.node.config.NodeSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan migrate}: makes a new data directory from one of format 1, or from one that wrong hashes have touched. */
@Command(name = "migrate", description = "Makes a new data directory from one of format 1, or with wrong hashes.",
    footer = {"", "Stop the node or the cluster first. The old directory stays unchanged. If the migration is interrupted, run it again.",
        "", "Format 1, members of a cluster: migrate the one with the highest term and position, and create the others from it with "
            + "suanpan cluster seed (docs/operate/migrate.md).",
        "", "Wrong hashes of release 5dd34a37: the new books have the outcomes that were answered, and a report lists the wrong ones. "
            + "Exit code 4: commands may be missing, so the books stay closed (docs/operate/wrong-hashes.md)."})
public final class MigrateVerb extends Verb {
    @Option(names = "--data", paramLabel = "OLD", required = true,
        description = "Directory of a node, member, standby or backup, or one that contains member-0, member-1 and so on.")
    private Path data;

    @Option(names = "--to", paramLabel = "NEW", required = true, description = "New directory. It must be missing or empty.")
    private Path to;

    @Mixin
    private ArchiveChoice archive;

    @Option(names = "--config", paramLabel = "FILE",
        description = "Settings file of the node (HOCON). The archive in journal.archive-to is used too.")
    private Path config;

    @Option(names = "--from", paramLabel = "SEQUENCE",
        description = "Wrong hashes only: starts from the oldest snapshot with at least this sequence. Default: as early as possible.")
    private long from;

    @Override
    public Integer call() {
        try (ProgressReport progress = progress("migrating")) {
            final NodeSettings settings = NodeSettings.of(config);
            final List<Path> archives = new ArrayList<>(archive.directories());
            if (settings.archiveTo() != null && Files.isDirectory(settings.archiveTo())) {
                archives.add(settings.archiveTo());
            }
            new Migration(settings, archives, out()::println, progress).from(from).run(data, to);
            if (RestoreMark.exists(to)) {
                out().println("commands may be missing, so the books stay closed. Start a standalone node on " + to
                    + ", send them again, and run suanpan restore open (docs/operate/wrong-hashes.md)");
                return ExitCode.NEEDS_PERSON;
            }
            out().println("the migration is complete; start the node on " + to);
            return ExitCode.OK;
        }
    }
}
