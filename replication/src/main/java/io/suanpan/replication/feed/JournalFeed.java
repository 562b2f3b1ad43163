package io.suanpan.replication.feed;

import io.suanpan.engine.command.FrameWindow;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.replication.driver.RestingIdleStrategy;
import io.suanpan.replication.service.AppliedHandler;
import io.suanpan.replication.service.Feed;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the journal of a cluster member: one entry for each message of the log, equal on every node.
 *
 * <p>After a restart, the cluster delivers again everything after its snapshot. Entries that the journal already has
 * are not written twice. Their digests are compared with those of the repeated commands, so that a journal of another
 * log is found before anything is appended to it. A journal that ends before the snapshot would have a gap, and is
 * refused.
 *
 * <p>The service's thread calls {@link #start}, {@link #onApplied} and {@link #fsync}; another thread appends. If the
 * journal cannot be written, the node stops.
 */
public final class JournalFeed implements Feed {
    private static final Logger LOG = LoggerFactory.getLogger(JournalFeed.class);
    /** Memory for what waits for the journal: eight of the longest messages. */
    private static final int RING_BYTES = 16 << 20;
    private static final int TAKEN_AT_ONCE = 64;
    private static final long MAX_PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final JournalContext context;
    private final AppliedRing ring = new AppliedRing(RING_BYTES);
    private final JournaledDigests digests = new JournaledDigests();
    private final IdleStrategy idle = new BackoffIdleStrategy(100, 10, TimeUnit.MICROSECONDS.toNanos(1), MAX_PARK_NS);
    private final AppliedHandler append = this::append;
    private final Thread thread = new Thread(this::run, "suanpan-journal-feed");
    private ChronicleCommandLog log;
    private long journaled;
    private JournalPoint synced; // published by fsyncWanted
    private long fsyncAfter; // published by fsyncWanted
    private volatile boolean fsyncWanted;
    private volatile JournalMark mark;
    private volatile long appended;
    private volatile boolean closing;
    private volatile Throwable failure;

    private final class JournalMark implements Mark {
        private final long sequence;
        private final long timestamp;
        private volatile JournalPoint point;

        JournalMark(final long sequence, final long timestamp) {
            this.sequence = sequence;
            this.timestamp = timestamp;
        }

        @Override
        public JournalPoint point(final IdleStrategy waiting) {
            if (sequence < journaled) {
                return pointInFiles();
            }
            waiting.reset();
            while (point == null) {
                await(waiting);
            }
            return point;
        }

        /** After a restart the journal is ahead of the ledger. Its next entry has the link. */
        private JournalPoint pointInFiles() {
            try (JournalReader reader = JournalReader.open(context.directory(), sequence + 1, sequence + 1)) {
                if (!reader.next() || reader.entry().firstSequence() != sequence + 1) {
                    throw new IllegalStateException("the journal has no entry that begins with sequence " + (sequence + 1));
                }
                return new JournalPoint(sequence + 1, timestamp, reader.entry().chain());
            }
        }

        /** Most bytes are synced on the calling thread, so that appends wait only for the last few. */
        @Override
        public void fsync(final IdleStrategy waiting) {
            log.fsyncCommitted();
            JournalFeed.this.fsync(sequence, waiting);
        }
    }

    /** Creates a feed for the journal of a context. */
    public JournalFeed(final JournalContext context) {
        this.context = context;
        thread.setDaemon(true);
    }

    @Override
    public void start(final long sequence, final long digest) {
        log = ChronicleCommandLog.open(context.conclude().followingLog());
        replay(sequence);
        journaled = log.lastSequence();
        appended = journaled;
        thread.start();
    }

    /** Reads the digests of the entries after the state. Fails if the journal ends before it, because there would be a gap. */
    private void replay(final long after) {
        boolean replayed = false;
        try {
            log.replay(after, (frames, digestSequence, named, bookDate) -> digests.add(frames, digestSequence, named));
            replayed = true;
        } finally {
            if (!replayed) {
                log.close();
            }
        }
    }

    @Override
    public void onApplied(
        final FrameWindow frames, final long digestSequence, final long digest, final int bookDate, final long logPosition) {
        final long last = digestSequence + frames.count();
        if (digestSequence < journaled) {
            final String fault = last > journaled ? "a message from sequence " + (digestSequence + 1) + " to " + last
                + " follows, but the journal ends at " + journaled : digests.fault(frames, digestSequence, digest);
            if (fault != null) {
                throw new IllegalStateException("the journal does not belong to this cluster's log: " + fault);
            }
            return;
        }
        requireHealthy();
        idle.reset();
        while (!ring.offer(frames, digestSequence, digest, bookDate, logPosition)) {
            await(idle);
        }
    }

    @Override
    public JournalPoint fsync(final IdleStrategy waiting) {
        return fsync(Long.MAX_VALUE, waiting);
    }

    private JournalPoint fsync(final long sequence, final IdleStrategy waiting) {
        requireHealthy();
        fsyncAfter = sequence;
        fsyncWanted = true;
        waiting.reset();
        while (fsyncWanted) {
            await(waiting);
        }
        return synced;
    }

    @Override
    public Mark mark(final long sequence, final long timestamp) {
        final JournalMark next = new JournalMark(sequence, timestamp);
        mark = next;
        return next;
    }

    private void await(final IdleStrategy waiting) {
        requireHealthy();
        if (Thread.currentThread().isInterrupted()) {
            throw new AgentTerminationException("interrupted before the journal was ready");
        }
        waiting.idle();
    }

    @Override
    public void requireHealthy() {
        final Throwable cause = failure;
        if (cause != null) {
            throw new IllegalStateException("the journal cannot be written: " + cause.getMessage(), cause);
        }
    }

    /** Last sequence that the journal has. Any thread. */
    public long appended() {
        return appended;
    }

    private void run() {
        final IdleStrategy idling = new RestingIdleStrategy(new SleepingIdleStrategy(MAX_PARK_NS)); // no answer waits for this thread
        try {
            while (true) {
                final boolean last = closing;
                final int work = doWork();
                if (last && work == 0) {
                    return;
                }
                idling.idle(work);
            }
        } catch (final RuntimeException | Error e) {
            LOG.error("The journal cannot be written after sequence {}, so this member stops: {}", appended, e.getMessage(), e);
            failure = e;
        }
    }

    private int doWork() {
        // Read this first: the ring now contains everything that was passed on before the request.
        final boolean fsync = fsyncWanted;
        final int runs = ring.take(append, TAKEN_AT_ONCE);
        if (runs > 0) {
            log.commit();
            appended = log.lastSequence();
        }
        noteMark();
        if (fsync && (runs == 0 || appended >= fsyncAfter)) {
            log.fsync();
            synced = log.point();
            fsyncWanted = false;
        }
        return runs + log.doDeferredWork();
    }

    private void append(
        final FrameWindow frames, final long digestSequence, final long digest, final int bookDate, final long logPosition) {
        noteMark();
        log.append(frames, digestSequence, digest, bookDate, logPosition);
    }

    private void noteMark() {
        final JournalMark wanted = mark;
        if (wanted != null && wanted.point == null && log.lastSequence() == wanted.sequence) {
            wanted.point = log.point();
        }
    }

    @Override
    public void close() {
        closing = true;
        if (log == null) {
            return;
        }
        try {
            thread.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return; // the thread must not be interrupted in an entry; the end of the process releases the lock
        }
        log.close();
    }
}
