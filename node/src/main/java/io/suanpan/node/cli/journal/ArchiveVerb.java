package io.suanpan.node.cli.journal;

import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.archive.ArchiveContext;
import io.suanpan.journal.archive.ArchiveOutcome;
import io.suanpan.journal.archive.JournalArchiver;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Terminal;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.node.compose.SnapshotRange;
import io.suanpan.node.tasks.Task;
import io.suanpan.node.tasks.TaskNotes;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan journal archive}: archives closed journal files. */
@Command(name = "archive", description = "Moves closed journal files to an archive: compressed, checked and with a manifest.",
    footer = {"", "It deletes a file from the data directory when its archive was read back and recovery no longer needs the "
        + "file. Without --up-to or --all-closed it archives only such files. If it is interrupted, the next run continues."})
final class ArchiveVerb extends Verb {
    private static final int PASSES = 3;

    @Option(names = "--data", paramLabel = "DIR", defaultValue = "data", description = "Directory of the journal (default: ./data).")
    private Path data;

    @Option(names = "--to", required = true, paramLabel = "DIR", description = "Directory of the archive; created if it does not exist.")
    private Path target;

    @ArgGroup
    private Range range = new Range();

    @Option(names = "--keep", description = "Keep all files in the data directory. A node may run on it meanwhile.")
    private boolean keep;

    @Option(names = "--sign-with", paramLabel = "FILE", description = "Ed25519 private key (PKCS#8, PEM) that signs the manifests.")
    private Path signWith;

    @Mixin
    private OutputFormat.Choice choice;

    /** Options for the range to archive. */
    private static final class Range {
        @Option(names = "--up-to", paramLabel = "N", description = "Archive files that end at or before this sequence.")
        private Long upTo;

        @Option(names = "--all-closed", description = "Archive all files except the newest one, also those that recovery needs.")
        private boolean allClosed;
    }

    @Override
    public Integer call() {
        if (!JournaledParameters.hasJournal(data)) {
            throw VerbException.badInput(data + ": has no journal");
        }
        final ArchiveContext context = new ArchiveContext().queueDirectory(data.resolve(JournalContext.QUEUE_DIRECTORY)).target(target)
            .signingKey(KeyFiles.privateKey("--sign-with", signWith));
        try {
            archive(context);
            return ExitCode.OK;
        } catch (final DirectoryInUseException e) {
            throw VerbException.failed(e.getMessage() + (keep ? "" : ". Stop that process first, or use --keep"), e);
        } catch (final DamagedJournalException e) {
            throw VerbException.failed(e.getMessage(), e);
        } catch (final IllegalArgumentException e) {
            throw VerbException.badInput("--to: " + e.getMessage());
        } catch (final UncheckedIOException e) {
            throw VerbException.failed(e.getMessage(), e);
        }
    }

    /** Archives files. If originals may be deleted, it holds the directory's lock, so that no node opens it meanwhile. */
    private void archive(final ArchiveContext context) {
        final DirectoryLock lock = keep ? null : DirectoryLock.take(data);
        boolean isArchived = false;
        try {
            final long floor = SnapshotRange.oldest(data);
            final List<ArchiveOutcome> outcomes = run(context.floor(keep ? 0 : floor).upTo(upTo(floor)));
            spec.commandLine().getOut().println(ArchiveOutput.of(outcomes, floor, choice.format()));
            isArchived = true;
        } finally {
            new TaskNotes(data).note(Task.ARCHIVE, isArchived);
            if (lock != null) {
                lock.close();
            }
        }
    }

    private long upTo(final long floor) {
        if (range.allClosed) {
            return Long.MAX_VALUE;
        }
        return range.upTo == null ? floor : range.upTo;
    }

    private List<ArchiveOutcome> run(final ArchiveContext context) {
        try (ProgressReport report = ProgressReport.ofBytes("archiving", Terminal.of(spec).errInteractive())) {
            final long total = PASSES * JournalFile.list(context.queueDirectory()).stream().mapToLong(JournalFile::bytes).sum();
            final LongConsumer progress = new LongConsumer() {
                private long done;

                @Override
                public void accept(final long bytes) {
                    done += bytes;
                    report.onProgress(0, 0, done, total);
                }
            };
            return new JournalArchiver(context.progress(progress)).run();
        }
    }
}
