package io.suanpan.node.cli.journal;

import io.suanpan.backoffice.audit.JournalCheck;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.StructureVerifier;
import io.suanpan.journal.VerifyReport;
import io.suanpan.journal.archive.ManifestKeys;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.JournalChoice;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.replication.member.SnapshotRange;
import java.nio.file.Path;
import java.security.PublicKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan journal verify}: checks a journal. */
@Command(name = "verify",
    description = "Verifies a journal's checksums, chain, sequences and archives, and replays it to verify the state digests.",
    footer = {"", "If anything is damaged, it prints the location of the first damage and exits with code 1."})
final class VerifyVerb extends Verb {
    @Mixin
    private JournalChoice journal;

    @Option(names = "--public-key", paramLabel = "FILE",
        description = "Ed25519 public key (PEM) that must have signed every archive. Without this option signatures are not checked.")
    private Path publicKey;

    @Option(names = "--fast", description = "Check everything except the digests. This skips the replay, and checks all files in parallel.")
    private boolean fast;

    @Mixin
    private OutputFormat.Choice choice;

    @Override
    public Integer call() {
        final JournalFiles files = journal.files().coveredTo(SnapshotRange.newest(journal.data()));
        final PublicKey key = KeyFiles.read("--public-key", publicKey, ManifestKeys::publicKey);
        try {
            DirectoryLock.requireFree(files.directory());
        } catch (final DirectoryInUseException e) {
            throw VerbException.failed(e.getMessage() + ": stop it first", e);
        }
        final long startNs = System.nanoTime();
        final VerifyReport report = verify(files, key);
        final long elapsedNs = System.nanoTime() - startNs;
        out().println(choice.isJson() ? VerifyOutput.json(report, elapsedNs) : VerifyOutput.text(report, elapsedNs));
        return report.valid() ? ExitCode.OK : ExitCode.FAILED;
    }

    private VerifyReport verify(final JournalFiles files, final PublicKey key) {
        try (ProgressReport progress = fast ? ProgressReport.ofBytes("verifying", isInteractive()) : progress("verifying")) {
            return fast ? new StructureVerifier(files, key, progress).verify() : JournalCheck.run(files, key, progress);
        }
    }

    @Override
    public int failureCode(final Throwable failure) {
        return failure instanceof DamagedJournalException ? ExitCode.FAILED : ExitCode.NOT_CHECKED;
    }
}
