package io.suanpan.replication.upkeep;

import io.suanpan.engine.api.Internal;
import io.suanpan.engine.settings.Context;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Settings for automatic cluster snapshots, and for how many snapshots and how much of the log are kept. Set them, then
 * pass the context on.
 */
public final class UpkeepContext extends Context<UpkeepContext> {
    private static final int MOST_SEGMENT_BYTES = 1 << 30;

    private long everyCommands;
    private long everyNs;
    private long retryNs = TimeUnit.MINUTES.toNanos(1);
    private int keep = 2;
    private boolean purges;
    private int segmentBytes = 128 << 20;
    private LongSupplier roomBytes = () -> Long.MAX_VALUE;

    /**
     * Sets the number of commands after which the leader requests a snapshot.
     *
     * @param value commands since the last snapshot; 0 = never
     */
    public UpkeepContext everyCommands(final long value) {
        everyCommands = notNegative("every_commands", value);
        return this;
    }

    public long everyCommands() {
        return everyCommands;
    }

    /**
     * Sets the time after which the leader requests a snapshot, if there were any commands.
     *
     * @param value nanoseconds since the last snapshot; 0 = never
     */
    public UpkeepContext everyNs(final long value) {
        everyNs = value;
        return this;
    }

    public long everyNs() {
        return everyNs;
    }

    /** Sets the pause after a failed snapshot before the leader requests another, in nanoseconds. */
    public UpkeepContext retryNs(final long value) {
        retryNs = value;
        return this;
    }

    public long retryNs() {
        return retryNs;
    }

    /**
     * Sets how many snapshots are kept, at least 1. The log after the oldest of them is kept too, so that a member can
     * start from each.
     */
    public UpkeepContext keep(final int value) {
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
     * Sets whether the leader purges the log automatically. The other members always follow the leader's purges.
     *
     * @param value false = only on request
     */
    public UpkeepContext purges(final boolean value) {
        purges = value;
        return this;
    }

    public boolean purges() {
        return purges;
    }

    /** Sets the source of the space that the disk has left. A leader keeps at most that much log for members that are down. */
    @Internal
    public UpkeepContext roomBytes(final LongSupplier value) {
        roomBytes = value;
        return this;
    }

    @Internal
    public LongSupplier roomBytes() {
        return roomBytes;
    }

    /**
     * Sets the size of the log's files. A purge deletes complete files. An existing log keeps its size.
     *
     * @param value bytes, a power of two; at least the log's term length
     */
    public UpkeepContext segmentBytes(final int value) {
        segmentBytes = value;
        return this;
    }

    public int segmentBytes() {
        return segmentBytes;
    }

    /**
     * Checks the settings that depend on the log's term length.
     *
     * @throws IllegalArgumentException if they do not fit; names a setting and the rule
     */
    public UpkeepContext complete(final int termBytes) {
        if (Integer.bitCount(segmentBytes) != 1 || segmentBytes < termBytes || segmentBytes > MOST_SEGMENT_BYTES) {
            throw new IllegalArgumentException("segment_bytes: must be a power of two up to 1 GiB that holds a term, is " + segmentBytes);
        }
        return this;
    }
}
