package io.suanpan.node.compose;

import io.suanpan.access.KeysNote;
import io.suanpan.engine.file.BackupFiles;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.state.Lineage;
import io.suanpan.history.HistoryBackup;
import io.suanpan.journal.FormatOneJournal;
import io.suanpan.journal.JournalBackup;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backup of a standalone node, which may run meanwhile: a data directory from which a node can start.
 *
 * <p>The order matters. The history must have every record that had left the memory at the snapshot, so it is copied
 * after the snapshot. The journal must have every command that the other two contain, so it is copied last.
 *
 * @param snapshotSequence last command in the snapshot; 0 = there is no snapshot
 * @param journal          commands in the journal
 * @param sharedFiles      files that are hard links to those of an earlier backup
 * @param lostRecords      number of the first records that the history has lost
 */
public record NodeBackup(long snapshotSequence, JournalBackup journal, int sharedFiles, long lostRecords) {
    private static final Logger LOG = LoggerFactory.getLogger(NodeBackup.class);
    private static final String PART = ".part-";
    /** Directory in a part. It appears after the part is locked. */
    private static final String UNFINISHED = "unfinished-backup";

    /** Newest backup of the same books in the directory of a new one; null = there is none. */
    public static Path newestBeside(final Path data, final Path to) throws IOException {
        final Lineage books = LineageNote.ofData(data);
        return beside(to).stream()
            .filter(other -> Files.isReadable(other.resolve(BackupFiles.LIST)) && RestoreMark.exists(other)
                && LineageNote.ofData(other).equals(books))
            .max(Comparator.comparingLong(other -> other.resolve(BackupFiles.LIST).toFile().lastModified())).orElse(null);
    }

    /**
     * Makes a backup. Its directory appears only when it is complete, checked and on disk.
     *
     * @param settings settings of the node
     * @param data     data directory of the node, which is only read
     * @param to       directory that does not exist yet
     * @param earlier  backup whose files the new one shares; null = none
     * @throws IOException if the backup cannot be made; damaged files cause the exceptions of their modules
     */
    @SuppressWarnings("try") // the lock is only held
    public static NodeBackup make(final NodeSettings settings, final Path data, final Path to, final Path earlier) throws IOException {
        FormatOneJournal.refuse(data);
        final Path parent = to.toAbsolutePath().getParent();
        DurableFiles.createDirectories(parent);
        deleteKilled(to);
        final Path part = Files.createTempDirectory(parent, to.getFileName() + PART);
        try (DirectoryLock lock = DirectoryLock.take(part)) {
            final Path copy = Files.move(Files.createTempDirectory(part, null), part.resolve(UNFINISHED)); // only its owner can read it
            final BackupFiles files = new BackupFiles(copy, earlier);
            final NodeBackup backup = copy(settings, data, copy, files);
            files.finish();
            DurableFiles.rename(copy, to);
            return backup;
        } finally {
            IoUtil.delete(part.toFile(), true);
        }
    }

    /** Deletes what killed backups have left. Its links would keep the files of deleted backups on the disk. */
    private static void deleteKilled(final Path to) throws IOException {
        for (final Path other : beside(to)) {
            try {
                if (other.getFileName().toString().contains(PART) && Files.isWritable(other.resolve(UNFINISHED))) {
                    DirectoryLock.requireFree(other);
                    FileTree.delete(other);
                }
            } catch (final DirectoryInUseException | NoSuchFileException | UncheckedIOException e) {
                // Another backup is writing it, or deleting it.
            }
        }
    }

    private static List<Path> beside(final Path to) throws IOException {
        try (Stream<Path> all = Files.list(to.toAbsolutePath().getParent())) {
            return all.toList();
        } catch (final NoSuchFileException | AccessDeniedException e) {
            return List.of();
        }
    }

    private static NodeBackup copy(final NodeSettings settings, final Path data, final Path to, final BackupFiles files)
        throws IOException {
        final long snapshot = copySnapshot(data, to, files);
        long lost = 0;
        if (settings.ledger(JournaledParameters.read(data)).remembersAll() || FileLookup.isDirectory(data.resolve("history"))) {
            lost = HistoryBackup.copy(data.resolve("history"), to.resolve("history"), files);
        }
        final JournalBackup journal = JournalBackup.copy(data, settings.journal().directory(to), files);
        if (journal.firstSequence() > snapshot + 1 || journal.lastSequence() < snapshot) {
            throw new IOException("the journal has sequence " + journal.firstSequence() + " to " + journal.lastSequence()
                + ", and does not continue the snapshot of sequence " + snapshot + ". Take a snapshot and try again");
        }
        LineageNote.writeAll(to, LineageNote.ofData(data));
        RestoreMark.put(to);
        copyKeys(data, to);
        return new NodeBackup(snapshot, journal, files.shared(), lost);
    }

    /** Copies the file of keys of a data directory and its note, if it has them. Without both, a node would let every client in. */
    public static void copyKeys(final Path data, final Path to) throws IOException {
        for (final String name : List.of("keys", KeysNote.NAME)) {
            if (FileLookup.exists(data.resolve(name))) {
                Files.copy(data.resolve(name), to.resolve(name));
            }
        }
    }

    private static long copySnapshot(final Path data, final Path to, final BackupFiles files) throws IOException {
        for (final CatalogEntry entry : new SnapshotCatalog(data).list()) {
            if (entry.fault() == null) {
                final SnapshotCatalog copies = new SnapshotCatalog(to);
                copies.prepare();
                if (files.add(entry.file(), copies.file(entry.sequence()))) {
                    try (SnapshotFile copy = SnapshotFile.open(copies.file(entry.sequence()))) {
                        copy.check();
                    }
                }
                return entry.sequence();
            }
            if (entry.fault().getCause() instanceof IOException failed && !(failed instanceof NoSuchFileException)
                && !(failed instanceof AccessDeniedException)) { // a backup's user may never have had that right
                throw new IOException("cannot read " + entry.file() + ": " + failed.getMessage()
                    + ". Try again, or move that file away to use an older snapshot or the journal", failed);
            }
            LOG.warn("The copy lacks {}, and has an older snapshot or only the journal: {}", entry.file(), entry.fault().getMessage());
        }
        return 0;
    }
}
