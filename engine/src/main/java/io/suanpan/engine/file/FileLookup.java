package io.suanpan.engine.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Questions about a file that answer "no" only if the system says so. {@link Files#exists} and its relatives also answer "no" when the
 * disk fails, and their caller then goes on without a journal, a history or a note. These throw an {@link UncheckedIOException} instead.
 * They follow links. Any thread; waits for the disk.
 */
public final class FileLookup {
    private FileLookup() {}

    public static boolean exists(final Path path) {
        return attributes(path) != null;
    }

    public static boolean isDirectory(final Path path) {
        final BasicFileAttributes found = attributes(path);
        return found != null && found.isDirectory();
    }

    public static boolean isRegularFile(final Path path) {
        final BasicFileAttributes found = attributes(path);
        return found != null && found.isRegularFile();
    }

    /** Size of a file; 0 = it does not exist. */
    public static long size(final Path path) {
        final BasicFileAttributes found = attributes(path);
        return found == null ? 0 : found.size();
    }

    /** Null = there is no such file. */
    private static BasicFileAttributes attributes(final Path path) {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class);
        } catch (final NoSuchFileException e) {
            return null;
        } catch (final IOException e) {
            final Path parent = path.toAbsolutePath().getParent();
            if (parent != null && !isDirectory(parent)) { // Java has no exception of its own for a path that leads through a file
                return null;
            }
            throw new UncheckedIOException(
                "cannot look up " + (e instanceof AccessDeniedException ? path + ": access is denied" : e.getMessage()), e);
        }
    }
}
