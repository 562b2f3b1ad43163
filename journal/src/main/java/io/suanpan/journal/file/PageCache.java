package io.suanpan.journal.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import net.openhft.posix.PosixAPI;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Control of the kernel's page cache for a file. Writes pages to the disk and releases them, so that a journal uses a
 * bounded share of the cache. Readers of the file see no difference. Promises no durability.
 *
 * <p>Calls {@code sync_file_range(2)} and {@code posix_fadvise(2)}. Does nothing on systems that do not have them.
 */
public final class PageCache {
    private static final Logger LOG = LoggerFactory.getLogger(PageCache.class);
    private static final int READ_ONLY = 0;
    private static final int WAIT_BEFORE_WRITE_AND_AFTER = 1 | 2 | 4;
    private static final int START_WRITING = 2;
    private static final int DONT_NEED = 4;
    /** EIO, ENOSPC and EDQUOT. */
    private static final Set<Integer> WRITE_ERRORS = Set.of(5, 28, 122);
    private static final Calls CALLS = load();

    /** System calls. */
    public interface Calls {
        /**
         * Writes out pages, see {@code sync_file_range(2)}.
         *
         * @param descriptor file descriptor
         * @param offset     first byte
         * @param bytes      number of bytes
         * @param flags      operations to wait for
         * @return 0 = success; otherwise the number of the error
         */
        int syncFileRange(int descriptor, long offset, long bytes, int flags);

        /**
         * Tells the kernel how a file will be used, see {@code posix_fadvise(2)}.
         *
         * @param descriptor file descriptor
         * @param offset     first byte
         * @param bytes      number of bytes
         * @param advice     intended use
         * @return 0 = success; otherwise the number of the error
         */
        int fadvise(int descriptor, long offset, long bytes, int advice);
    }

    private PageCache() {}

    private static Calls load() {
        try {
            return OperatingSystem.current().pageCache();
        } catch (final RuntimeException | LinkageError e) {
            LOG.info("The operating system manages the journal's pages in memory; journal.cached-bytes has no effect: {}", e.toString());
            return null;
        }
    }

    /** Whether the system supports this; if not, calls do nothing. */
    public static boolean isControllable() {
        return CALLS != null;
    }

    /**
     * Opens a file for the calls here.
     *
     * @param file existing file
     * @return descriptor of the file, which the caller must {@linkplain #close close}
     * @throws IOException if it cannot be opened
     */
    public static int open(final Path file) throws IOException {
        final int descriptor = PosixAPI.posix().open(file.toString(), READ_ONLY, 0);
        if (descriptor < 0) {
            throw new IOException("cannot open " + file + ": " + PosixAPI.posix().lastErrorStr());
        }
        return descriptor;
    }

    /**
     * Closes a file.
     *
     * @param descriptor file descriptor
     */
    public static void close(final int descriptor) {
        PosixAPI.posix().close(descriptor);
    }

    /**
     * Starts to write dirty pages out, and waits for nothing.
     *
     * @param descriptor file descriptor
     * @param offset     first byte
     * @param bytes      number of bytes
     */
    public static void startWriting(final int descriptor, final long offset, final long bytes) {
        CALLS.syncFileRange(descriptor, offset, bytes, START_WRITING);
    }

    /**
     * Writes dirty pages to the disk, waits for them, and releases all pages that are not mapped.
     *
     * @param descriptor file descriptor
     * @param offset     first byte
     * @param bytes      number of bytes
     * @throws IOException if the disk has refused a write. The pages stay then, because they are the only copy
     */
    public static void drop(final int descriptor, final long offset, final long bytes) throws IOException {
        final int error = CALLS.syncFileRange(descriptor, offset, bytes, WAIT_BEFORE_WRITE_AND_AFTER);
        if (WRITE_ERRORS.contains(error)) { // others only say that a sandbox lacks the call
            throw new IOException(PosixAPI.posix().strerror(error));
        }
        CALLS.fadvise(descriptor, offset, bytes, DONT_NEED);
    }

    /**
     * Does the same for a whole file.
     *
     * @throws IOException if it cannot be opened or written
     */
    public static void drop(final Path file) throws IOException {
        if (isControllable()) {
            final int descriptor = open(file);
            try {
                drop(descriptor, 0, 0);
            } finally {
                close(descriptor);
            }
        }
    }
}
