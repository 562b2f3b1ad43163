package io.suanpan.journal.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repair of a file after a failed write. Linux then marks the pages as clean, and keeps them in its cache. Reads still show them, and a
 * later force succeeds without writing them. So a start must not rely on the files of an unclean end before it has compared the cache with
 * the disk.
 */
public final class UnwrittenPages {
    private static final Logger LOG = LoggerFactory.getLogger(UnwrittenPages.class);
    private static final int PIECE_BYTES = 1 << 20;
    private static final int PAGE_BYTES = DirectFile.BLOCK_BYTES;
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(PAGE_BYTES).asReadOnlyBuffer();

    private UnwrittenPages() {}

    /**
     * Forces a file that nobody writes, so that the disk has all that a read shows.
     *
     * @throws IOException if the disk still fails
     */
    public static void write(final Path file) throws IOException {
        final ByteBuffer shown = ByteBuffer.allocateDirect(PIECE_BYTES);
        final ByteBuffer stored = DirectFile.memory(PIECE_BYTES);
        long pages = 0;
        try (FileChannel cache = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
            FileChannel disk = DirectFile.openToRead(file)) {
            forceIfPossible(cache);
            for (long at = 0; at < cache.size(); at += PIECE_BYTES) {
                readShown(cache, shown, at);
                readStored(disk, stored, at);
                pages += writeDifferent(cache, shown, stored, at);
            }
            cache.force(true);
        } catch (final IOException e) {
            throw new IOException("cannot force " + file + ": " + e.getMessage(), e);
        }
        if (pages > 0) {
            LOG.warn("{}: the disk lacked {} pages, because a write has failed. They are written now. Check the disk", file, pages);
        }
    }

    private static void forceIfPossible(final FileChannel cache) {
        try {
            cache.force(false);
        } catch (final IOException e) {
            // It can report a failure of the last run. The comparison finds those pages, and the last force decides.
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

    /** Bytes that cannot be read beside the cache count as different. */
    private static void readStored(final FileChannel disk, final ByteBuffer stored, final long at) {
        stored.clear();
        try {
            if (disk != null) {
                disk.read(stored, at);
            }
        } catch (final IOException e) {
            stored.clear();
        }
        stored.flip();
    }

    /** Returns the number of pages that the disk certainly lacked. An unread page of zeros stays, because it may take no space. */
    private static int writeDifferent(final FileChannel cache, final ByteBuffer shown, final ByteBuffer stored, final long at)
        throws IOException {
        int lacked = 0;
        for (int first = 0; first < shown.limit(); first += PAGE_BYTES) {
            final int bytes = Math.min(PAGE_BYTES, shown.limit() - first);
            final ByteBuffer page = shown.slice(first, bytes);
            final boolean isRead = first + bytes <= stored.limit();
            if (!page.equals(isRead ? stored.slice(first, bytes) : ZEROS.slice(0, bytes))) {
                lacked += isRead ? 1 : 0;
                while (page.hasRemaining()) {
                    cache.write(page, at + first + page.position());
                }
            }
        }
        return lacked;
    }
}
