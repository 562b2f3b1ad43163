package io.suanpan.journal.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BufferUtil;

/** Writes to a file without the page cache. A synced write then needs a third less CPU time, and is done sooner. */
public final class DirectFile {
    /** Every write must start at a multiple of this, in memory and in the file, and have such a length. */
    public static final int BLOCK_BYTES = 4096;

    private DirectFile() {}

    /**
     * Opens an existing file for writing. If its file system has no direct writes of such blocks, they use the page cache.
     * In both cases the caller must fsync them.
     *
     * @throws IOException if the file cannot be opened
     */
    public static FileChannel open(final Path file) throws IOException {
        final FileChannel direct = tryToOpen(file, StandardOpenOption.WRITE);
        return direct != null ? direct : FileChannel.open(file, StandardOpenOption.WRITE);
    }

    /** Opens a file for reads beside the page cache; null = its file system has none. */
    static FileChannel openToRead(final Path file) {
        return tryToOpen(file, StandardOpenOption.READ);
    }

    private static FileChannel tryToOpen(final Path file, final StandardOpenOption use) {
        try {
            return BLOCK_BYTES % Files.getFileStore(file).getBlockSize() == 0 ? OperatingSystem.current().openDirect(file, use)
                : null;
        } catch (final IOException | UnsupportedOperationException e) {
            return null; // if the file itself is the reason, an ordinary opening reports it
        }
    }

    /** Allocates memory from which such a file can be written. */
    public static ByteBuffer memory(final int bytes) {
        return BufferUtil.allocateDirectAligned(bytes, BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    }
}
