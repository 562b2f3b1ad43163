package io.suanpan.node.cli.journal;

import io.suanpan.journal.JournalContext;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.retention.JournalRetention;
import io.suanpan.journal.retention.RetentionPlan;
import io.suanpan.journal.retention.RetentionPlan.Judged;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.replication.member.SnapshotRange;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.notes.FeedNotes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code suanpan journal retain}: deletes old journal files. */
@Command(name = "retain",
    description = "Deletes the oldest journal files that are no longer needed, according to the journal's retention settings.",
    footer = {"",
        "It deletes a file if the file is older than journal.keep-for or beyond journal.keep-bytes, no snapshot or feed needs it, and "
            + "it is archived. Without an archive it must be older than journal.must-keep-for. --force skips the check of feeds, "
            + "archive and age, but never deletes a file that a snapshot needs."})
final class RetainVerb extends Verb {
    private static final double MIB = 1 << 20;

    @Option(names = "--data", paramLabel = "DIR", defaultValue = "data", description = "Directory of the journal (default: ./data).")
    private Path data;

    @Option(names = "--config", paramLabel = "FILE", description = "Settings file (HOCON). Settings that it omits keep their defaults.")
    private Path config;

    @Option(names = "--archive", paramLabel = "DIR",
        description = "Delete only files that are archived here (default: journal.archive-to). You can repeat this option. Each "
            + "file is compared with its archive first.")
    private List<Path> archives = new ArrayList<>();

    @Option(names = "--dry-run", description = "Show what would be deleted, and delete nothing.")
    private boolean dryRun;

    @Option(names = "--force", order = Verb.RARE, description = "Delete files even if they are not archived, too new, or needed by a feed.")
    private boolean force;

    @Override
    public Integer call() {
        requireJournal(data);
        try {
            final JournalRetention retention = retention();
            if (dryRun) {
                print(plan(retention));
            } else {
                delete(retention);
            }
            return ExitCode.OK;
        } catch (final DirectoryInUseException e) {
            throw VerbException.failed(e.getMessage() + ". Stop that process first, or use --dry-run", e);
        }
    }

    private JournalRetention retention() {
        final NodeSettings settings = NodeSettings.of(config);
        if (archives.isEmpty() && settings.archiveTo() != null) {
            archives.add(settings.archiveTo());
        }
        final JournalRetention retention = new JournalRetention(data.resolve(JournalContext.QUEUE_DIRECTORY), settings.retention())
            .archives(archives).readUpTo(new FeedNotes(data).readUpTo());
        return force ? retention.force() : retention;
    }

    private RetentionPlan plan(final JournalRetention retention) {
        return retention.plan(SnapshotRange.oldest(data), TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
    }

    /** Deletes under the directory's lock, so that no node opens it meanwhile. */
    private void delete(final JournalRetention retention) {
        final DirectoryLock lock = DirectoryLock.take(data);
        try {
            final RetentionPlan plan = plan(retention);
            retention.delete(plan);
            if (!plan.deleted().isEmpty()) {
                new FeedNotes(data).reportDeleted(plan.deleted().get(plan.deleted().size() - 1).lastSequence());
            }
            print(plan);
        } finally {
            lock.close();
        }
    }

    private void print(final RetentionPlan plan) {
        for (final Judged file : plan.files()) {
            out().printf(Locale.ROOT, "%s  from sequence %d, %,.1f MiB: %s%n", file.file().getFileName(), file.firstSequence(),
                file.bytes() / MIB, file.verdict().text());
        }
        out().printf(Locale.ROOT, "%d of %d files, %,.1f MiB, %s%n", plan.deleted().size(), plan.files().size(), plan.deletedBytes() / MIB,
            dryRun ? "would be deleted" : "deleted");
    }
}
