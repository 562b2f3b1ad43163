package io.suanpan.node.cli;

import io.suanpan.node.compose.Migration;
import io.suanpan.node.compose.OpeningException;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.config.SettingsException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code suanpan migrate}: makes a new data directory from one of format 1. */
@Command(name = "migrate", description = "Makes a new data directory from one of format 1, which stays unchanged.",
    footer = {"", "Stop the node or the cluster first. If the migration is interrupted, run it again. Members of a cluster: migrate the "
        + "one with the highest term and position, and create the others from it with suanpan cluster seed (docs/operate/migrate.md)."})
public final class MigrateVerb implements Verb {
    @Spec
    private CommandSpec spec;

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

    @Override
    public Integer call() {
        final PrintWriter out = spec.commandLine().getOut();
        try (ProgressReport progress = ProgressReport.onStandardError("migrating", Terminal.of(spec).errInteractive())) {
            final NodeSettings settings = config == null ? NodeSettings.defaults() : NodeSettings.read(config);
            final List<Path> archives = new ArrayList<>(archive.directories());
            if (settings.archiveTo() != null && Files.isDirectory(settings.archiveTo())) {
                archives.add(settings.archiveTo());
            }
            new Migration(settings, archives, line -> {
                out.println(line);
                out.flush();
            }, progress).run(data, to);
            out.println("the migration is complete; start the node on " + to);
            return ExitCode.OK;
        } catch (final SettingsException e) {
            throw VerbException.badInput(e.getMessage());
        } catch (final OpeningException e) {
            throw VerbException.failed(e.getMessage(), e);
        }
    }
}
