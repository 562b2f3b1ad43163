package io.suanpan.engine.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Directory with everything in it. */
public final class FileTree {
    private FileTree() {}

    /** Deletes a file, or a directory with everything in it. Follows no links. */
    public static void delete(final Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            for (final Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(each);
            }
        }
    }

    /** As {@link #delete}, for a path that may be missing. */
    public static void deleteIfExists(final Path root) throws IOException {
        if (FileLookup.exists(root)) {
            delete(root);
        }
    }

    /** Absolute path without links, of a file that need not exist yet. */
    public static Path realPath(final Path file) throws IOException {
        final Path path = file.toAbsolutePath().normalize();
        return FileLookup.exists(path) ? path.toRealPath() : realPath(path.getParent()).resolve(path.getFileName());
    }
}
