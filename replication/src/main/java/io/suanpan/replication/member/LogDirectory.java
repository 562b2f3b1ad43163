package io.suanpan.replication.member;

import io.aeron.cluster.NodeStateFile;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.OwnerOnly;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.file.Boot;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import io.suanpan.journal.file.UnwrittenPages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.agrona.BitUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aeron's files of one member or backup, while this process owns them. It locks them, and repairs what a crash has left before Aeron
 * reads them. The lock tells the next owner whether the power has failed meanwhile. One thread.
 */
public final class LogDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirectory.class);
    private static final int TERM_ENTRY_BYTES = 64;
    /** Most entries that Aeron adds to its list of terms and snapshots before it fsyncs them: two of each. */
    private static final int UNSYNCED_TERM_ENTRIES = 4;

    private final Path directory;
    private final DirectoryLock lock;
    private final boolean powerFailed;
    private boolean isOpened;
    private boolean wasLogCut;

    /**
     * Locks the directory of a node. Its list of terms can be read then.
     *
     * @throws io.suanpan.journal.file.DirectoryInUseException if another process uses it
     */
    public LogDirectory(final Path directory) {
        this.directory = directory;
        lock = DirectoryLock.take(directory.resolve(MemberParts.CLUSTER));
        OwnerOnly.closeToOthers(directory);
        powerFailed = lock.powerMayHaveFailed(Boot.id());
        try {
            if (powerFailed && new ClusterFiles(directory).exist()) {
                trimTerms(directory.resolve(MemberParts.CLUSTER).resolve(ClusterFiles.TERMS));
            }
            for (final String name : List.of(ClusterFiles.TERMS, NodeStateFile.FILENAME)) {
                final Path file = directory.resolve(MemberParts.CLUSTER).resolve(name);
                if (!lock.wasClosedCleanly() && FileLookup.exists(file)) {
                    UnwrittenPages.write(file);
                }
            }
        } catch (final IOException e) {
            lock.close();
            throw unrepaired(directory, e);
        }
    }

    /** Ends the recordings of a copy that no other process knows. */
    public static void repairCopy(final Path directory) {
        try {
            new RecordingEnds(directory.resolve(MemberParts.ARCHIVE), false, Long.MAX_VALUE, () -> journaledPosition(directory)).store();
        } catch (final IOException e) {
            throw unrepaired(directory, e);
        }
    }

    /** Whether the machine has stopped while the last owner ran. */
    public boolean powerFailed() {
        return powerFailed;
    }

    /**
     * Ends the recordings, and fsyncs them. Call it before the archive starts.
     *
     * @throws DamagedRecordingException if no crash explains the end of a recording
     */
    public void open(final ClusterDurability durability) {
        // Older builds have left no note. Their settings have probably not changed.
        final String written = lock.durability().isEmpty() ? durability.text() : lock.durability();
        final boolean wasUnsynced = !lock.wasClosedCleanly() && written.equals(ClusterDurability.CLUSTER.text());
        final boolean mayHaveGaps = powerFailed && wasUnsynced;
        final ClusterFiles files = new ClusterFiles(directory);
        if (mayHaveGaps) {
            LOG.error("ANSWERED PAYMENTS MAY BE LOST if other members lost power too: the machine stopped while this member ran with"
                + " cluster.durability = cluster. Then let clients send their last commands again. \"cluster+disk\" prevents this");
        }
        try {
            wasLogCut = new RecordingEnds(DurableFiles.createDirectories(directory.resolve(MemberParts.ARCHIVE)), mayHaveGaps,
                wasUnsynced && !powerFailed && files.exist() ? files.reached().snapshot() : Long.MAX_VALUE,
                () -> mayHaveGaps ? files.reached().snapshot() : journaledPosition(directory)).store()
                || mayHaveGaps;
            fsync();
        } catch (final IOException e) {
            throw unrepaired(directory, e);
        }
        lock.opened(Boot.id(), durability.text());
        isOpened = true;
    }

    /** Whether {@link #open} has removed the end of the log, or a power failure may have. */
    boolean wasLogCut() {
        return wasLogCut;
    }

    /** Creates a member's file of votes, if it has none. Aeron would give it its name before its content, and not fsync the name. */
    void createVotes() {
        final Path votes = directory.resolve(MemberParts.CLUSTER).resolve(NodeStateFile.FILENAME);
        final Path aside = directory.resolve(MemberParts.MARKS);
        try {
            if (!FileLookup.exists(votes)) {
                new NodeStateFile(aside.toFile(), true, 0).close();
                DurableFiles.publish(aside.resolve(NodeStateFile.FILENAME), votes);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + votes, e);
        }
    }

    /** Fsyncs what Aeron has written, and releases the lock. Aeron must have stopped. */
    @Override
    public void close() {
        try (lock) {
            if (isOpened) {
                isOpened = false;
                fsync();
                lock.cleanlyClosed(Boot.id());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot sync the log in " + directory, e);
        }
    }

    /** The file can have its new length without the new entries. Aeron would read the zeros as a term. */
    private static void trimTerms(final Path file) throws IOException {
        final byte[] terms = Files.readAllBytes(file);
        int end = terms.length;
        while (end > 0 && terms[end - 1] == 0) {
            end--;
        }
        end = BitUtil.align(end, TERM_ENTRY_BYTES);
        if (end < terms.length && terms.length - end <= UNSYNCED_TERM_ENTRIES * TERM_ENTRY_BYTES) {
            DurableFiles.write(file, Arrays.copyOf(terms, end));
        }
    }

    /** Log position of the journal's last readable entry. A node applies only what its archive has finished writing. */
    private static long journaledPosition(final Path directory) {
        final List<JournalFile> files = JournalFile.list(directory.resolve(JournalContext.QUEUE_DIRECTORY));
        long position = 0;
        for (int i = files.size() - 1; i >= 0 && position == 0; i--) {
            try (JournalWalk walk = new JournalWalk(List.of(files.get(i)))) {
                while (walk.next()) {
                    position = walk.entry().logPosition();
                }
            }
        }
        return position;
    }

    private void fsync() throws IOException {
        DurableFiles.fsyncTree(directory.resolve(MemberParts.ARCHIVE).toRealPath());
        for (final String name : List.of(ClusterFiles.TERMS, NodeStateFile.FILENAME)) {
            final Path file = directory.resolve(MemberParts.CLUSTER).resolve(name);
            if (FileLookup.exists(file)) {
                DurableFiles.fsync(file);
            }
        }
    }

    private static UncheckedIOException unrepaired(final Path directory, final IOException cause) {
        return new UncheckedIOException("cannot repair the end of the log in " + directory, cause);
    }
}
