package io.suanpan.journal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reserves disk blocks before they are written through a mapping.
 *
 * <p>On a full disk, a write to a mapped page without a disk block causes a SIGBUS: it kills the process instead of
 * throwing an exception. So blocks are reserved first, with {@code fallocate}, and a full disk causes an
 * {@link IOException} here. The size of the file stays the same, because it belongs to Chronicle. If the file system
 * cannot reserve blocks, free space is checked instead. This is weaker, because another program may use the space
 * first.
 */
public final class DiskBlocks {

    private DiskBlocks() {}

    /**
     * Reserves blocks of a file, created if absent. Bytes already there stay as they are.
     *
     * @param file   file that needs the blocks
     * @param offset first byte
     * @param bytes  number of bytes
     * @param unwritten bytes that were reserved before, and are not written yet
     * @throws IOException if there is no room; nothing is then promised
     */
    public static void reserve(final Path file, final long offset, final long bytes, final long unwritten) throws IOException {
        final Path directory = file.toAbsolutePath().getParent();
        final long usable = Files.getFileStore(directory).getUsableSpace();
        // With too little room, fallocate would first take all free space of the disk, and then fail.
        if (usable < bytes || (!OperatingSystem.current().allocate(file, offset, bytes) && usable < bytes + unwritten)) {
            throw new IOException("no space left for " + file + ": it needs " + bytes + " bytes, " + (usable < bytes ? usable
                : Math.max(0, usable - unwritten)) + " are free");
        }
    }

}
