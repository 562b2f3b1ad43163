package io.suanpan.engine.file;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Permissions of new files and directories: only their owner can use them, whatever the umask allows. Any thread; waits for the disk.
 *
 * <p>The one exception is a shared directory, which has the setgid bit and is open only to its group. In it, the group gets what the
 * umask allows. What root creates belongs to the owner of its directory, so that a service can use it.
 */
public final class OwnerOnly {
    private static final String MODE = "unix:mode";
    private static final String UID = "unix:uid";
    private static final int OTHERS = 0b000_111;
    private static final int GROUP = 0b111_000;
    private static final int GROUP_ENTERS = 0b001_000;
    private static final int STICKY = 1 << 9;
    private static final int SETGID = 1 << 10;
    private static final int ALL_BITS = (1 << 12) - 1;

    private OwnerOnly() {}

    /** Creates a directory, as {@link Files#createDirectory} does. */
    public static Path createDirectory(final Path directory) throws IOException {
        return handOver(Files.createDirectory(directory, attributes(directory, "rwx")));
    }

    /** Creates a directory and its missing parents, as {@link Files#createDirectories} does. */
    public static Path createDirectories(final Path directory) throws IOException {
        if (!FileLookup.isDirectory(directory)) {
            if (!FileLookup.exists(parent(directory))) {
                createDirectories(parent(directory));
            }
            handOver(Files.createDirectories(directory, attributes(directory, "rwx")));
        }
        return directory;
    }

    /** Creates an empty file, and returns it. It replaces a leftover, whose mode would stay. */
    public static Path createFile(final Path file) throws IOException {
        try {
            if (FileLookup.isRegularFile(file)) {
                Files.deleteIfExists(file);
            }
            Files.newByteChannel(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), attributes(file, "rw-")).close();
            return handOver(file);
        } catch (final NoSuchFileException e) { // the messages of these two have only the path
            throw new NoSuchFileException(file.toString(), null, "its directory does not exist");
        } catch (final AccessDeniedException e) {
            throw new AccessDeniedException(file.toString(), null, "permission denied");
        }
    }

    /** Closes a directory that a library has just created, and the directories in it. */
    public static void close(final Path directory) throws IOException {
        if (isUnix(directory)) {
            final int bits = isShared(parent(directory)) ? OTHERS : GROUP | OTHERS;
            try (Stream<Path> all = Files.list(remove(directory, bits))) {
                for (final Path each : all.filter(FileLookup::isDirectory).toList()) {
                    remove(each, bits);
                }
            }
        }
    }

    /**
     * Closes a node's data directory to others, and so also the files that libraries create in it. Its group keeps its access. It leaves
     * a directory of all users, such as {@code /tmp}, and one whose mode this user may not change, such as the root of a pod's volume.
     */
    public static void closeToOthers(final Path directory) {
        try {
            if (isUnix(directory) && (mode(directory) & STICKY) == 0) {
                remove(directory, OTHERS);
            }
        } catch (final IOException e) {
            // Its owner decides. The directories that the node creates in it are closed.
        }
    }

    private static Path remove(final Path path, final int bits) throws IOException {
        final int mode = mode(path);
        return (mode & bits) == 0 ? path : Files.setAttribute(path, MODE, mode & ALL_BITS & ~bits);
    }

    private static Path handOver(final Path created) throws IOException {
        if (isUnix(created) && Files.getAttribute(created, UID, LinkOption.NOFOLLOW_LINKS).equals(0)) {
            final Object owner = Files.getAttribute(parent(created), UID);
            try {
                if (!owner.equals(0)) {
                    Files.setAttribute(created, UID, owner, LinkOption.NOFOLLOW_LINKS);
                }
            } catch (final FileSystemException e) {
                // The root of a container may lack that right. It stays root's alone.
            }
        }
        return created;
    }

    private static FileAttribute<?>[] attributes(final Path path, final String access) throws IOException {
        if (!isUnix(path)) {
            return new FileAttribute<?>[0];
        }
        final String group = isShared(parent(path)) ? access : "---";
        return new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(access + group + "---"))};
    }

    private static boolean isShared(final Path directory) throws IOException {
        return (mode(directory) & (SETGID | GROUP_ENTERS | OTHERS)) == (SETGID | GROUP_ENTERS);
    }

    private static boolean isUnix(final Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    private static Path parent(final Path path) {
        return path.toAbsolutePath().getParent();
    }

    private static int mode(final Path path) throws IOException {
        return (Integer) Files.getAttribute(path, MODE);
    }
}
