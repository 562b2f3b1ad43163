package io.suanpan.journal.ring;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.OwnerOnly;
import io.suanpan.journal.file.DirectFile;
import io.suanpan.journal.file.PageCache;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;

/** File of the commit ring: creates it, opens it for a new generation, and deletes it. Opening thread. */
public final class RingFile {
    /** Name in the data directory. */
    public static final String NAME = "commit-ring.dat";

    private static final String UNFINISHED = ".new";
    private static final int FILL_BYTES = 1 << 20;

    private RingFile() {}

    /**
     * Disk space that is missing for the ring.
     *
     * @param file      file of the ring
     * @param ringBytes size of the ring
     * @return 0 = the file exists with this size
     */
    public static long missingBytes(final Path file, final long ringBytes) {
        final long bytes = RingLayout.RING_START + ringBytes;
        return file.toFile().length() == bytes ? 0 : bytes;
    }

    /** Begins a generation, which makes the old content of the ring invalid. Returns its nonce. */
    static long begin(final Path file, final long ringBytes, final long base) throws IOException {
        if (!hasSize(file, ringBytes)) {
            make(file, ringBytes, base);
        }
        final long nonce = nonce();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            new RingHeader(RingHeader.read(channel).generation() + 1, nonce, ringBytes, base).write(channel);
        }
        PageCache.drop(file); // otherwise each direct write has to remove the pages that recovery has read
        return nonce;
    }

    private static boolean hasSize(final Path file, final long ringBytes) throws IOException {
        if (!FileLookup.exists(file)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            final RingHeader last = RingHeader.read(channel);
            return last != null && last.ringBytes() == ringBytes;
        }
    }

    /**
     * It is written completely at first, so that a commit changes only data: no block to allocate, no extent to
     * convert.
     */
    private static void make(final Path file, final long ringBytes, final long base) throws IOException {
        final Path unfinished = file.resolveSibling(file.getFileName() + UNFINISHED);
        Files.write(OwnerOnly.createFile(unfinished), new byte[0]);
        try (FileChannel channel = DirectFile.open(unfinished)) {
            final ByteBuffer zeros = DirectFile.memory(FILL_BYTES);
            final long bytes = RingLayout.RING_START + ringBytes;
            long position = 0;
            while (position < bytes) {
                zeros.clear().limit((int) Math.min(FILL_BYTES, bytes - position));
                position += channel.write(zeros, position);
            }
        }
        try (FileChannel channel = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
            new RingHeader(1, nonce(), ringBytes, base).write(channel);
        }
        DurableFiles.publish(unfinished, file);
    }

    private static long nonce() {
        return new SecureRandom().nextLong();
    }

    /**
     * Deletes a ring whose entries Chronicle has synced.
     *
     * @param file file of the ring
     * @throws IOException if it cannot be removed
     */
    public static void remove(final Path file) throws IOException {
        DurableFiles.delete(file);
    }
}
