package io.suanpan.node.cli;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.history.HistoryException;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.queue.JournalFullException;
import io.suanpan.node.compose.NodeBackup;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.snapshot.format.SnapshotException;
import io.suanpan.standalone.notes.Task;
import io.suanpan.standalone.notes.TaskNotes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code suanpan backup}: copies the data directory of a standalone node. */
@Command(name = "backup", description = "Backs up the snapshot, history and journal of a standalone node. The node can keep running.",
    footer = {"", "The backup is a data directory. To restore it, copy it and start a node on the copy. That node is read-only after "
        + "recovery: it refuses payments until you run suanpan restore open."})
public final class BackupVerb extends Verb {
    @Option(names = "--data", paramLabel = "DIR", description = "Data directory of the node (default: ./data).")
    private Path data;

    @Option(names = "--config", paramLabel = "FILE", description = "Settings file of the node (HOCON), if it has one.")
    private Path config;

    @Option(names = "--to", paramLabel = "DIR", required = true, description = "Directory of the backup. It must not exist yet.")
    private Path to;

    @Option(names = "--incremental",
        description = "Copies only what is not in the newest backup next to --to, and hard-links the other files of that backup.")
    private boolean isIncremental;

    @Override
    public Integer call() {
        try {
            final NodeSettings settings = NodeSettings.of(config);
            final Path from = data == null ? settings.data() : data;
            check(from);
            final Path earlier = isIncremental ? NodeBackup.newestBeside(from, to) : null;
            final NodeBackup backup = makeAndNote(settings, from, earlier);
            out().println("snapshot  " + (backup.snapshotSequence() == 0 ? "none" : "sequence " + backup.snapshotSequence()));
            out().println("journal   sequence " + backup.journal().firstSequence() + " to " + backup.journal().lastSequence());
            if (isIncremental) {
                out().println("shared    " + (earlier == null ? "nothing: there is no earlier backup to share with"
                    : backup.sharedFiles() + " files with " + earlier));
            }
            if (backup.lostRecords() > 0) {
                err().println("NOT COMPLETE: the backup in " + to + " lacks records 1 to " + backup.lostRecords()
                    + ", which the history has lost. Keep older backups. Run `suanpan history rebuild`, and make another backup");
                return ExitCode.FAILED;
            }
            out().println("the backup in " + to + " is complete");
            return ExitCode.OK;
        } catch (final AccessDeniedException e) {
            throw VerbException.failed("no backup was made: access to " + e.getFile() + " is denied", e);
        } catch (final NoSuchFileException e) {
            throw VerbException.failed("no backup was made: " + e.getFile() + " is missing", e);
        } catch (final IOException | UncheckedIOException | DamagedJournalException | JournalFullException | SnapshotException
            | HistoryException e) {
            throw VerbException.failed("no backup was made: " + e.getMessage(), e);
        }
    }

    private void check(final Path from) {
        requireJournal(from);
        if (FileLookup.exists(from.resolve("cluster"))) {
            throw VerbException.badInput(from + ": belongs to a cluster; use suanpan cluster backup");
        }
        if (FileLookup.exists(to)) {
            throw VerbException.badInput("--to: " + to + " exists; name a new directory");
        }
    }

    /** Makes the backup, and leaves its outcome for the metrics of the node. */
    private NodeBackup makeAndNote(final NodeSettings settings, final Path from, final Path earlier) throws IOException {
        NodeBackup backup = null;
        try {
            backup = NodeBackup.make(settings, from, to, earlier);
            return backup;
        } finally {
            new TaskNotes(from).note(Task.BACKUP, backup != null && backup.lostRecords() == 0);
        }
    }
}
