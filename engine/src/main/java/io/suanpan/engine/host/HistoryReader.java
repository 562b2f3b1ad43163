package io.suanpan.engine.host;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.past.PastStatements;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Reader of a ledger's history, with the only threads of a node that wait for it. They search old ids for event loops, complete
 * statements, and find references. Statements get a quarter of the threads at most, so that payments always find one. Thread-safe.
 */
public final class HistoryReader {
    private static final int THREADS = 16;
    private static final long CATCH_UP_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long CATCH_UP_PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final int STATEMENTS = 1 << Operation.ACCOUNT_TRANSFERS.number() | 1 << Operation.ACCOUNT_BALANCES.number();

    private final Gate users;
    private final LedgerProgress progress;
    private final Supplier<RecordHistory> history;
    private final Consumer<Consumer<Ledger>> onLedger;
    private final Queue<Runnable> longReads = new ConcurrentLinkedQueue<>();
    private final Semaphore longReaders = new Semaphore(THREADS / 4);
    /** The ports limit its queue. It ends after the last user, so it discards only readers that would find no task. */
    private final ExecutorService threads = new ThreadPoolExecutor(THREADS, THREADS, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
        task -> {
            final Thread thread = new Thread(task, "suanpan-history-reader");
            thread.setDaemon(true);
            return thread;
        }, new ThreadPoolExecutor.DiscardPolicy());

    HistoryReader(
        final Gate users, final LedgerProgress progress, final Supplier<RecordHistory> history, final Consumer<Consumer<Ledger>> onLedger) {
        this.users = users;
        this.progress = progress;
        this.history = history;
        this.onLedger = onLedger;
    }

    /** Submits a batch of an event loop. Returns null if that could wait for the disk: nothing was submitted then. */
    public Submission submitAtOnce(final Submitter target, final CommandBatch batch, final ResultHandler handler) {
        return PreparedBatch.submitAtOnce(target, batch, handler);
    }

    /**
     * Brings the old records of a batch into the history's cache, so that the ledger's thread need not wait for the disk.
     *
     * @return false = that needs the disk, and the caller is inside {@link #submitAtOnce}. It must not submit the batch
     */
    public boolean readAhead(final CommandBatch batch) {
        if (history.get() == null || !PreparedBatch.needsSearch(batch, progress.pastNs()) || !users.enter()) {
            return true;
        }
        boolean isPutOff = false;
        try (PreparedBatch prepared = PreparedBatch.of(batch, progress.hasOlderRecords())) {
            try {
                prepared.search(history.get(), progress.lastToSearch());
            } finally {
                isPutOff = prepared.isPutOff(); // also after an error, or the batch would be submitted twice
            }
        } catch (final RuntimeException ignored) {
            // The ledger's thread gets the same error, and reports it.
        } finally {
            users.leave();
        }
        return !isPutOff;
    }

    /**
     * Searches the old records of a batch now, and runs a task that submits it later. So several threads can search at once, and still
     * submit in order. Only for a task of {@link #run}.
     *
     * @return true if it has found a record
     */
    public boolean searchBefore(final CommandBatch batch, final Runnable submitting) {
        final RecordHistory past = history.get();
        if (past == null || !PreparedBatch.needsSearch(batch, progress.pastNs())) {
            submitting.run();
            return false;
        }
        try (PreparedBatch prepared = PreparedBatch.of(batch, progress.hasOlderRecords())) {
            try {
                prepared.search(past, progress.lastToSearch());
                prepared.keepFor(batch);
            } catch (final RuntimeException ignored) {
                // The submission searches again, and reports the error.
            }
            final boolean isFound = !prepared.records().isEmpty();
            submitting.run();
            return isFound;
        }
    }

    /** Lets the calling thread read the history, if there is one. Returns false if the node is closed. */
    public boolean read(final Consumer<RecordHistory> reading) {
        if (!users.enter()) {
            return false;
        }
        try {
            if (history.get() != null) {
                reading.accept(history.get());
            }
            return true;
        } finally {
            users.leave();
        }
    }

    /**
     * Runs a task that reads the history for a payment. The history stays open until it ends.
     *
     * @return false = the node is closed, and the task does not run
     */
    public boolean run(final Runnable task) {
        if (!users.enter()) {
            return false;
        }
        threads.execute(() -> {
            try {
                task.run();
            } finally {
                users.leave();
            }
        });
        return true;
    }

    /** As {@link #run}, for a read that can take long. The task must not throw an exception. */
    public boolean runLong(final Runnable task) {
        if (!users.enter()) {
            return false;
        }
        addLong(task);
        return true;
    }

    /** Adds the task of somebody who has entered the gate, and leaves the gate after it. */
    private void addLong(final Runnable task) {
        longReads.add(task);
        nextLong();
    }

    private void nextLong() {
        if (!longReads.isEmpty() && longReaders.tryAcquire()) {
            threads.execute(() -> {
                final Runnable task = longReads.poll();
                try {
                    if (task != null) {
                        task.run();
                    }
                } finally {
                    longReaders.release();
                    nextLong();
                    if (task != null) {
                        users.leave();
                    }
                }
            });
        }
    }

    /** Whether pages among the ledger's own results lack rows that the history has. */
    public boolean lacksRows(final ResultBatch results) {
        return history.get() != null && PastStatements.areNeeded(results);
    }

    /** Handler that completes the statements which the leader answers with the rows that it has in memory. */
    ResultHandler completing(final CommandBatch batch, final ResultHandler handler) {
        return (batch.operations() & STATEMENTS) == 0 ? handler : new ResultHandler() {
            @Override
            public void onResults(final ResultBatch results) {
                if (PastStatements.areNeeded(results)) {
                    complete(results, handler);
                } else {
                    handler.onResults(results);
                }
            }

            @Override
            public void onUnknown(final Throwable cause) {
                handler.onUnknown(cause);
            }
        };
    }

    /** Adds the rows that have left memory to the pages among results, and answers on another thread. Copies the results. */
    public void complete(final ResultBatch results, final ResultHandler handler) {
        if (users.enter()) {
            completeInside(results, handler);
        } else {
            handler.onUnknown(closed());
        }
    }

    /** As {@link #complete}, for somebody who has entered the gate. Leaves it after the answer. */
    void completeInside(final ResultBatch results, final ResultHandler handler) {
        final ResultBatch fromMemory = results.copy();
        addLong(() -> {
            final ResultBatch whole;
            try {
                awaitStateOf(fromMemory);
                final RecordHistory past = history.get();
                whole = past == null ? fromMemory : new PastStatements(past, onLedger).continued(fromMemory);
            } catch (final Throwable e) { // also an Error: the client waits for its answer
                handler.onUnknown(e);
                return;
            }
            handler.onResults(whole);
        });
    }

    /** Waits until the ledger has applied the commands that a leader has answered. Only then the history has their past. */
    private void awaitStateOf(final ResultBatch results) {
        final long sequence = IntStream.range(0, results.count()).mapToLong(results::sequence).max().orElseThrow();
        final long startNs = System.nanoTime();
        while (progress.read().sequence() < sequence) {
            if (users.isClosed() || System.nanoTime() - startNs > CATCH_UP_NS) {
                throw new IllegalStateException("this member is too far behind the leader to complete a statement");
            }
            LockSupport.parkNanos(CATCH_UP_PAUSE_NS);
        }
    }

    public static IllegalStateException closed() {
        return new IllegalStateException("the node is closed");
    }

    /** Ends the threads, when the gate is empty for ever. */
    void close() {
        threads.shutdown();
    }
}
