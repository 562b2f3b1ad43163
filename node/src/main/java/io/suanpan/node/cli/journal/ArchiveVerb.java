package io.suanpan.node.cli.journal;

import io.suanpan.journal.JournalContext;
import io.suanpan.journal.archive.ArchiveOutcome;
import io.suanpan.journal.archive.ArchiveSettings;
import io.suanpan.journal.archive.JournalArchiver;
import io.suanpan.journal.archive.ManifestKeys;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.replication.member.SnapshotRange;
import io.suanpan.standalone.notes.FeedNotes;
import io.suanpan.standalone.notes.Task;
import io.suanpan.standalone.notes.TaskNotes;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan journal archive}: archives closed journal files. */
@Command(name = "archive", description = "Moves closed journal files to an archive: compressed, checked and with a manifest.",
    footer = {"", "It deletes a file from the data directory when its archive was read back and neither recovery nor a feed needs "
        + "the file. Without --up-to or --all-closed it archives only such files. If it is interrupted, the next run continues."})
final class ArchiveVerb extends Verb {
    private static final int PASSES = 3;

    @Option(names = "--data", paramLabel = "DIR", defaultValue = "data", description = "Directory of the journal (default: ./data).")
    private Path data;

    @Option(names = "--to", required = true, paramLabel = "DIR", description = "Directory of the archive; created if it does not exist.")
    private Path target;

    @ArgGroup
    private Range range = new Range();

    @Option(names = "--keep", description = "Keep all files in the data directory. A node can keep running on that directory.")
    private boolean keep;

    @Option(names = "--sign-with", paramLabel = "FILE", description = "Ed25519 private key (PKCS#8, PEM) that signs the manifests.")
    private Path signWith;

    @Mixin
    private OutputFormat.Choice choice;

    /** Options for the range to archive. */
    private static final class Range {
        @Option(names = "--up-to", paramLabel = "N", description = "Archive files that end at or before this sequence.")
        private Long upTo;

        @Option(names = "--all-closed", description = "Archive all files except the newest one, including those that recovery needs.")
        private boolean allClosed;
    }

    @Override
    public Integer call() {
        requireJournal(data);
        final PrivateKey key = KeyFiles.read("--sign-with", signWith, ManifestKeys::privateKey);
        try {
            archive(key);
            return ExitCode.OK;
        } catch (final DirectoryInUseException e) {
            throw VerbException.failed(e.getMessage() + (keep ? "" : ". Stop that process first, or use --keep"), e);
        } catch (final IllegalArgumentException e) {
            throw VerbException.badInput("--to: " + e.getMessage());
        }
    }

    /** Archives files. If originals may be deleted, it holds the directory's lock, so that no node opens it meanwhile. */
    private void archive(final PrivateKey key) {
        final DirectoryLock lock = keep ? null : DirectoryLock.take(data);
        boolean isArchived = false;
        try {
            final long floor = Math.min(SnapshotRange.oldest(data), keep ? Long.MAX_VALUE : new FeedNotes(data).readUpTo());
            final List<ArchiveOutcome> outcomes = run(floor, key);
            out().println(choice.isJson() ? ArchiveOutput.json(outcomes, floor) : ArchiveOutput.text(outcomes, floor));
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

    private List<ArchiveOutcome> run(final long floor, final PrivateKey key) {
        final Path queue = data.resolve(JournalContext.QUEUE_DIRECTORY);
        try (ProgressReport report = ProgressReport.ofBytes("archiving", isInteractive())) {
            final long total = PASSES * JournalFile.list(queue).stream().mapToLong(JournalFile::bytes).sum();
            final AtomicLong done = new AtomicLong();
            return new JournalArchiver(new ArchiveSettings(queue, target, upTo(floor), keep ? 0 : floor, key,
                bytes -> report.onProgress(0, 0, done.addAndGet(bytes), total), step -> {})).run();
        }
    }
}
