package io.suanpan.journal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.openhft.posix.PosixAPI;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
    private static final Logger LOG = LoggerFactory.getLogger(DiskBlocks.class);
    private static final int KEEP_SIZE = 1;
    private static final int PUNCH_HOLE = 2;
    private static final int READ_WRITE = 2;
    private static final int CREATE = 0x40;
    private static final int OWNER_WRITES = 0x1A4;
    private static final int NO_SPACE = 28;

    private static volatile boolean cannotReserve;

    private DiskBlocks() {}

    /**
     * Reserves blocks of a file, created if absent. Bytes already there stay as they are.
     *
     * @param file   file that needs the blocks
     * @param offset first byte
     * @param bytes  number of bytes
     * @throws IOException if there is no room; nothing is then promised
     */
    public static void reserve(final Path file, final long offset, final long bytes) throws IOException {
        final Path directory = file.toAbsolutePath().getParent();
        final long usable = Files.getFileStore(directory).getUsableSpace();
        if (usable < bytes) {
            // fallocate would first take all free space of the disk, and then fail.
            throw new IOException("no space left for " + file + ": it needs " + bytes + " bytes, " + usable + " are free");
        }
        if (!cannotReserve) {
            allocate(file, offset, bytes);
        }
    }

    /** Frees the blocks of a file from an offset on, where it has only zeros. Its size stays, because readers may have mapped it. */
    public static void release(final Path file, final long offset) throws IOException {
        final PosixAPI posix = PosixAPI.posix();
        final int descriptor = posix.open(file.toString(), READ_WRITE, 0);
        if (descriptor >= 0) { // retention may have deleted it
            try {
                final long size = Files.size(file);
                posix.ftruncate(descriptor, size); // frees the blocks beyond the size
                posix.fallocate(descriptor, KEEP_SIZE | PUNCH_HOLE, offset, Math.max(0, size - offset));
            } finally {
                posix.close(descriptor);
            }
        }
    }

    private static void allocate(final Path file, final long offset, final long bytes) throws IOException {
        final PosixAPI posix = PosixAPI.posix();
        final int descriptor = posix.open(file.toString(), CREATE | READ_WRITE, OWNER_WRITES);
        if (descriptor < 0) {
            throw new IOException("cannot open " + file + ": " + posix.lastErrorStr());
        }
        try {
            if (posix.fallocate(descriptor, KEEP_SIZE, offset, bytes) != 0) {
                final int error = posix.lastError();
                if (error == NO_SPACE) {
                    throw new IOException("no space left for " + file + ": it needs " + bytes + " bytes");
                }
                cannotReserve = true;
                LOG.warn("cannot reserve disk blocks for {} (error {}). The node checks the free space instead", file, error);
            }
        } finally {
            posix.close(descriptor);
        }
    }
}
