package io.suanpan.benchmarks.run;

import io.suanpan.journal.file.PageCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Files of a run's history. A merge can delete each of them at any time. */
final class HistoryFiles {
    private HistoryFiles() {}

    static long bytes(final Path directory) throws IOException {
        return list(directory).stream().mapToLong(file -> file.toFile().length()).sum();
    }

    /** Removes the files from the page cache, so that a measurement reads them from the disk. Linux only. */
    static void makeCold(final Path directory) throws IOException {
        if (!PageCache.isControllable()) {
            throw new IOException("this system cannot remove files from its page cache");
        }
        for (final Path file : list(directory)) {
            try {
                PageCache.drop(file);
            } catch (final IOException e) {
                if (Files.exists(file)) {
                    throw e;
                }
            }
        }
    }

    private static List<Path> list(final Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
