package io.suanpan.node.cli.books;

import io.suanpan.backoffice.audit.AuditFailedException;
import io.suanpan.backoffice.audit.AuditReport;
import io.suanpan.backoffice.audit.ExportCheck;
import io.suanpan.backoffice.audit.ExportReport;
import io.suanpan.backoffice.audit.JournalAudit;
import io.suanpan.backoffice.audit.SnapshotState;
import io.suanpan.backoffice.audit.StateSource;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.JournalChoice;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.cli.WaitOption;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.replication.member.SnapshotRange;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.standalone.notes.Task;
import io.suanpan.standalone.notes.TaskNotes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan audit}: proves from the files that no posting was lost, changed or invented. */
@Command(name = "audit", description = "Recomputes all balances from the journal and compares them with the live state.",
    footer = {"", "The live state is the newest snapshot of the directory, or that of --against or --node. With --export it checks only "
        + "the given files. If anything differs, it prints the first difference and the posting that caused it, and exits with code 1."})
public final class AuditVerb extends Verb {
    @Mixin
    private JournalChoice journal;

    @Option(names = "--from", paramLabel = "SNAPSHOT", description = "Begin at this snapshot (default: the beginning of the journal).")
    private Path from;

    @Option(names = "--against", paramLabel = "SNAPSHOT",
        description = "Snapshot to compare with (default: the newest one of the directory).")
    private Path against;

    @Option(names = "--node", paramLabel = "URL",
        description = "Take a snapshot of this running node, or of this leader, such as http://127.0.0.1:8711, and compare with it.")
    private URI node;

    @Mixin
    private final WaitOption wait = new WaitOption(60);

    @Option(names = "--export", paramLabel = "FILE", arity = "1..*",
        description = "Check that each balance in these exports or statements follows from the previous one. List the files oldest first.")
    private List<Path> exports;

    @Mixin
    private OutputFormat.Choice choice;

    @Override
    public Integer call() throws InterruptedException {
        return exports == null ? auditJournal() : auditExports();
    }

    private int auditExports() {
        if (from != null || against != null || node != null) {
            throw VerbException.badInput("--export: cannot be combined with --from, --against or --node");
        }
        try {
            final ExportReport report = new ExportCheck().run(exports);
            out().println(choice.isJson() ? AuditOutput.json(report) : AuditOutput.text(report));
            return report.fault() == null ? ExitCode.OK : ExitCode.FAILED;
        } catch (final IOException e) {
            throw VerbException.badInput("--export: cannot be read: " + e.getMessage());
        }
    }

    private int auditJournal() throws InterruptedException {
        final JournalFiles files = journal.files();
        final TaskNotes notes = new TaskNotes(journal.data());
        if (against != null && node != null) {
            throw VerbException.badInput("--against and --node: use only one of them");
        }
        try (ProgressReport progress = progress("auditing")) {
            final SnapshotCatalog catalog = SnapshotRange.catalog(journal.data());
            final StateSource live = new SnapshotState(catalog, live(), files);
            final StateSource start = start(catalog, files, live);
            if (start != null && start.sequence() > live.sequence()) {
                throw VerbException.badInput(
                    "--from: is at sequence " + start.sequence() + ", after the live state at " + live.sequence());
            }
            final AuditReport report = new JournalAudit(files, start, live, progress).run();
            out().println(choice.isJson() ? AuditOutput.json(report) : AuditOutput.text(report));
            notes.note(Task.AUDIT, report.finding() == null);
            return report.finding() == null ? ExitCode.OK : ExitCode.FAILED;
        } catch (final AuditFailedException | DamagedJournalException e) {
            notes.note(Task.AUDIT, false);
            throw e;
        }
    }

    /** Snapshot to compare with. A damaged newest one is not skipped, because an older one is not the live state. */
    private Path live() throws InterruptedException {
        if (against != null) {
            return against;
        }
        if (node != null) {
            return NodeState.snapshot(node, journal.data(), wait.start(spec));
        }
        return SnapshotRange.reached(journal.data()).stream().findFirst().orElseThrow(() -> VerbException.badInput(
            journal.data() + ": contains no snapshot to compare with. Take one, or name one with --against")).file();
    }

    /** State at which the replay begins; null = none. A seeded member has never had the first commands, so it needs no option. */
    private StateSource start(final SnapshotCatalog catalog, final JournalFiles files, final StateSource live) {
        if (from != null) {
            return new SnapshotState(catalog, from, files);
        }
        final StateSource oldest = new ClusterFiles(journal.data()).exist() ? SnapshotState.oldest(catalog, files) : null;
        if (oldest != null && oldest.sequence() >= live.sequence()) {
            throw VerbException.badInput(journal.data() + ": the journal lacks its beginning, and no older snapshot leads to "
                + live.name() + ". Take a new snapshot, or add the earlier files with --archive");
        }
        return oldest;
    }

    /** Damaged or missing parts of the books are findings. */
    @Override
    public int failureCode(final Throwable failure) {
        return failure instanceof DamagedJournalException || failure instanceof AuditFailedException ? ExitCode.FAILED
            : ExitCode.NOT_CHECKED;
    }
}
