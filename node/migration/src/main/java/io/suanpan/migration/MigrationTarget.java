package io.suanpan.migration;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.journal.FormatOneJournal;
import io.suanpan.standalone.compose.OpeningException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Directory into which a migration writes. A file marks it as unfinished, from before the first other file until all are on disk.
 * Nodes refuse such a directory. The next migration empties it, and no other.
 */
final class MigrationTarget implements AutoCloseable {
    /** Directory in the root of a file system. */
    private static final String LOST_AND_FOUND = "lost+found";

    private final Path directory;
    private final Path mark;
    private final FileChannel lock;
    private final boolean isNew;

    private MigrationTarget(final Path directory, final Path mark, final FileChannel lock, final boolean isNew) {
        this.directory = directory;
        this.mark = mark;
        this.lock = lock;
        this.isNew = isNew;
    }

    /** Marks, locks and empties a directory. */
    static MigrationTarget take(final Path to) throws IOException {
        final boolean isNew = !FileLookup.exists(to);
        final Path directory = DurableFiles.createDirectories(to).toRealPath();
        final Path mark = directory.resolve(FormatOneJournal.UNFINISHED);
        final boolean isUnfinished = FileLookup.exists(mark);
        if (!isUnfinished && !contents(directory, mark).isEmpty()) {
            throw new OpeningException(to + ": is not empty; name a new directory", null);
        }
        final FileChannel lock = FileChannel.open(mark, StandardOpenOption.WRITE,
            isUnfinished ? StandardOpenOption.WRITE : StandardOpenOption.CREATE_NEW);
        try {
            if (lock.tryLock() == null || !FileLookup.exists(mark)) {
                throw new OpeningException("another migration writes to " + to, null);
            }
            DurableFiles.fsync(directory);
            DurableFiles.fsync(directory.getParent());
            for (final Path file : contents(directory, mark)) {
                FileTree.delete(file);
            }
            return new MigrationTarget(directory, mark, lock, isNew);
        } catch (final IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static List<Path> contents(final Path directory, final Path mark) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(each -> !each.equals(mark) && !each.endsWith(LOST_AND_FOUND)).toList();
        }
    }

    /** Leaves the directory as it was: empty or missing. */
    void abandon() throws IOException {
        for (final Path file : contents(directory, mark)) {
            FileTree.delete(file);
        }
        Files.delete(mark);
        if (isNew) {
            Files.delete(directory);
        }
    }

    /** Fsyncs all files, and then lets nodes open the directory. */
    void finish() throws IOException {
        for (final Path file : contents(directory, mark)) {
            DurableFiles.fsyncTree(file);
        }
        DurableFiles.fsync(directory);
        Files.delete(mark);
        DurableFiles.fsync(directory);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
