package io.suanpan.engine.file;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Permissions of new files and directories: only their owner can use them, whatever the umask allows. Any thread; waits for the disk.
 *
 * <p>An operator shares a directory by opening it to its group and closing it to others. Below it only the umask decides, because a new
 * file can have another group. The same holds below a closed directory of another user, who must be able to read what root writes there.
 * In a directory with the setgid bit, the group keeps its access.
 */
public final class OwnerOnly {
    private static final int SETGID = 1 << 10;
    private static final int GROUP_ENTERS = 1 << 3;
    private static final int OTHERS_ENTER = 1;
    /** Systems open it to a group without being asked. */
    private static final Path HOME = Path.of(System.getProperty("user.home"));

    private OwnerOnly() {}

    /** Creates a directory, as {@link Files#createDirectory} does. */
    public static Path createDirectory(final Path directory) throws IOException {
        return Files.createDirectory(directory, attributes(directory, "rwx"));
    }

    /** Creates a directory and its missing parents, as {@link Files#createDirectories} does. */
    public static Path createDirectories(final Path directory) throws IOException {
        return Files.createDirectories(directory, attributes(directory, "rwx"));
    }

    /** Creates an empty file unless it exists, and returns it. */
    public static Path createFile(final Path file) throws IOException {
        try {
            Files.newByteChannel(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), attributes(file, "rw-")).close();
            return file;
        } catch (final NoSuchFileException e) { // the messages of these two have only the path
            throw new NoSuchFileException(file.toString(), null, "its directory does not exist");
        } catch (final AccessDeniedException e) {
            throw new AccessDeniedException(file.toString(), null, "permission denied");
        }
    }

    /** Closes a directory that a library has just created, and the directories in it. */
    public static void close(final Path directory) throws IOException {
        final Set<PosixFilePermission> permissions = permissions(directory, "rwx");
        if (permissions != null) {
            try (Stream<Path> all = Files.list(Files.setPosixFilePermissions(directory, permissions))) {
                for (final Path each : all.filter(FileLookup::isDirectory).toList()) {
                    Files.setPosixFilePermissions(each, permissions);
                }
            }
        }
    }

    private static FileAttribute<?>[] attributes(final Path path, final String access) throws IOException {
        final Set<PosixFilePermission> permissions = permissions(path, access);
        return permissions == null ? new FileAttribute<?>[0] : new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(permissions)};
    }

    /** Null = only the umask decides. */
    private static Set<PosixFilePermission> permissions(final Path path, final String access) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent == null || !path.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return null;
        }
        while (!FileLookup.exists(parent)) {
            parent = parent.getParent();
        }
        if (isShared(parent.toRealPath())) {
            return null;
        }
        return PosixFilePermissions.fromString(access + ((mode(parent) & SETGID) == 0 ? "---" : access) + "---");
    }

    /** The nearest directory that others cannot enter decides. */
    private static boolean isShared(final Path directory) throws IOException {
        for (Path above = directory; above != null; above = above.getParent()) {
            final int mode = mode(above);
            if ((mode & OTHERS_ENTER) == 0) {
                return ((mode & GROUP_ENTERS) != 0 && !above.equals(HOME))
                    || !Files.getOwner(above).getName().equals(System.getProperty("user.name"));
            }
        }
        return false;
    }

    private static int mode(final Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:mode");
    }
}
