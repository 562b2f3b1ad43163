package io.suanpan.journal.file;

import java.io.Closeable;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Set;
import jnr.ffi.LibraryLoader;
import jnr.ffi.annotations.In;
import net.openhft.posix.PosixAPI;

/**
 * Lock of Linux that belongs to one open descriptor: {@code F_OFD_SETLK} in {@code fcntl(2)}. A lock of the JDK belongs to the process,
 * which loses it when any of its threads closes that file. The two kinds exclude each other.
 */
public final class DescriptorLock implements Closeable {
    private static final int READ_WRITE_CLOSE_ON_EXEC = 2 | 0x80000;
    private static final int SET_LOCK = 37;
    private static final short WRITE_LOCK = 1;
    private static final short NO_LOCK = 2;
    /** Size of a {@code struct flock}. Zeros behind its type mean the whole file. */
    private static final int REQUEST_BYTES = 32;
    /** EAGAIN and EACCES. */
    private static final Set<Integer> TAKEN = Set.of(11, 13);
    private static final Calls CALLS = LibraryLoader.create(Calls.class).failImmediately().load("c");

    private final int descriptor;

    /** System calls. */
    public interface Calls {
        int fcntl(int descriptor, int command, @In byte[] request);
    }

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
        if (set(descriptor, WRITE_LOCK)) {
            return new DescriptorLock(descriptor);
        }
        final int error = posix.lastError();
        posix.close(descriptor);
        if (!TAKEN.contains(error)) {
            throw new UnsupportedOperationException("fcntl: " + posix.strerror(error));
        }
        return null;
    }

    private static boolean set(final int descriptor, final short type) {
        return CALLS.fcntl(descriptor, SET_LOCK, ByteBuffer.allocate(REQUEST_BYTES).order(ByteOrder.nativeOrder()).putShort(type).array())
            == 0;
    }

    @Override
    public void close() {
        set(descriptor, NO_LOCK); // a child process that is just starting has a copy of the descriptor
        PosixAPI.posix().close(descriptor);
    }
}
