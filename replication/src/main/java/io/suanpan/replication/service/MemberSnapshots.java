package io.suanpan.replication.service;

import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.service.Cluster;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.state.HeapLimit;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.engine.state.StateTable;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.replication.state.RecordingExtension;
import io.suanpan.replication.state.SnapshotStream;
import io.suanpan.snapshot.SnapshotContext;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The service's part of the cluster's snapshots. Commands wait only while the state is captured and Aeron writes its own part. Then
 * a thread appends the state to Aeron's recording, and fsyncs journal and history. It writes the trailer last: without that, the
 * snapshot does not count.
 *
 * <p>The service's thread calls it, unless a method says otherwise. One snapshot is written at a time.
 */
final class MemberSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(MemberSnapshots.class);
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(200);

    /** The memory for changes is at most this part of the tables, and of the free heap. */
    private static final int PART = 4;

    private final LedgerServiceContext context;
    private final Supplier<AeronArchive.Context> archive;
    private final ErrorHandler errorHandler;
    private final AtomicLong finished = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();

    private Ledger ledger;
    private RecordHistory history;
    private HistoryExpiry expiry;
    private ImageMemory memory;
    private long memoryBytes;
    private boolean isCapturing;
    private volatile Thread writer;
    private volatile boolean isWriting;

    MemberSnapshots(final LedgerServiceContext context, final Supplier<AeronArchive.Context> archive, final ErrorHandler errorHandler) {
        this.context = context;
        this.archive = archive;
        this.errorHandler = errorHandler;
    }

    /** Begins with the state from which the member starts. The history may be null. */
    void start(final Ledger started, final RecordHistory records, final long logPosition) {
        ledger = started;
        history = records;
        expiry = records == null ? null : new HistoryExpiry(records, started, logPosition);
        fitMemory();
        if (records != null && started.sequence() > 0 && records.lacksCopy()) { // another member has taken this snapshot
            final Thread thread = new Thread(this::copyHistory, "suanpan-history-copy");
            thread.setDaemon(true);
            thread.start();
            writer = thread;
        }
    }

    /** Takes the memory at the start, so that no snapshot waits for it, and again if the tables have become much larger. */
    private void fitMemory() {
        final long tables = ledger.tables().list().stream().mapToLong(StateTable::words).sum() * Long.BYTES;
        final long wanted = Math.max(SnapshotContext.LEAST_COPIED_BYTES,
            Math.min(context.copiedBytes(), Math.min(tables, HeapLimit.freeBytes()) / PART));
        if (wanted >= 2 * memoryBytes) {
            memory = new SnapshotContext().copiedBytes(wanted).newImageMemory();
            memoryBytes = wanted;
        }
    }

    /**
     * Begins a snapshot, after the last one has ended.
     *
     * @throws io.suanpan.engine.ledger.books.UnbalancedException if debits and credits differ
     */
    void take(final Cluster cluster, final ExclusivePublication publication) {
        cluster.idleStrategy().reset();
        while (isWriting) {
            cluster.idleStrategy().idle();
        }
        poll();
        final Runnable expire = expiry == null ? () -> {} : expiry.afterSnapshot(cluster.logPosition());
        if (ledger.rules().has(RuleChange.SNAPSHOT_IN_BACKGROUND)) {
            begin(new RecordingExtension(cluster.aeron().countersReader(), publication), expire);
            return;
        }
        // Older builds trust every snapshot that Aeron lists.
        final JournalPoint journal = context.feed().fsync(cluster.idleStrategy());
        final boolean isHere = journal != null && journal.nextSequence() == ledger.sequence() + 1;
        context.snapshots().write(ledger, context.ledger().parameters(), isHere ? journal : null, publication, cluster.idleStrategy());
        secureHistory();
        expire.run();
        finished.incrementAndGet();
    }

    private void begin(final RecordingExtension recording, final Runnable expire) {
        fitMemory();
        final Feed.Mark mark = context.feed().mark(ledger.sequence(), ledger.timestamp());
        final SnapshotStream.Captured state = context.snapshots().capture(ledger, context.ledger().parameters(), memory);
        isCapturing = true;
        isWriting = true;
        try {
            final Thread thread = new Thread(() -> write(state, recording, mark, expire), "suanpan-snapshot");
            thread.setDaemon(true);
            thread.start();
            writer = thread;
        } catch (final RuntimeException | Error e) { // the ledger would wait for a reader for ever
            state.close();
            isWriting = false;
            throw e;
        }
    }

    private void write(final SnapshotStream.Captured state, final RecordingExtension recording, final Feed.Mark mark,
        final Runnable expire) {
        final IdleStrategy idle = new SleepingIdleStrategy(PARK_NS);
        try (state; AeronArchive client = AeronArchive.connect(archive.get())) {
            recording.append(client, publication -> {
                try (state) { // after a failure, the ledger must not wait until the recording is cut
                    state.write(mark.point(idle), publication, idle, () -> {
                        mark.fsync(idle);
                        secureHistory();
                    });
                }
            });
            expire.run();
            finished.incrementAndGet();
        } catch (final RuntimeException | OutOfMemoryError e) {
            failed.incrementAndGet();
            errorHandler.onError(new IllegalStateException("the snapshot was not finished, and does not count: " + e.getMessage(), e));
        } finally {
            isWriting = false;
        }
    }

    /** Fsyncs the references, which the log after the snapshot does not have, and copies the history. */
    private void secureHistory() {
        if (history == null) {
            return;
        }
        history.references().fsync();
        copyHistory();
    }

    /** Lets other members and backups begin with the newest snapshot while this member runs. Any thread; copies wait for each other. */
    private void copyHistory() {
        try {
            history.copy();
        } catch (final RuntimeException e) {
            LOG.warn(
                "The history was not copied: {}. To create another member from this one, stop this one first",
                e.getMessage());
        }
    }

    /** Ends the capture of a snapshot that was written. Call it between two messages. */
    void poll() {
        if (isCapturing && !isWriting) {
            isCapturing = false;
            ledger.endCapture();
        }
    }

    /** Number of snapshots whose state is whole. It rises before {@link #isWriting()} ends. Any thread. */
    long finished() {
        return finished.get();
    }

    /** Number of snapshots that were begun and not finished. Any thread. */
    long failed() {
        return failed.get();
    }

    /** Whether a state is being written. Any thread. */
    boolean isWriting() {
        return isWriting;
    }

    /** Waits until no state is being written. Any thread. */
    void await() {
        final Thread last = writer;
        if (last != null) {
            ThreadEnd.await(last);
        }
    }
}
