package io.suanpan.replication.service;

import io.suanpan.access.Keys;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.replication.state.SnapshotStream;
import io.suanpan.replication.state.StateStream;
import io.suanpan.replication.wire.EgressMessage;
import io.suanpan.snapshot.SnapshotContext;
import io.suanpan.snapshot.format.Compression;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/** Settings of {@link LedgerService}. Set them, then pass the context to the service; later changes have no effect. */
public final class LedgerServiceContext extends HostContext<LedgerServiceContext> {
    private Keys keys = new Keys();
    private Feed feed = Feed.NONE;
    private SnapshotStream snapshots = new StateStream(Compression.LZ4);
    private long copiedBytes = new SnapshotContext().copiedBytes();
    private int answerQueueBytes = 16 << 20;
    private long checkpointIntervalNs = TimeUnit.SECONDS.toNanos(5);
    private String obstacleToNewBooks;
    private ToIntFunction<Ledger> betweenMessages = ledger -> 0;

    /** Sets the keys with which clients open sessions. By default they need none. */
    public LedgerServiceContext keys(final Keys value) {
        keys = value;
        return this;
    }

    public Keys keys() {
        return keys;
    }

    /**
     * Sets the receiver of applied commands.
     *
     * @param value closed together with the service
     */
    public LedgerServiceContext feed(final Feed value) {
        feed = value;
        return this;
    }

    public Feed feed() {
        return feed;
    }

    /** Sets the reason why this member stops if a cluster begins new books; null, the default, = it takes part. */
    public LedgerServiceContext obstacleToNewBooks(final String value) {
        obstacleToNewBooks = value;
        return this;
    }

    public String obstacleToNewBooks() {
        return obstacleToNewBooks;
    }

    /** Sets the format of the state in snapshots. */
    public LedgerServiceContext snapshots(final SnapshotStream value) {
        snapshots = value;
        return this;
    }

    public SnapshotStream snapshots() {
        return snapshots;
    }

    /** Sets the most memory for what the ledger changes during a snapshot, in bytes. If it is full, commands wait. */
    public LedgerServiceContext copiedBytes(final long value) {
        copiedBytes = value;
        return this;
    }

    public long copiedBytes() {
        return copiedBytes;
    }

    /**
     * Sets the memory for answers that wait for one session. A session that exceeds it is closed.
     *
     * @param value bytes, a multiple of 8; at least two of the longest answers must fit
     */
    public LedgerServiceContext answerQueueBytes(final int value) {
        if (value % Long.BYTES != 0 || value < 2 * EgressMessage.MAX_BYTES) {
            throw new IllegalArgumentException("answer_queue_bytes: must be a multiple of 8 of at least "
                + 2 * EgressMessage.MAX_BYTES + ", is " + value);
        }
        answerQueueBytes = value;
        return this;
    }

    public int answerQueueBytes() {
        return answerQueueBytes;
    }

    /**
     * Sets how often the nodes compare their digests. They do it only while there are commands.
     *
     * @param value nanoseconds of the cluster's time, the same on every node; 0 = never
     */
    public LedgerServiceContext checkpointIntervalNs(final long value) {
        checkpointIntervalNs = notNegative("checkpoint_interval", value);
        return this;
    }

    public long checkpointIntervalNs() {
        return checkpointIntervalNs;
    }

    /**
     * Sets a task that reads the ledger between two messages of the log.
     *
     * @param value returns the amount of work done. Called on the service's thread: it must be short, and must change
     *              nothing
     */
    public LedgerServiceContext betweenMessages(final ToIntFunction<Ledger> value) {
        betweenMessages = value;
        return this;
    }

    public ToIntFunction<Ledger> betweenMessages() {
        return betweenMessages;
    }
}
