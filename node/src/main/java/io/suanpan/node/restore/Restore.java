package io.suanpan.node.restore;

import io.suanpan.backoffice.restore.LostPart;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.file.BackupFiles;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.host.BooksMark;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.history.HistoryException;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.ParametersMismatchException;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.JournalPieces;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.journal.queue.JournalFullException;
import io.suanpan.node.cluster.SiteCalls;
import io.suanpan.node.compose.ArchiveReplay;
import io.suanpan.node.compose.NodeBackup;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.seed.MemberSeed;
import io.suanpan.snapshot.format.SnapshotException;
import io.suanpan.standalone.compose.OpeningException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Makes the data directory of a node from a backup or standby, an archive, and the {@link LostPart}. It works on a copy beside that
 * directory, and one rename publishes the result. So a failure, a difference or a kill leaves nothing that a node could start from.
 */
public final class Restore {
    private static final String WORK = ".restoring";
    private static final String STANDBY = ".standby";

    private final NodeSettings settings;
    private final Path data;
    private final Path archive;
    private final LostPart lost;
    private final List<URI> lostNodes;
    private final Function<String, ProgressReport> progress;

    /**
     * End of the restored books.
     *
     * @param archived    number of sequences that came from the archive
     * @param bookDate    epoch day; 0 = before the first day-cut
     * @param lostRecords number of the first records that the history has lost
     * @param first       first sequence in the journal
     */
    public record Result(Path source, boolean isMember, long archived, LostPart.Replayed replayed, BooksMark end, long digest, int bookDate,
        RulesVersion rules, long lostRecords, long first) {}

    /**
     * Prepares the restore of a directory.
     *
     * @param archive   null = none
     * @param lostNodes HTTP addresses of the nodes that the restored ones replace
     * @param progress  starts the report of a task with a name
     */
    public Restore(final NodeSettings settings, final Path data, final Path archive, final LostPart lost, final List<URI> lostNodes,
        final Function<String, ProgressReport> progress) throws IOException {
        this.settings = settings;
        this.data = FileTree.realPath(data);
        this.archive = archive;
        this.lost = lost;
        this.lostNodes = lostNodes;
        this.progress = progress;
    }

    /** Restores a backup, whose books stay as they are. */
    public Result from(final Path backup) throws IOException {
        final Path source = FileTree.realPath(backup);
        require(!source.startsWith(data) && !data.startsWith(source) && !source.startsWith(beside(WORK)),
            backup + ": must be apart from the data directory " + data);
        require(new ClusterFiles(source).exist() || JournaledParameters.hasJournal(source),
            backup + ": is no backup. Name a directory that suanpan backup, cluster backup or standby has written");
        requireReplaceable();
        return run(source);
    }

    /** Makes the directory of a stopped standby that of a member. The standby's files are kept beside it. */
    public Result promote() throws IOException {
        if (FileLookup.exists(beside(STANDBY))) {
            require(!new ClusterFiles(data).isCopy() || isUnusedResult(),
                beside(STANDBY) + ": is left from an earlier promotion. Move it away");
            return from(beside(STANDBY));
        }
        require(new ClusterFiles(data).isCopy(), data + ": is not the directory of a standby. Name that with --data");
        return run(data);
    }

    @SuppressWarnings("try") // the lock is only held
    private Result run(final Path source) throws IOException {
        requireStopped(source);
        final Path work = DurableFiles.createDirectories(beside(WORK));
        final Path scratch = work.resolve("run");
        try (DirectoryLock lock = DirectoryLock.take(work)) {
            try {
                if (FileLookup.exists(scratch)) {
                    FileTree.delete(scratch);
                }
                final Path copy = Files.createDirectory(scratch).resolve("books");
                final Result result = complete(source, copy, scratch);
                DurableFiles.fsyncTree(copy);
                clear(source, scratch);
                DurableFiles.rename(copy, data);
                return result;
            } catch (final ReplayException | HistoryException | SnapshotException | ParametersMismatchException | JournalFullException e) {
                throw new OpeningException(source + " cannot be restored: " + e.getMessage(), e);
            } finally {
                FileTree.delete(work);
            }
        }
    }

    private Result complete(final Path source, final Path copy, final Path scratch) throws IOException {
        final boolean isMember = new ClusterFiles(source).exist();
        if (isMember) {
            MemberSeed.seed(source, copy, settings.journal());
            NodeBackup.copyKeys(source, copy);
            if (!lostNodes.isEmpty()) {
                SiteCalls.noteLost(copy, lostNodes);
            }
        } else {
            NodeBackup.make(settings, source, copy, null);
            Files.delete(copy.resolve(BackupFiles.LIST));
        }
        final long archived = archive == null ? 0 : replayArchive(copy);
        try (CopiedBooks books = CopiedBooks.in(settings, copy, archive, archived > 0 || !lost.isEmpty())) {
            try (ProgressReport report = progress.apply("checking the books")) {
                books.open(report);
            }
            final Ledger ledger = books.ledger();
            require(ledger.timestamp() < lost.beforeNs(), "--before: backup and archive already reach "
                + Instant.EPOCH.plusNanos(ledger.timestamp()) + ". Name a later time, or an older backup and --without-archive");
            LostPart.Replayed replayed = new LostPart.Replayed(0, List.of());
            if (!lost.isEmpty()) {
                try (ProgressReport report = progress.apply("applying the lost commands")) {
                    replayed = lost.replay(books, scratch, report);
                }
            }
            books.finish(scratch.resolve("log"));
            JournaledKeys.applyTo(copy, ledger);
            LineageNote.writeAll(copy, ledger.lineage());
            RestoreMark.putResult(copy, ledger.sequence());
            return new Result(source.equals(data) ? beside(STANDBY) : source, isMember, archived, replayed,
                new BooksMark(ledger.lineage().identity(), ledger.sequence(), ledger.timestamp()), ledger.digest(), ledger.bookDate(),
                ledger.rules(), books.lostRecords(), new JournalPieces(copy.resolve(JournalContext.QUEUE_DIRECTORY)).firstSequence());
        }
    }

    private long replayArchive(final Path copy) throws IOException {
        try (ProgressReport report = progress.apply("replaying the archive")) {
            final ArchiveReplay.Result result = new ArchiveReplay(settings, copy, archive, report).runOnNewCopy();
            return result.after() - result.before();
        }
    }

    /** Frees the name of the data directory. A supervisor can have started a node there meanwhile. */
    private void clear(final Path source, final Path scratch) throws IOException {
        if (source.equals(data)) {
            requireStopped(data);
            DurableFiles.rename(data, beside(STANDBY));
        } else if (FileLookup.exists(data)) {
            requireReplaceable();
            DurableFiles.rename(data, scratch.resolve("replaced"));
        }
    }

    private void requireReplaceable() throws IOException {
        if (FileLookup.exists(data)) {
            requireStopped(data);
            require(FileLookup.isDirectory(data) && Files.getFileStore(data).equals(Files.getFileStore(data.getParent())),
                data + ": is a file or a mount point. Name a directory that can be renamed");
            try (Stream<Path> files = Files.list(data)) {
                require(files.findAny().isEmpty() || isUnusedResult(), data + ": is not empty, and is never overwritten. If a node has run "
                    + "there since its restore, see suanpan restore status. To restore again, move the directory away");
            }
        }
    }

    /** Whether the data directory has only what an earlier run has put there. */
    private boolean isUnusedResult() throws IOException {
        final long sequence = RestoreMark.resultSequence(data);
        if (sequence < 0) {
            return false;
        }
        final ClusterFiles cluster = new ClusterFiles(data);
        try (JournalReader later = JournalReader.open(data, sequence + 1, Long.MAX_VALUE)) {
            return !later.next() && later.fault() == null && later.ringSequence() <= sequence && cluster.exist() == cluster.isCopy();
        }
    }

    private static void requireStopped(final Path directory) {
        DirectoryLock.requireFree(directory);
        DirectoryLock.requireFree(directory.resolve(MemberParts.CLUSTER));
    }

    private Path beside(final String suffix) {
        return data.resolveSibling(data.getFileName() + suffix);
    }

    private static void require(final boolean condition, final String fault) {
        if (!condition) {
            throw new OpeningException(fault, null);
        }
    }
}
