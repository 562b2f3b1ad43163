package io.suanpan.journal.queue;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.journal.file.Disk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.CloseHelper;

/**
 * Files of an appender that can have bytes which the disk lacks. Any thread.
 *
 * <p>Linux reports a failed write once to each handle that was open then. A later handle learns nothing if anybody else has been told.
 * So each file stays open from before its first write until its last fsync. The first failure is final, because a second fsync would
 * succeed without the failed pages.
 */
public final class UnsyncedFiles implements AutoCloseable {
    /** A journal that nobody fsyncs keeps no more files open. */
    private static final int MOST_OPEN = 64;

    private final Path directory;
    private final Queue<OpenFile> files = new ConcurrentLinkedQueue<>();
    private volatile boolean hasNewName;
    private volatile UncheckedIOException failure;

    private static final class OpenFile {
        private final Path path;
        private final RandomAccessFile handle;
        private volatile boolean isComplete;

        OpenFile(final Path path) throws IOException {
            this.path = path;
            handle = new RandomAccessFile(path.toFile(), "rw");
        }
    }

    UnsyncedFiles(final Path directory) {
        this.directory = directory;
    }

    /** Appender's thread: opens a file that is about to be written. */
    void add(final Path file) throws IOException {
        if (files.size() >= MOST_OPEN) {
            fsync();
        }
        files.add(new OpenFile(file));
        hasNewName = true;
    }

    /** Appender's thread: notes that all other files have their end marks. */
    void completeBefore(final Path file) {
        files.forEach(each -> each.isComplete = !each.path.equals(file));
    }

    /** Returns when the disk has all that was written before the call. An interrupt of the caller does not harm the journal. */
    public void fsync() {
        fsync(null);
    }

    /** Fsyncs through a disk's channels, which an interrupt would close; null = without channels. */

    synchronized void fsync(final Disk disk) {
        requireHealthy();
        Path synced = directory;
        try {
            for (final OpenFile file : List.copyOf(files)) {
                final boolean isLastTime = file.isComplete;
                synced = file.path;
                if (disk == null) {
                    file.handle.getFD().sync();
                } else {
                    disk.fsync(file.path, file.handle.getChannel());
                }
                if (isLastTime) {
                    files.remove(file);
                    file.handle.close();
                }
            }
            if (hasNewName) {
                hasNewName = false;
                synced = directory;
                DurableFiles.fsync(directory);
            }
        } catch (final ClosedByInterruptException e) {
            hasNewName = true;
            throw new UncheckedIOException("the fsync of " + synced + " was interrupted", e);
        } catch (final IOException e) {
            fail(synced, e);
            requireHealthy();
        }
    }

    /** Notes that the disk has refused a write. */
    void fail(final Path file, final IOException cause) {
        if (failure == null) {
            failure = new UncheckedIOException("cannot sync " + file + ": " + cause.getMessage(), cause);
        }
    }

    /** Throws the first failure, if there was one. */
    public void requireHealthy() {
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public synchronized void close() {
        files.forEach(file -> CloseHelper.quietClose(file.handle));
    }
}
