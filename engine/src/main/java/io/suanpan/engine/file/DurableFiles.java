package io.suanpan.engine.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/**
 * Changes of files that survive a power failure once the method has returned. A disk keeps unsynced pages and names in any order. So
 * a file is synced before it gets its name, and its directory afterwards. Any thread; waits for the disk.
 *
 * <p>Never fsync a file that this process has locked: closing any handle of it releases the lock.
 */
public final class DurableFiles {
    private DurableFiles() {}

    /** Creates or replaces a small file, by way of {@code FILE.part}. A crash leaves the old content or the new one. One writer. */
    public static void write(final Path file, final byte[] content) throws IOException {
        final Path part = file.resolveSibling(file.getFileName() + ".part");
        try {
            publish(Files.write(OwnerOnly.createFile(part), content), file);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** As {@link #write(Path, byte[])}, in UTF-8. */
    public static void write(final Path file, final String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Fsyncs a finished file, or a directory with everything in it, and then {@linkplain #rename renames} it. */
    public static void publish(final Path part, final Path target) throws IOException {
        fsyncTree(part);
        rename(part, target);
    }

    /** Renames in one step, and replaces a file with that name. It does not fsync the content. */
    public static void rename(final Path from, final Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        fsync(parent(to));
        if (!parent(from).equals(parent(to))) {
            fsync(parent(from));
        }
    }

    /** Creates a directory and its missing parents {@linkplain OwnerOnly for their owner}, and returns it. */
    public static Path createDirectories(final Path directory) throws IOException {
        if (!FileLookup.isDirectory(directory)) {
            Path existing = parent(directory);
            while (!FileLookup.exists(existing)) {
                existing = existing.getParent();
            }
            OwnerOnly.createDirectories(directory);
            for (Path created = directory.toAbsolutePath(); !created.equals(existing); created = created.getParent()) {
                fsync(created.getParent());
            }
        }
        return directory;
    }

    /** Deletes a file, if it exists. */
    public static void delete(final Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            fsync(parent(file));
        }
    }

    /** Fsyncs a file, or a directory with everything in it. Follows no links. */
    public static void fsyncTree(final Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            for (final Path each : all.filter(path -> !Files.isSymbolicLink(path)).toList()) {
                fsync(each);
            }
        }
    }

    /** Fsyncs the bytes of a file, also those written through a mapping, or the names in a directory. */
    public static void fsync(final Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        } catch (final AccessDeniedException e) {
            if (!FileLookup.isDirectory(path)) { // a user may deliver to a directory without the right to open it
                throw e;
            }
        }
    }

    private static Path parent(final Path path) {
        return path.toAbsolutePath().getParent();
    }
}
