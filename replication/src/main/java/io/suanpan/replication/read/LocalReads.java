package io.suanpan.replication.read;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameCheck;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.metrics.ResultCounts;
import io.suanpan.engine.ring.OperatorLists;
import io.suanpan.engine.ring.PastStatements;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.engine.ring.ThreadEnd;
import io.suanpan.replication.driver.RestingIdleStrategy;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads of a member's own state. The cluster has agreed on everything that they return, but the member may lag behind:
 * results carry the sequence and timestamp of the last command that it had applied.
 *
 * <p>Any thread may call {@link #submit}. The service's thread {@linkplain #poll polls} between two messages of the
 * log, with a limited number of reads and rows each time, so that neither delays the other for long; it allocates
 * nothing and calls no handler. A thread of this object delivers the answers in the order of the reads, and sleeps
 * while there are none. The number of reads in progress is limited.
 *
 * <p>Pages that need older rows than the ledger has in memory come later: other threads read the member's history for
 * them, so that no other read waits for the disk.
 */
public final class LocalReads implements Submitter, AutoCloseable {
    /** Most reads between two messages, and the rows after which no further one is begun. */
    static final int MOST_READS = 64;
    static final int MOST_ROWS = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(LocalReads.class);
    private static final long PAUSE_NS = 1_000;
    private static final long CATCH_UP_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long CATCH_UP_PAUSE_NS = 200_000;
    private static final int HISTORY_THREADS = 4;

    private final int capacity;
    private final Supplier<RecordHistory> history;
    private final Runnable wake;
    private final RowMemory rows;
    private final ResultBatch results;
    private final ManyToOneConcurrentArrayQueue<LocalRead> asked;
    private final OneToOneConcurrentArrayQueue<LocalRead> read;
    /** At most one for each thread that reads the history or makes a list. */
    private final Queue<LedgerTask> tasks = new ConcurrentLinkedQueue<>();
    private final ExecutorService historyThreads = Executors.newFixedThreadPool(HISTORY_THREADS, task -> {
        final Thread reader = new Thread(task, "suanpan-reads-history");
        reader.setDaemon(true);
        return reader;
    });
    private final AtomicInteger underWay = new AtomicInteger();
    private final AtomicLong overloaded = new AtomicLong();
    private final AtomicLong answered = new AtomicLong();
    private final ResultCounts counts = new ResultCounts();
    private volatile boolean closed;
    private Thread thread;

    /** Task for the service's thread, and whether it is done. */
    private record LedgerTask(Consumer<Ledger> work, CompletableFuture<Void> done) {
        /** Runs the task. An exception goes to the thread that waits, because the log must continue. */
        void run(final Ledger ledger) {
            try {
                work.accept(ledger);
                done.complete(null);
            } catch (final RuntimeException e) {
                done.completeExceptionally(e);
            }
        }
    }

    /**
     * Allocates the memory. Answers begin after {@link #start}.
     *
     * @param capacity most batches of reads in progress
     * @param pageRows most rows of pages in progress, a power of two of at least {@link RowMemory#MAX_PAGE}
     * @param history  gives the history of the ledger, which must stay open until {@link #close} returns; it gives null if
     *                 there is none, and pages then have {@code truncatedAt}
     */
    public LocalReads(final int capacity, final int pageRows, final Supplier<RecordHistory> history) {
        this(capacity, pageRows, history, RestingIdleStrategy::wake);
    }

    /** Creates reads for a ledger whose thread polls only on request: {@code wake} must cause one {@link #poll}. */
    public LocalReads(final int capacity, final int pageRows, final Supplier<RecordHistory> history, final Runnable wake) {
        this.wake = wake;
        this.capacity = capacity;
        this.history = history;
        this.rows = new RowMemory(pageRows);
        this.results = new ResultBatch(rows);
        this.asked = new ManyToOneConcurrentArrayQueue<>(capacity + 1);
        this.read = new OneToOneConcurrentArrayQueue<>(capacity + 1);
    }

    /**
     * Starts the thread that delivers answers. Call it once.
     *
     * @param idle idle strategy while reads are in progress
     */
    public void start(final IdleStrategy idle) {
        thread = new Thread(() -> run(idle), "suanpan-reads");
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Submits reads, to be answered together from one state.
     *
     * @param batch   reads only, none linked; the caller's again when this returns
     * @param handler called exactly once, on a thread of this object, if the batch was accepted
     * @return {@link Submission#MALFORMED} if a command is not a read, or is linked
     */
    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        if (!areReads(batch)) {
            return Submission.MALFORMED;
        }
        if (underWay.incrementAndGet() > capacity) {
            underWay.decrementAndGet();
            overloaded.incrementAndGet();
            return Submission.OVERLOADED;
        }
        if (closed) {
            underWay.decrementAndGet();
            return Submission.STOPPED;
        }
        asked.offer(new LocalRead(batch, handler)); // has room for all reads in progress
        wake.run();
        LockSupport.unpark(thread);
        return Submission.ACCEPTED;
    }

    private static boolean areReads(final CommandBatch batch) {
        for (int i = 0; i < batch.count(); i++) {
            final int offset = i << CommandFrame.SHIFT;
            if (FrameCheck.fault(batch.buffer(), offset, CommandFrame.BYTES) != null
                || !Operation.isRead(CommandFrame.operation(batch.buffer(), offset))
                || (CommandFrame.flags(batch.buffer(), offset) & TransferFlags.LINKED) != 0) {
                return false;
            }
        }
        return batch.count() > 0;
    }

    /**
     * Answers some of the waiting reads. On the service's thread, between two messages.
     *
     * @param ledger ledger of the service
     * @return number of answered reads and of tasks for pages from the history
     */
    public int poll(final Ledger ledger) {
        final long firstRow = rows.next();
        int done = 0;
        while (done < MOST_READS && rows.next() - firstRow < MOST_ROWS) {
            final LocalRead next = asked.poll();
            if (next == null) {
                break;
            }
            next.read(ledger, rows, counts);
            done += next.count();
            read.offer(next); // has room for all reads in progress
        }
        final LedgerTask task = tasks.poll();
        if (task == null) {
            return done;
        }
        task.run(ledger);
        return done + 1;
    }

    /**
     * Makes lists for operators from the member's own state.
     *
     * @param reader uses the lists on the calling thread, which waits for the service's thread
     * @throws RuntimeException if the member is closed, also during the search
     */
    public void lists(final Consumer<OperatorLists> reader) {
        underWay.incrementAndGet(); // close() waits for it, and the history stays open until then
        try {
            if (closed) {
                throw closed();
            }
            reader.accept(new OperatorLists(this::onLedger, history));
        } finally {
            underWay.decrementAndGet();
        }
    }

    private void run(final IdleStrategy idle) {
        while (!closed) {
            final int work = handOver();
            if (work == 0 && underWay.get() == 0) {
                LockSupport.park(this);
            } else {
                idle.idle(work);
            }
        }
        finish();
    }

    /** Delivers answers, except those that need the history. */
    int handOver() {
        int done = 0;
        for (LocalRead next = read.poll(); next != null; next = read.poll()) {
            final RecordHistory past = next.wrap(results) ? history.get() : null;
            if (past == null) {
                answer(next, results);
                rows.free(results);
                underWay.decrementAndGet();
            } else {
                final LocalRead paged = next;
                final ResultBatch copy = results.copy();
                rows.free(results);
                historyThreads.execute(() -> complete(paged, copy, past));
            }
            done++;
        }
        return done;
    }

    private void answer(final LocalRead next, final ResultBatch batch) {
        answered.incrementAndGet();
        try {
            next.answer(batch);
        } catch (final RuntimeException e) {
            LOG.error("The handler of a read threw an exception", e);
        }
    }

    /** Adds the rows that only the history has, and delivers the answer. On a thread that may wait for the disk. */
    private void complete(final LocalRead next, final ResultBatch fromMemory, final RecordHistory past) {
        try {
            ResultBatch batch = fromMemory;
            try {
                batch = new PastStatements(past, this::onLedger).continued(fromMemory);
            } catch (final Throwable e) { // also an Error: the client waits for its answer
                next.fail(e);
            }
            answer(next, batch);
        } finally {
            underWay.decrementAndGet();
        }
    }

    /** Adds the rows that only the history has to an answer of the leader, and delivers it on another thread. */
    public void addOldRows(final ResultBatch ofLeader, final ResultHandler handler) {
        if (underWay.incrementAndGet() > capacity || closed) {
            underWay.decrementAndGet();
            handler.onUnknown(closed ? closed() : new IllegalStateException("this member has too many open reads"));
            return;
        }
        historyThreads.execute(() -> {
            final ResultBatch whole;
            try {
                awaitStateOf(ofLeader);
                whole = new PastStatements(history.get(), this::onLedger).continued(ofLeader);
            } catch (final Throwable e) { // also an Error: the client waits for its answer
                handler.onUnknown(e);
                return;
            } finally {
                underWay.decrementAndGet();
            }
            handler.onResults(whole);
        });
    }

    /** Waits until this member has applied the commands that the leader has answered. Only then its history has their past. */
    private void awaitStateOf(final ResultBatch ofLeader) {
        final FrameWindow frames = ofLeader.frames();
        final long sequence = IntStream.range(0, frames.count()).mapToLong(i -> ResultFrame.sequence(frames.buffer(), frames.offset(i)))
            .max().orElseThrow();
        final long startNs = System.nanoTime();
        final AtomicLong applied = new AtomicLong();
        while (System.nanoTime() - startNs < CATCH_UP_NS) {
            onLedger(ledger -> applied.set(ledger.sequence()));
            if (applied.get() >= sequence) {
                return;
            }
            LockSupport.parkNanos(CATCH_UP_PAUSE_NS);
        }
        throw new IllegalStateException("this member is too far behind the leader to complete a statement");
    }

    /** Runs a task on the service's thread between two messages, and returns when it is done. */
    private void onLedger(final Consumer<Ledger> work) {
        final LedgerTask task = new LedgerTask(work, new CompletableFuture<>());
        tasks.add(task);
        wake.run();
        task.done.join();
    }

    /** Answers the remaining reads after the last poll. */
    private void finish() {
        while (underWay.get() > 0) {
            handOver();
            final LocalRead left = asked.poll();
            final LedgerTask task = tasks.poll();
            if (left != null) {
                left.giveUp(closed());
                underWay.decrementAndGet();
            }
            if (task != null) {
                task.done.completeExceptionally(closed());
            }
            if (left == null && task == null) {
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
        historyThreads.shutdown();
    }

    private static IllegalStateException closed() {
        return new IllegalStateException("this member is closed");
    }

    /** Batches that were refused because too many were in progress. Any thread. */
    public long overloaded() {
        return overloaded.get();
    }

    /** Results of the reads. Any thread. */
    public ResultCounts results() {
        return counts;
    }

    /** Batches that were answered. Any thread. */
    public long answered() {
        return answered.get();
    }

    /**
     * Accepts no more reads, delivers the existing answers, and answers the rest as unknown. Call it when the service's
     * thread has ended.
     */
    @Override
    public void close() {
        closed = true;
        if (thread == null) {
            finish();
            return;
        }
        LockSupport.unpark(thread);
        ThreadEnd.await(thread);
    }
}
