package io.suanpan.journal.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** All that a node needs of Linux. Other systems get a version on the plain JDK, which is for development. Thread-safe. */
public interface OperatingSystem {
    /** Use of mapped pages. */
    enum Advice {
        LOAD, PAGE_BY_PAGE, UNMAP
    }

    /** System of this process. {@code -Dsuanpan.plain-jdk=true} tests the plain version on Linux. */
    static OperatingSystem current() {
        return "Linux".equals(System.getProperty("os.name")) && !Boolean.getBoolean("suanpan.plain-jdk") ? Linux.SYSTEM : PlainJdk.SYSTEM;
    }

    /** Directory for files that processes share, and that need no disk. */
    Path memoryDirectory();

    /** Text that changes with each boot of the machine; empty = it is not known. */
    Optional<String> bootId();

    /** Opens a file beside the page cache; null = the system cannot. */
    FileChannel openDirect(Path file, StandardOpenOption use) throws IOException;

    /** Loads the calls that control the page cache; null = the system has none. */
    PageCache.Calls pageCache();

    /** Tells how mapped pages will be used. It changes no byte. */
    void advise(long address, long bytes, Advice advice);

    /** Frees the blocks of a file from an offset on, where it has only zeros. Its size stays, because readers may have mapped it. */
    void release(Path file, long offset) throws IOException;

    /** Gives a file {@linkplain DiskBlocks disk blocks}, and creates it if it is absent. Returns false if it got none. */
    boolean allocate(Path file, long offset, long bytes) throws IOException;

    /**
     * Locks a whole file for writing.
     *
     * @param channel the file, opened for writing
     * @return what frees the lock; null = another one has it
     */
    default Closeable tryLock(final Path file, final FileChannel channel) throws IOException {
        return channel.tryLock() == null ? null : channel;
    }
}
