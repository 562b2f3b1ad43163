package io.suanpan.history.pace;

import io.suanpan.engine.host.ThreadEnd;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Thread that fsyncs the history's unfinished file while the journal does not need the disk. Otherwise the journal's next fsync
 * would also wait for these bytes. Durability does not depend on it: the writer fsyncs each file at its end.
 */
public final class EarlySyncer implements AutoCloseable {
    /** So many bytes that an fsync is worth its cost, and so few that it ends before the journal's next one. */
    static final int FSYNC_BYTES = 512 << 10;

    private final Thread thread = new Thread(this::run, "history-fsync");
    private final Consumer<IOException> faultListener;
    private final AtomicLong written = new AtomicLong();
    private volatile Path file;
    /** Bytes that were written at the last request. */
    private volatile long requested;
    private volatile boolean isClosed;

    public EarlySyncer(final Consumer<IOException> faultListener) {
        this.faultListener = faultListener;
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    /** Notes new bytes. Writer thread. */
    void onWritten(final Path target, final int bytes) {
        file = target;
        written.addAndGet(bytes);
    }

    /** Starts an fsync if there are enough new bytes. The ledger's thread. */
    void onDiskFree() {
        if (written.get() - requested >= FSYNC_BYTES) {
            requested = written.get();
            LockSupport.unpark(thread);
        }
    }

    private void run() {
        long served = 0;
        while (!isClosed) {
            if (served == requested) {
                LockSupport.park(this);
            } else {
                served = requested;
                fsync();
            }
        }
    }

    private void fsync() {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(false);
        } catch (final NoSuchFileException e) {
            // the writer has finished and synced the file meanwhile
        } catch (final IOException e) {
            faultListener.accept(e); // the system may report a failed write only once
        }
    }

    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
        ThreadEnd.await(thread);
    }
}
