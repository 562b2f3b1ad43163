package io.suanpan.journal;

import io.suanpan.engine.log.Durability;
import io.suanpan.engine.settings.Context;
import io.suanpan.journal.entry.EntryLayout;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.file.Boot;
import io.suanpan.journal.file.Disk;
import io.suanpan.journal.queue.QueueSettings;
import io.suanpan.journal.queue.RollListener;
import io.suanpan.journal.ring.CommitRing;
import io.suanpan.journal.ring.RingFile;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings of a journal. Set them, then pass the context to {@link ChronicleCommandLog#open}, which concludes it; later
 * changes have no effect.
 */
public final class JournalContext extends Context<JournalContext> {
    /** Directory of the queue's files within the data directory. */
    public static final String QUEUE_DIRECTORY = "journal";

    private static final int MIN_BLOCK_BYTES = 1 << 20;
    private static final int MAX_BLOCK_BYTES = 1 << 30;
    private static final long MAX_ROLL_BYTES = 64L << 30;
    /** The largest batch of a client, and the recall that a node puts in front of it. */
    static final int LARGEST_BATCH = 8_191;
    /** Smallest round size of a ring for the largest batches. It is always accepted, and gets the few blocks that they lack. */
    private static final long ENOUGH_RING_BYTES = 4L << 20;

    private Path directory = Path.of("data");
    private List<Path> archives = List.of();
    private Durability durability = Durability.DISK;
    private int blockBytes = 64 << 20;
    private long rollBytes = 1L << 30;
    private long closeAfterMs;
    private int touchBytes = 2 << 20;
    private long cachedBytes = 256L << 20;
    private long ringBytes = 256L << 20;
    private int entryCommands = LARGEST_BATCH;
    private JournalPoint beginning;
    private boolean isMigrating;
    private boolean followsLog;
    private SortedMap<String, String> parameters = Collections.emptySortedMap();
    private String boot = Boot.id();
    private Disk disk = Disk.REAL;
    private RollListener rollListener = file -> {};
    private JournalProgress progress = (documents, sequence, bytes, totalBytes) -> {};

    /**
     * Sets the data directory, which contains the lock, the commit ring and the queue. It is created if it does not
     * exist.
     *
     * @param value directory
     */
    public JournalContext directory(final Path value) {
        directory = value;
        return this;
    }

    public Path directory() {
        return directory;
    }

    /**
     * Sets the archives from which a replay reads the missing part of the journal. Nothing is written there, and
     * entries that the state covers are not read.
     *
     * @param value directories written by {@link io.suanpan.journal.archive.JournalArchiver}
     */
    public JournalContext archives(final List<Path> value) {
        archives = List.copyOf(value);
        return this;
    }

    /** Files of the journal, in the data directory and in archives. */
    JournalFiles files() {
        return new JournalFiles(directory, archives, 0);
    }

    /**
     * Sets the failures that an acknowledged command survives.
     *
     * @param value {@link Durability#PROCESS} or {@link Durability#DISK}
     */
    public JournalContext durability(final Durability value) {
        if (value == Durability.MEMORY) {
            throw new IllegalArgumentException("durability: memory has no journal");
        }
        durability = value;
        return this;
    }

    public Durability durability() {
        return durability;
    }

    /**
     * Sets the beginning of a new journal whose earlier entries are elsewhere.
     *
     * @param value null = the journal begins with the first command
     */
    public JournalContext beginning(final JournalPoint value) {
        beginning = value;
        return this;
    }

    public JournalPoint beginning() {
        return beginning;
    }

    /** Lets a migration open its copy of a journal of format 1. The next entry begins a new file. */
    JournalContext migrating() {
        isMigrating = true;
        return this;
    }

    boolean isMigrating() {
        return isMigrating;
    }

    /** Marks the journal of a member or standby. The cluster's log restores what a crash takes from its end. */
    public JournalContext followingLog() {
        followsLog = true;
        return this;
    }

    boolean followsLog() {
        return followsLog;
    }

    /**
     * Sets the size of the blocks that are mapped and reserved on disk.
     *
     * @param value bytes, a power of two from 1 MiB to 1 GiB; at least four of the largest entries must fit
     */
    public JournalContext blockBytes(final int value) {
        if (Integer.bitCount(value) != 1 || value < MIN_BLOCK_BYTES || value > MAX_BLOCK_BYTES) {
            throw new IllegalArgumentException("block_bytes: must be a power of two from 1 MiB to 1 GiB, is " + value);
        }
        blockBytes = value;
        return this;
    }

    /**
     * Sets the size at which the journal closes a file and begins the next one.
     *
     * @param value 64 KiB to 64 GiB; after a crash, recovery may have to write a file of this size again
     */
    public JournalContext rollBytes(final long value) {
        if (value < 1 << 16 || value > MAX_ROLL_BYTES) {
            throw new IllegalArgumentException("roll_bytes: must be 64 KiB to 64 GiB, is " + value);
        }
        rollBytes = value;
        return this;
    }

    /** Sets the time after its first entry at which the journal closes a file that is not full; 0 = never. */
    public JournalContext closeAfterMs(final long value) {
        closeAfterMs = value;
        return this;
    }

    long closeAfterMs() {
        return closeAfterMs;
    }

    /**
     * Sets how far ahead of the appender pages are touched.
     *
     * @param value bytes; 0 = pages are not touched
     */
    public JournalContext touchBytes(final int value) {
        touchBytes = (int) notNegative("touch_bytes", value);
        return this;
    }

    /**
     * Sets how much of the written journal may stay in the page cache.
     *
     * @param value bytes, at least four blocks; 0 = the kernel decides
     */
    public JournalContext cachedBytes(final long value) {
        cachedBytes = notNegative("cached_bytes", value);
        return this;
    }

    /**
     * Sets the size of the commit ring. Only {@link Durability#DISK} uses one.
     *
     * @param value bytes, a multiple of 4 KiB; four of the largest entries must fit
     */
    public JournalContext ringBytes(final long value) {
        if (value < 1 << 16 || value % 4096 != 0) {
            throw new IllegalArgumentException("ring_bytes: must be a multiple of 4 KiB from 64 KiB, is " + value);
        }
        ringBytes = value;
        return this;
    }

    public long ringBytes() {
        return ringBytes;
    }

    /**
     * Sets the most commands in one entry.
     *
     * @param value commands, 1 to 16,384
     */
    public JournalContext entryCommands(final int value) {
        if (value < 1 || value > EntryLayout.MAX_COMMANDS) {
            throw new IllegalArgumentException("entry_commands: must be 1 to " + EntryLayout.MAX_COMMANDS + ", is " + value);
        }
        entryCommands = value;
        return this;
    }

    public int entryCommands() {
        return entryCommands;
    }

    /**
     * Sets the ledger parameters that affect results. A new journal stores them permanently; an existing one must have
     * the same.
     *
     * @param value parameters, by their names in the settings
     */
    public JournalContext parameters(final SortedMap<String, String> value) {
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(value));
        return this;
    }

    public SortedMap<String, String> parameters() {
        return parameters;
    }

    /**
     * Sets the id of the machine's current boot. If the last writer was killed in an earlier boot, its unsynced pages
     * may be lost.
     *
     * @param value changes with every boot of the machine
     */
    public JournalContext boot(final String value) {
        boot = value;
        return this;
    }

    public String boot() {
        return boot;
    }

    /**
     * Sets the disk that fsyncs files while the journal runs.
     *
     * @param value tests use other disks than {@link Disk#REAL}
     */
    public JournalContext disk(final Disk value) {
        disk = value;
        return this;
    }

    public Disk disk() {
        return disk;
    }

    /**
     * Sets the receiver of the replay's progress.
     *
     * @param value called after each entry
     */
    public JournalContext progress(final JournalProgress value) {
        progress = value;
        return this;
    }

    public JournalProgress progress() {
        return progress;
    }

    /**
     * Sets the receiver of each file that is written, beginning with the current one.
     *
     * @param value called by the thread that appends, after the preamble and before the next entry; must return quickly
     */
    public JournalContext rollListener(final RollListener value) {
        rollListener = value;
        return this;
    }

    public RollListener rollListener() {
        return rollListener;
    }

    @Override
    protected JournalContext complete() {
        queueSettings();
        if (ringBytes >= ENOUGH_RING_BYTES) {
            ringBytes = Math.max(ringBytes, CommitRing.leastBytes(EntryLayout.maxBytes(entryCommands)));
        }
        CommitRing.recordBytes(EntryLayout.maxBytes(entryCommands), ringBytes);
        return this;
    }

    Path ringFile() {
        return directory.resolve(RingFile.NAME);
    }

    QueueSettings queueSettings() {
        final long least = EntryLayout.maxBytes(entryCommands) * 4L;
        if (blockBytes < least) {
            throw new IllegalArgumentException("block_bytes: must hold four entries of " + entryCommands + " commands, " + least
                + " bytes, is " + blockBytes);
        }
        return new QueueSettings(directory.resolve(QUEUE_DIRECTORY), blockBytes, rollBytes, touchBytes, cachedBytes);
    }
}
