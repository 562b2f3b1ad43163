package io.suanpan.journal.file;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/**
 * Lock that gives a data directory to one process, and records how the last process left it.
 *
 * <p>The file has five lines: the owner's process id; the boot of the machine in which the journal was last recovered;
 * {@code open}, {@code ring} (open, with a commit ring) or {@code clean}; a sequence up to which the journal is synced; and the durability
 * of a cluster's log. Older builds drop the last lines. All but the first change only after a completed recovery, so that a crash during
 * recovery does not hide an earlier failure of the machine.
 */
public final class DirectoryLock implements AutoCloseable {
    /** Name of the lock file. */
    public static final String FILE = "suanpan.lock";

    private static final String CLEAN = "clean";
    private static final String OPEN = "open";
    private static final String RING = "ring";
    private static final int MOST_BYTES = 1024;
    /**
     * Directories that this process has locked. Without a {@link DescriptorLock}, closing a second handle of a lock file
     * would release the first one's lock too.
     */
    private static final Set<Path> TAKEN = new HashSet<>();

    private final Path taken;
    private final FileChannel channel;
    private final Closeable held;
    private boolean isClosed;
    private final String lastBoot;
    private final String lastState;
    private long syncedSequence;
    private String durability;

    private DirectoryLock(final Path taken, final FileChannel channel, final Closeable held) throws IOException {
        this.taken = taken;
        this.held = held;
        this.channel = channel;
        final String[] lines = read(channel).split("\n", -1);
        lastBoot = lines.length > 1 ? lines[1] : "";
        lastState = lines.length > 2 && !lines[2].isEmpty() ? lines[2] : OPEN;
        syncedSequence = lines.length > 3 && lines[3].matches("\\d{1,18}") ? Long.parseLong(lines[3]) : 0;
        durability = lines.length > 4 ? lines[4] : "";
        if (lastBoot.isEmpty() && OPEN.equals(lastState) && syncedSequence == 0 && durability.isEmpty()) {
            channel.truncate(0); // the file tells nothing yet, and its page may be one that must not be written again; see UnwrittenPages
        }
        write(lastBoot, lastState);
        DurableFiles.fsync(taken);
    }

    /**
     * Locks a directory.
     *
     * @param directory created if it does not exist
     * @return the lock, which the caller must close
     * @throws DirectoryInUseException if any process uses it, including this one
     */
    public static DirectoryLock take(final Path directory) {
        synchronized (TAKEN) {
            FileChannel channel = null;
            Closeable held = null;
            try {
                DurableFiles.createDirectories(directory);
                channel = open(directory, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
                held = OperatingSystem.current().tryLock(directory.resolve(FILE), channel);
                if (held == null) {
                    throw inUse(directory, channel);
                }
                final DirectoryLock lock = new DirectoryLock(directory.toRealPath(), channel, held);
                TAKEN.add(lock.taken);
                return lock;
            } catch (final IOException e) {
                closeQuietly(channel);
                closeQuietly(held);
                throw new UncheckedIOException("cannot lock " + directory, e);
            }
        }
    }

    /**
     * Requires that no process uses the directory now. Locks and writes nothing.
     *
     * @param directory may be missing
     * @throws DirectoryInUseException if any process uses it, including this one
     */
    public static void requireFree(final Path directory) {
        synchronized (TAKEN) {
            closeQuietly(share(directory));
        }
    }

    /**
     * Keeps other processes from taking a directory. Writes nothing.
     *
     * @param directory may be missing
     * @return the lock file, which the caller must close; null = no process has ever taken the directory
     * @throws DirectoryInUseException if any process uses it, including this one
     */
    public static FileChannel share(final Path directory) {
        if (!FileLookup.exists(directory.resolve(FILE))) {
            return null;
        }
        synchronized (TAKEN) {
            try {
                final FileChannel channel = open(directory, StandardOpenOption.READ);
                if (channel.tryLock(0, Long.MAX_VALUE, true) == null) {
                    throw inUse(directory, channel);
                }
                return channel;
            } catch (final IOException e) {
                throw new UncheckedIOException("cannot read the lock of " + directory, e);
            }
        }
    }

    private static FileChannel open(final Path directory, final StandardOpenOption... options) throws IOException {
        if (TAKEN.contains(directory.toRealPath())) {
            throw new DirectoryInUseException(directory, Long.toString(ProcessHandle.current().pid()));
        }
        return FileChannel.open(directory.resolve(FILE), options);
    }

    private static DirectoryInUseException inUse(final Path directory, final FileChannel channel) throws IOException {
        try (channel) {
            return new DirectoryInUseException(directory, read(channel).split("\n", 2)[0]);
        }
    }

    private static String read(final FileChannel channel) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(MOST_BYTES);
        channel.read(bytes, 0);
        return new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8);
    }

    private static void closeQuietly(final Closeable channel) {
        if (channel != null) {
            try {
                channel.close();
            } catch (final IOException e) {
                // the first failure is the one to report
            }
        }
    }

    private void write(final String boot, final String state) throws IOException {
        final String text = ProcessHandle.current().pid() + "\n" + boot + '\n' + state + '\n' + syncedSequence + '\n'
            + (durability.isEmpty() ? "" : durability + '\n');
        final ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        channel.write(bytes, 0);
        channel.truncate(bytes.limit());
        channel.force(true);
    }

    /**
     * Whether the last owner may have lost unsynced data: it did not close cleanly, and the machine was booted since
     * then.
     *
     * @param boot id of the current boot
     * @return true = unsynced pages may be missing
     */
    public boolean powerMayHaveFailed(final String boot) {
        return !CLEAN.equals(lastState) && !lastBoot.isEmpty() && !lastBoot.equals(boot);
    }

    /**
     * Whether the last owner used a commit ring and did not close cleanly: answered commands may be only in the ring.
     *
     * @return true = the journal must not be opened without the ring
     */
    public boolean needsRing() {
        return RING.equals(lastState);
    }

    /** Returns true if the last owner has closed its files. */
    public boolean wasClosedCleanly() {
        return CLEAN.equals(lastState);
    }

    /** Sequence up to which the journal was certainly synced; 0 = unknown. */
    public long syncedSequence() {
        return syncedSequence;
    }

    /**
     * Records that recovery is complete and the files are in use.
     *
     * @param boot     id of the current boot
     * @param withRing whether there is a commit ring
     * @param synced   sequence up to which the journal is synced now
     */
    public void opened(final String boot, final boolean withRing, final long synced) {
        syncedSequence = synced;
        note(boot, withRing ? RING : OPEN);
    }

    /** Records that a cluster's log is repaired, and is written with a durability from now on. */
    public void opened(final String boot, final String value) {
        durability = value;
        opened(boot, false, 0);
    }

    /** Durability with which the last owner has written a cluster's log; empty = unknown. */
    public String durability() {
        return durability;
    }

    /**
     * Records that the files are complete and on disk.
     *
     * @param boot id of the current boot
     */
    public void cleanlyClosed(final String boot) {
        note(boot, CLEAN);
    }

    private void note(final String boot, final String state) {
        try {
            write(boot, state);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write the lock file", e);
        }
    }

    @Override
    public void close() {
        synchronized (TAKEN) {
            if (!isClosed) { // the channel may be closed already, by an interrupt
                isClosed = true;
                closeQuietly(channel);
                closeQuietly(held);
                TAKEN.remove(taken);
            }
        }
    }
}
