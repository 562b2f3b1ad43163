package io.suanpan.journal.file;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Journal files in a directory, oldest first. Their names sort in the order in which they were written. */
public final class CycleFiles {
    /** Ends the name of every file of documents. */
    public static final String SUFFIX = ".cq4";

    private CycleFiles() {}

    /**
     * Lists the files of documents.
     *
     * @param directory directory of the queue, which may be missing
     * @return oldest first
     */
    public static List<Path> list(final Path directory) {
        if (!FileLookup.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().endsWith(SUFFIX)).sorted().toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Fsyncs a file of the journal, or the names in its directory. A file that retention has deleted meanwhile needs nothing. */
    public static void fsync(final Path path) {
        try {
            DurableFiles.fsync(path);
        } catch (final IOException e) {
            if (!(e instanceof NoSuchFileException && path.toString().endsWith(SUFFIX))) {
                throw new UncheckedIOException("cannot sync " + path, e);
            }
        }
    }
}
