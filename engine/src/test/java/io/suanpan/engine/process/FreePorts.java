package io.suanpan.engine.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.IntStream;

/**
 * Ports for the servers of a test, which no other test on this machine gets meanwhile.
 *
 * <p>A port that is free now is not enough: a server binds it later, and not at all while it is down. So each port is also a
 * byte of a file that this process locks. The file is in shared memory, because a member names its directory there after
 * its port, whichever network it is in. The operating system never hands these ports out by itself.
 */
public final class FreePorts {
    private static final int FIRST = 20_000;
    /** From here on, some tests of the module node have fixed ports. */
    private static final int END = 26_400;
    private static final int STEP = 10;
    private static final int KEPT = 12;

    private static final Deque<FileLock> TAKEN = new ArrayDeque<>();
    private static FileChannel file;
    private static int next = FIRST;

    private FreePorts() {}

    /**
     * Takes neighbouring ports, free for UDP and TCP. They stay taken until this process has asked twelve more times, or ends.
     *
     * @param count number of ports
     * @return the first one, a multiple of ten
     */
    public static synchronized int take(final int count) {
        try {
            if (TAKEN.size() > KEPT) {
                TAKEN.remove().release();
            }
            for (int tried = 0; tried < END - FIRST; tried += STEP) {
                final int first = next + count > END ? FIRST : next;
                next = first + STEP;
                if (lock(first, count)) {
                    return first;
                }
            }
            throw new IOException("no " + count + " neighbouring ports are free from " + FIRST + " to " + END);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean lock(final int first, final int count) throws IOException {
        if (file == null) {
            final Path memory = Path.of("/dev/shm");
            file = FileChannel.open((Files.isDirectory(memory) ? memory : Path.of(System.getProperty("java.io.tmpdir")))
                .resolve("test-ports-of-suanpan-" + System.getProperty("user.name")), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
        final FileLock lock = TAKEN.stream().anyMatch(own -> own.overlaps(first, count)) ? null : file.tryLock(first, count, false);
        if (lock == null) {
            return false;
        }
        if (IntStream.range(first, first + count).allMatch(FreePorts::isFree)) {
            return TAKEN.add(lock);
        }
        lock.release();
        return false;
    }

    private static boolean isFree(final int port) {
        try (DatagramSocket udp = new DatagramSocket(port, InetAddress.getLoopbackAddress());
            ServerSocket tcp = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return udp.isBound() && tcp.isBound();
        } catch (final IOException e) {
            return false;
        }
    }
}
