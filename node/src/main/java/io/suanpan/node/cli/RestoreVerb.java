package io.suanpan.node.cli;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.node.backup.FetchDirectory;
import io.suanpan.node.cluster.NodeClient;
import io.suanpan.node.compose.ArchiveReplay;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.restore.BooksResource;
import io.suanpan.node.restore.JournaledKeys;
import io.suanpan.replication.member.ClusterFiles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan restore}: restores a backup. Its subcommands are the steps between the start and the first new payment. */
@Command(name = "restore", description = "Restores a backup, and recovers later commands from an archive, saved events or saved requests.",
    footer = {"", "The restore stops if a result would differ from the original result. You can kill the command and run it again, until "
        + "the node starts.",
        "The ledger is read-only after recovery: it refuses payments until you run suanpan restore open. See docs/operate/restore.md."},
    subcommands = {RestoreVerb.Status.class, RestoreVerb.Replay.class, RestoreVerb.Open.class, RestoreVerb.Close.class})
public final class RestoreVerb extends RestoringVerb {
    @Option(names = "--from", paramLabel = "DIR", description = "Backup of a standalone node or of a cluster.")
    private Path backup;

    @Override
    public Integer call() throws IOException {
        if (backup == null) {
            throw usage("name a backup with --from, or one of: " + String.join(", ", spec.subcommands().keySet()));
        }
        new FetchDirectory(backup).install();
        return report(prepare().from(backup));
    }

    /** Verb that asks a running node, and prints its answer. */
    abstract static class OfNode extends Verb {
        private static final int OK = 200;

        @Option(names = "--node", paramLabel = "URL", defaultValue = "http://127.0.0.1:8711",
            description = "The running node, or any member of the cluster (default: ${DEFAULT-VALUE}).")
        private URI node;

        @Mixin
        private final WaitOption wait = new WaitOption(60);

        /** Asks for an action; null = for none. */
        final int ask(final BooksResource.Action action) throws InterruptedException {
            final HttpResponse<String> response = action == null
                ? new NodeClient().get(node, BooksResource.PATH, wait.start(spec), node::toString)
                : new NodeClient().post(node, action.path(), wait.start(spec), node::toString);
            out().print(response.body());
            return response.statusCode() == OK ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    @Command(name = "status",
        description = "Prints the ledger's identity, its last restore, and what is known to be missing, as one JSON line.")
    static final class Status extends OfNode {
        @Override
        public Integer call() throws InterruptedException {
            return ask(null);
        }
    }

    @Command(name = "open", description = "Lets a ledger that is read-only after recovery accept payments again. Prints one JSON line.",
        footer = {"", "Exit code 1 if the ledger stays read-only, because the archive in journal.archive-to has commands that the "
            + "ledger lacks."})
    static final class Open extends OfNode {
        @Option(names = "--without-archive",
            description = "Accept payments even if the archive has commands that the ledger lacks. Those commands stay lost.")
        private boolean withoutArchive;

        @Override
        public Integer call() throws InterruptedException {
            return ask(withoutArchive ? BooksResource.Action.OPEN_WITHOUT_ARCHIVE : BooksResource.Action.OPEN);
        }
    }

    @Command(name = "close",
        description = "Makes a ledger read-only after it was rolled back without a backup, for example to a snapshot of its machine. "
            + "Prints one JSON line.")
    static final class Close extends OfNode {
        @Override
        public Integer call() throws InterruptedException {
            return ask(BooksResource.Action.CLOSE);
        }
    }

    @Command(name = "replay", description = "Recovers the commands after a backup by replaying the journal archive.",
        footer = {"", "A standalone node must be stopped. In a cluster, run it with the same archive on each member, after suanpan cluster "
            + "seed and before the first start."})
    static final class Replay extends Verb {
        @Option(names = "--data", paramLabel = "DIR", description = "Restored data directory (default: ./data).")
        private Path data;

        @Option(names = "--archive", paramLabel = "DIR", description = "Archive from before the restore (default: journal.archive-to).")
        private Path archive;

        @Option(names = "--config", paramLabel = "FILE", description = "Settings file of the node (HOCON), if it has one.")
        private Path config;

        @Override
        public Integer call() throws IOException {
            final NodeSettings settings = NodeSettings.of(config);
            final Path directory = data == null ? settings.data() : data;
            final Path from = archive == null ? settings.archiveTo() : archive;
            if (from == null || !FileLookup.isDirectory(from)) {
                throw usage("--archive: " + (from == null ? "is missing" : from + " is no directory"));
            }
            if (!new ClusterFiles(directory).exist()) {
                requireJournal(directory);
            }
            final ArchiveReplay.Result result;
            try (ProgressReport progress = progress("replaying")) {
                result = new ArchiveReplay(settings, directory, from, progress).run();
            }
            JournaledKeys.applyTo(directory);
            out().println(result.after() == result.before() ? "the archive has nothing that these books lack"
                : "replayed sequence " + (result.before() + 1) + " to " + result.after());
            return ExitCode.OK;
        }
    }
}
