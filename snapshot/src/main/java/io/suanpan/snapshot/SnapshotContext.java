package io.suanpan.snapshot;

import io.suanpan.engine.settings.Context;
import io.suanpan.engine.state.HeapLimit;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.engine.state.StateTable;
import io.suanpan.snapshot.file.SnapshotPhase;
import io.suanpan.snapshot.format.Compression;
import io.suanpan.snapshot.format.SnapshotLayout;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.SystemEpochClock;

/** Settings of snapshots. Set them, then pass the context to the {@link Snapshotter}; later changes have no effect. */
public final class SnapshotContext extends Context<SnapshotContext> {
    /** Smallest memory for blocks that the ledger changes during a snapshot. */
    public static final long LEAST_COPIED_BYTES = 1L << 16;

    private static final int IMAGE_BYTES = Long.BYTES * (1 + StateTable.BLOCK);
    private static final long MOST_COPIED_BYTES = 16L << 30;

    private Compression compression = Compression.LZ4;
    private int pageWords = 1 << 13;
    private long bytesPerSecond = 1L << 30;
    private long copiedBytes = 256L << 20;
    private boolean enlargesCopies;
    private long freeBytes = 1L << 30;
    private int keep = 3;
    private long everyCommands;
    private boolean keepsReplayShort;
    private boolean takesRestartPoints;
    private LongPredicate completeAfter = sequence -> false;
    private long everyMs;
    private boolean atDayCut = true;
    private boolean atShutdown = true;
    private long retryAfterMs = TimeUnit.MINUTES.toMillis(1);
    private EpochClock clock = new SystemEpochClock();
    private Consumer<SnapshotPhase> phaseListener = phase -> {};
    private Runnable whenTaken = () -> {};

    /**
     * Sets the compression of pages.
     *
     * @param value compression
     */
    public SnapshotContext compression(final Compression value) {
        compression = value;
        return this;
    }

    public Compression compression() {
        return compression;
    }

    /**
     * Sets the size of a page.
     *
     * @param value bytes, a power of two from 4 KiB to 1 MiB
     */
    public SnapshotContext pageBytes(final int value) {
        if (Integer.bitCount(value) != 1 || value < SnapshotLayout.MIN_PAGE_WORDS * Long.BYTES
            || value > SnapshotLayout.MAX_PAGE_WORDS * Long.BYTES) {
            throw new IllegalArgumentException("page_bytes: must be a power of two from 4 KiB to 1 MiB, is " + value);
        }
        pageWords = value / Long.BYTES;
        return this;
    }

    /** Size of a page. */
    public int pageWords() {
        return pageWords;
    }

    /**
     * Limits the speed at which a snapshot reads the state while the node works. Pages of zeros do not count. There is
     * no limit at shutdown.
     *
     * @param value bytes of memory per second; 0 = no limit
     */
    public SnapshotContext bytesPerSecond(final long value) {
        bytesPerSecond = notNegative("bytes_per_second", value);
        return this;
    }

    public long bytesPerSecond() {
        return bytesPerSecond;
    }

    /**
     * Sets the memory for blocks that the ledger changes during a snapshot. If it is too small, the snapshot is given
     * up.
     *
     * @param value bytes, 64 KiB to 16 GiB. The first snapshot allocates them, and later ones reuse them
     */
    public SnapshotContext copiedBytes(final long value) {
        if (value < LEAST_COPIED_BYTES || value > MOST_COPIED_BYTES) {
            throw new IllegalArgumentException("copied_bytes: must be 64 KiB to 16 GiB, is " + value);
        }
        copiedBytes = value;
        return this;
    }

    public long copiedBytes() {
        return copiedBytes;
    }

    /** Lets a {@link Snapshotter} double that memory whenever it was too small, up to a quarter of the free heap. */
    public SnapshotContext enlargingCopies() {
        enlargesCopies = true;
        return this;
    }

    boolean mayEnlargeCopiesTo(final long bytes) {
        return enlargesCopies && bytes <= Math.min(MOST_COPIED_BYTES, HeapLimit.freeBytes() / 4);
    }

    /** Creates the memory that all snapshots share, one after the other. */
    public ImageMemory newImageMemory() {
        final long onTheirWay = copiedBytes / 4;
        return new ImageMemory((int) (onTheirWay / IMAGE_BYTES), (int) ((copiedBytes - onTheirWay) / IMAGE_BYTES));
    }

    /**
     * Sets the disk space that a snapshot must leave free for the journal.
     *
     * @param value bytes
     */
    public SnapshotContext freeBytes(final long value) {
        freeBytes = notNegative("free_bytes", value);
        return this;
    }

    public long freeBytes() {
        return freeBytes;
    }

    /**
     * Sets how many snapshots are kept.
     *
     * @param value at least 1
     */
    public SnapshotContext keep(final int value) {
        if (value < 1) {
            throw new IllegalArgumentException("keep: must be at least 1, is " + value);
        }
        keep = value;
        return this;
    }

    public int keep() {
        return keep;
    }

    /**
     * Sets the number of commands after which a snapshot is taken. The reference of a command does not count as another one.
     *
     * @param value commands; 0 = never
     */
    public SnapshotContext everyCommands(final long value) {
        everyCommands = notNegative("every_commands", value);
        return this;
    }

    public long everyCommands() {
        return everyCommands;
    }

    /** Lets the size and the duration of the last snapshot decide after how many commands the next one is due. */
    public SnapshotContext keepingReplayShort() {
        keepsReplayShort = true;
        return this;
    }

    /** Lets most of those snapshots be restart points. The journal is then needed for longer. */
    public SnapshotContext takingRestartPoints() {
        takesRestartPoints = true;
        return this;
    }

    /** Sets a check that asks for a complete snapshot in place of a restart point. It gets the sequence of the last complete one. */
    public SnapshotContext completeAfter(final LongPredicate value) {
        completeAfter = value;
        return this;
    }

    LongPredicate completeAfter() {
        return completeAfter;
    }

    boolean takesRestartPoints() {
        return takesRestartPoints;
    }

    boolean keepsReplayShort() {
        return keepsReplayShort;
    }

    /**
     * Sets the time after which a snapshot is taken, if the state has changed.
     *
     * @param value milliseconds; 0 = never
     */
    public SnapshotContext everyMs(final long value) {
        everyMs = notNegative("every", value);
        return this;
    }

    public long everyMs() {
        return everyMs;
    }

    /**
     * Sets whether a snapshot is taken after each day-cut.
     *
     * @param value true = yes
     */
    public SnapshotContext atDayCut(final boolean value) {
        atDayCut = value;
        return this;
    }

    public boolean atDayCut() {
        return atDayCut;
    }

    /**
     * Sets whether a snapshot is taken at a clean shutdown.
     *
     * @param value true = yes
     */
    public SnapshotContext atShutdown(final boolean value) {
        atShutdown = value;
        return this;
    }

    public boolean atShutdown() {
        return atShutdown;
    }

    /**
     * Sets the pause after a failed snapshot before the next automatic attempt.
     *
     * @param value milliseconds
     */
    public SnapshotContext retryAfterMs(final long value) {
        retryAfterMs = notNegative("retry_after", value);
        return this;
    }

    public long retryAfterMs() {
        return retryAfterMs;
    }

    /**
     * Sets the clock for the dates and the schedule of snapshots.
     *
     * @param value milliseconds since 1970
     */
    public SnapshotContext clock(final EpochClock value) {
        clock = value;
        return this;
    }

    public EpochClock clock() {
        return clock;
    }

    /**
     * Sets the receiver of a snapshot's phases.
     *
     * @param value called on the threads of the snapshot; an exception from it makes the snapshot fail
     */
    public SnapshotContext phaseListener(final Consumer<SnapshotPhase> value) {
        phaseListener = value;
        return this;
    }

    public Consumer<SnapshotPhase> phaseListener() {
        return phaseListener;
    }

    /**
     * Sets the work that follows each snapshot, such as deleting journal files that recovery no longer needs.
     *
     * @param value runs on the thread that took the snapshot; must not wait
     */
    public SnapshotContext whenTaken(final Runnable value) {
        whenTaken = value;
        return this;
    }

    Runnable whenTaken() {
        return whenTaken;
    }
}
