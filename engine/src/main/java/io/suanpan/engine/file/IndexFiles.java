package io.suanpan.engine.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Files of the index of ids, as copies of a history see them. They never change, and a merge can delete one at any time. Any subset is
 * valid, if it was taken before the rest of the history.
 */
public final class IndexFiles {
    /** Name of their directory in that of the history. */
    public static final String DIRECTORY = "ids";

    private IndexFiles() {}

    /** Copies or links one file. */
    @FunctionalInterface
    public interface Copier {
        void copy(Path source, Path target) throws IOException;
    }

    /** Finished files of a history. */
    public static List<Path> list(final Path history) throws IOException {
        try (Stream<Path> all = Files.list(history.resolve(DIRECTORY))) {
            return all.filter(file -> !file.toString().endsWith(".tmp") && FileLookup.isRegularFile(file)).toList();
        } catch (final NoSuchFileException e) {
            return List.of();
        }
    }

    /** Copies them from the directory of a history to that of its copy. */
    public static void copy(final Path from, final Path to, final Copier copier) throws IOException {
        for (final Path file : list(from)) {
            try {
                copier.copy(file, Files.createDirectories(to.resolve(DIRECTORY)).resolve(file.getFileName()));
            } catch (final NoSuchFileException e) {
                // The node that opens the copy makes it again.
            }
        }
    }
}
