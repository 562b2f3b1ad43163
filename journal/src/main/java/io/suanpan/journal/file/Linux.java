package io.suanpan.journal.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import net.openhft.posix.MAdviseFlag;
import net.openhft.posix.PosixAPI;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** System calls and paths of Linux. Its numbers are the same on x86-64 and arm64. */
final class Linux implements OperatingSystem {
    static final OperatingSystem SYSTEM = new Linux();

    private static final Logger LOG = LoggerFactory.getLogger(Linux.class);
    /** Since Linux 5.14. It makes pages writable, and changes no byte. */
    private static final int MADV_POPULATE_WRITE = 23;
    private static final int KEEP_SIZE = 1;
    private static final int PUNCH_HOLE = 2;
    private static final int READ_WRITE = 2;
    private static final int CREATE = 0x40;
    private static final int OWNER_WRITES = 0x1A4;
    private static final int NO_SPACE = 28;

    private volatile boolean cannotReserve;

    @Override
    public Path memoryDirectory() {
        return Path.of("/dev/shm");
    }

    @Override
    public Optional<String> bootId() {
        try {
            return Optional.of(Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).trim());
        } catch (final IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public FileChannel openDirect(final Path file, final StandardOpenOption use) throws IOException {
        return FileChannel.open(file, use, direct());
    }

    /** Finds the option by its name: javac has a warning for its class that nothing suppresses. */
    private static OpenOption direct() {
        try {
            return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("this Java runtime lacks the module jdk.unsupported; add it", e);
        }
    }

    @Override
    public PageCache.Calls pageCache() {
        return new SystemCalls();
    }

    @Override
    public void advise(final long address, final long bytes, final Advice advice) {
        switch (advice) {
            case LOAD -> {
                PosixAPI.posix().madvise(address, bytes, MAdviseFlag.MADV_WILLNEED);
                PosixAPI.posix().madvise(address, bytes, MADV_POPULATE_WRITE);
            }
            case PAGE_BY_PAGE -> PosixAPI.posix().madvise(address, bytes, MAdviseFlag.MADV_RANDOM);
            case UNMAP -> PosixAPI.posix().madvise(address, bytes, MAdviseFlag.MADV_DONTNEED);
        }
    }

    @Override
    public void release(final Path file, final long offset) throws IOException {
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

    @Override
    public Closeable tryLock(final Path file, final FileChannel channel) throws IOException {
        try {
            return DescriptorLock.tryLock(file);
        } catch (final UnsupportedOperationException | LinkageError e) {
            LOG.warn("No code in this process may open {}, because that would unlock the directory: {}", file, e.toString());
            return OperatingSystem.super.tryLock(file, channel);
        }
    }

    @Override
    public boolean allocate(final Path file, final long offset, final long bytes) throws IOException {
        if (cannotReserve) {
            return false;
        }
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
            return !cannotReserve;
        } finally {
            posix.close(descriptor);
        }
    }
}
