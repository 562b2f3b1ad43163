package io.suanpan.journal.file;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.SparseCopy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repair of a file after a failed write. Linux then marks the pages as clean, and keeps them in its cache. Reads still show them, and a
 * later fsync succeeds without writing them. So a start must not rely on the files of an unclean end before it has compared the cache with
 * the disk.
 *
 * <p>Such a page must never be written again. ext4 can leave its extent marked as unwritten, and then reads zeros from the disk, although
 * the second write and its fsync have succeeded. So failed data moves into a new file, and pages of zeros leave the cache.
 */
public final class UnwrittenPages {
    private static final Logger LOG = LoggerFactory.getLogger(UnwrittenPages.class);
    private static final String COPY = "unwritten.part";
    private static final int PIECE_BYTES = 1 << 20;
    private static final int PAGE_BYTES = DirectFile.BLOCK_BYTES;
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(PAGE_BYTES).asReadOnlyBuffer();

    private long lackedPages;
    /** End of the last page that has more than zeros. */
    private long usedBytes;

    private UnwrittenPages() {}

    /**
     * Fsyncs a file that this process has not opened and nobody writes, so that the disk has all that a read shows.
     *
     * @throws IOException if the disk still fails, or has no room for a copy of a file whose write has failed
     */
    public static void write(final Path file) throws IOException {
        write(file, DirectFile::openToRead);
    }

    static void write(final Path file, final Function<Path, FileChannel> openDisk) throws IOException {
        final Path copy = file.resolveSibling(COPY);
        final UnwrittenPages found = new UnwrittenPages();
        try {
            Files.deleteIfExists(copy);
            found.compare(file, openDisk);
            if (found.lackedPages > 0) {
                replace(file, copy);
                LOG.warn("{}: the disk lacked {} pages, because a write or a read has failed. They are written now. Check the disk", file,
                    found.lackedPages);
            } else {
                OperatingSystem.current().release(file, found.usedBytes); // it also takes the pages that a tailer has mapped
                PageCache.drop(file);
            }
        } catch (final IOException e) {
            throw new IOException("cannot sync " + file + ": " + e.getMessage(), e);
        }
    }

    private void compare(final Path file, final Function<Path, FileChannel> openDisk) throws IOException {
        final ByteBuffer shown = ByteBuffer.allocateDirect(PIECE_BYTES);
        final ByteBuffer stored = DirectFile.memory(PIECE_BYTES);
        try (FileChannel cache = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
            FileChannel disk = openDisk.apply(file)) {
            fsyncIfPossible(cache);
            for (long at = 0; at < cache.size(); at += PIECE_BYTES) {
                readShown(cache, shown, at);
                if (disk == null) {
                    writeInPlace(cache, shown, at);
                } else {
                    readStored(disk, stored, at);
                    countLacked(shown, stored, at);
                }
            }
            cache.force(true);
        }
    }

    private static void replace(final Path file, final Path copy) throws IOException {
        try {
            new SparseCopy().file(file, copy);
            Files.setPosixFilePermissions(copy, Files.getPosixFilePermissions(file));
            DurableFiles.publish(copy, file);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private static void fsyncIfPossible(final FileChannel cache) {
        try {
            cache.force(false);
        } catch (final IOException e) {
            // It can report a failure of the last run. The comparison finds those pages, and the last fsync decides.
        }
    }

    private static void readShown(final FileChannel cache, final ByteBuffer shown, final long at) throws IOException {
        shown.clear();
        int bytes = 0;
        while (bytes >= 0 && shown.hasRemaining()) {
            bytes = cache.read(shown, at + shown.position());
        }
        shown.flip();
    }

    private static void readStored(final FileChannel disk, final ByteBuffer stored, final long at) {
        stored.clear();
        try {
            disk.read(stored, at);
        } catch (final IOException e) {
            stored.clear();
        }
        stored.flip();
    }

    /** The disk also lacks a page that it cannot read. */
    private void countLacked(final ByteBuffer shown, final ByteBuffer stored, final long at) {
        for (int first = 0; first < shown.limit(); first += PAGE_BYTES) {
            final ByteBuffer page = page(shown, first);
            noteUse(page, at + first);
            if (first >= stored.limit() || !page.equals(page(stored, first))) {
                lackedPages++;
            }
        }
    }

    /** For file systems without direct reads. A page of zeros is left out, because it may take no space. */
    private void writeInPlace(final FileChannel cache, final ByteBuffer shown, final long at) throws IOException {
        for (int first = 0; first < shown.limit(); first += PAGE_BYTES) {
            final ByteBuffer page = page(shown, first);
            final boolean isUsed = noteUse(page, at + first);
            while (isUsed && page.hasRemaining()) {
                cache.write(page, at + first + page.position());
            }
        }
    }

    /** Returns whether the page has more than zeros. */
    private boolean noteUse(final ByteBuffer page, final long at) {
        final boolean isUsed = !page.equals(ZEROS.slice(0, page.limit()));
        if (isUsed) {
            usedBytes = at + page.limit();
        }
        return isUsed;
    }

    private static ByteBuffer page(final ByteBuffer piece, final int first) {
        return piece.slice(first, Math.min(PAGE_BYTES, piece.limit() - first));
    }
}
