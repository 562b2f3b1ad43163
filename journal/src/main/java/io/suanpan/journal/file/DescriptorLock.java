package io.suanpan.journal.file;

import java.io.Closeable;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.Set;
import net.openhft.posix.PosixAPI;

/**
 * Lock of Linux that belongs to one open descriptor: {@code F_OFD_SETLK} in {@code fcntl(2)}. A lock of the JDK belongs to the process,
 * which loses it when any of its threads closes that file. The two kinds exclude each other.
 */
final class DescriptorLock implements Closeable {
    private static final int READ_WRITE_CLOSE_ON_EXEC = 2 | 0x80000;
    private static final int SET_LOCK = 37;
    private static final short WRITE_LOCK = 1;
    private static final short NO_LOCK = 2;
    /** Size of a {@code struct flock}. Zeros behind its type mean the whole file. */
    private static final int REQUEST_BYTES = 32;
    /** EAGAIN and EACCES. */
    private static final Set<Integer> TAKEN = Set.of(11, 13);

    private final int descriptor;

    private DescriptorLock(final int descriptor) {
        this.descriptor = descriptor;
    }

    /**
     * Locks an existing file. Returns null if another one has it. Close the lock only once.
     *
     * @throws UnsupportedOperationException if the system has no such lock for the file
     */
    static DescriptorLock tryLock(final Path file) {
        final PosixAPI posix = PosixAPI.posix();
        final int descriptor = posix.open(file.toString(), READ_WRITE_CLOSE_ON_EXEC, 0);
        if (descriptor < 0) {
            throw new UnsupportedOperationException("open: " + posix.lastErrorStr());
        }
        final int error = set(descriptor, WRITE_LOCK);
        if (error == 0) {
            return new DescriptorLock(descriptor);
        }
        posix.close(descriptor);
        if (!TAKEN.contains(error)) {
            throw new UnsupportedOperationException("fcntl: " + posix.strerror(error));
        }
        return null;
    }

    private static int set(final int descriptor, final short type) {
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment request = arena.allocate(REQUEST_BYTES, Long.BYTES);
            request.set(ValueLayout.JAVA_SHORT, 0, type);
            return SystemCalls.fcntl(descriptor, SET_LOCK, request);
        }
    }

    @Override
    public void close() {
        set(descriptor, NO_LOCK); // a child process that is just starting has a copy of the descriptor
        PosixAPI.posix().close(descriptor);
    }
}
