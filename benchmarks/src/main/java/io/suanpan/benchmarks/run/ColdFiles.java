package io.suanpan.benchmarks.run;

import io.suanpan.journal.file.PageCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Files that are not in the page cache of the operating system, so that a measurement reads them from the disk. */
final class ColdFiles {
    private ColdFiles() {}

    /** Removes all files of a directory from the page cache, if they are on disk. Linux only. */
    static void make(final Path directory) {
        if (!PageCache.isControllable()) {
            throw new IllegalStateException("this system cannot remove files from its page cache");
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                drop(file);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void drop(final Path file) throws IOException {
        try {
            PageCache.drop(file);
        } catch (final IOException e) {
            if (Files.exists(file)) { // a merge can delete it meanwhile
                throw e;
            }
        }
    }
}
