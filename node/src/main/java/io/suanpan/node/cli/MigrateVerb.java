package io.suanpan.node.cli;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.migration.Migration;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.node.config.NodeSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan migrate}: makes a new data directory from one of format 1, or from one that wrong hashes have touched. */
@Command(name = "migrate", description = "Migrates a data directory that has format 1, or wrong hashes, to a new directory.",
    footer = {"", "Stop the node or the cluster first. The old directory stays unchanged. If the migration is interrupted, run it again.",
        "", "For a cluster in format 1, migrate the member with the highest Raft term and log position, and create the others from it with "
            + "suanpan cluster seed (docs/operate/migrate.md).",
        "", "For the wrong hashes of release 0.3, the new ledger keeps the results that clients received, and a report lists the wrong "
            + "ones. Exit code 4 means that commands may be missing, so the ledger stays read-only (docs/operate/wrong-hashes.md)."})
public final class MigrateVerb extends Verb {
    @Option(names = "--data", paramLabel = "OLD", required = true,
        description = "Directory of a node, member, standby or backup, or one that contains member-0, member-1 and so on.")
    private Path data;

    @Option(names = "--to", paramLabel = "NEW", required = true, description = "New directory. It must not exist, or must be empty.")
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
            if (settings.archiveTo() != null && FileLookup.isDirectory(settings.archiveTo())) {
                archives.add(settings.archiveTo());
            }
            new Migration(settings, archives, out()::println, progress).from(from).run(data, to);
            if (RestoreMark.exists(to)) {
                out().println("commands may be missing, so the ledger stays read-only. Start a standalone node on " + to
                    + ", send them again, and run suanpan restore open (docs/operate/wrong-hashes.md)");
                return ExitCode.NEEDS_PERSON;
            }
            out().println("the migration is complete; start the node on " + to);
            return ExitCode.OK;
        }
    }
}
