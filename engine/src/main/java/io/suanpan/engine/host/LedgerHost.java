package io.suanpan.engine.host;

import io.suanpan.engine.acts.Night;
import io.suanpan.engine.check.VersionCheck;
import io.suanpan.engine.command.CodeNames;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.metrics.ResultCounts;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.ring.OperatorLists;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.engine.state.Lineage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Owner of a ledger and of all that surrounds it, in every role: progress, tasks, local reads, the history and its readers, faults,
 * checkpoints and the read-only gate. The ring, the cluster's service and the standby only supply ordered commands.
 *
 * <p>The thread that applies them calls {@link #start}, and {@link #poll} between two entries. Any thread may call the other methods.
 */
public final class LedgerHost implements Submitter, AutoCloseable {
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final LedgerProgress progress = new LedgerProgress();
    private final BooksCheck booksCheck = new BooksCheck(progress);
    private final ResultCounts results = new ResultCounts();
    private final AtomicReference<Throwable> fault = new AtomicReference<>();
    /** Everybody who may use the history is inside. */
    private final Gate users = new Gate(() -> {});
    private final LedgerTasks tasks;
    private final HistoryReader reader;
    private final LocalReads reads;
    /** Null = the host has not started, or is closed. */
    private Ledger ledger;
    private volatile boolean hasStarted;
    private volatile RecordHistory history;
    private volatile LedgerProgress.Reading atStart = progress.read();
    private volatile CommandSource source;
    private volatile BooleanSupplier isReadOnly = () -> false;
    private volatile boolean numbersReads;
    private volatile IntSupplier maxDaysAhead = () -> DayCuts.DAYS_AHEAD;
    private CompletableFuture<Result> checkpoint;

    /**
     * Creates a host that has no ledger yet.
     *
     * @param openReads most batches of local reads in progress
     * @param pageRows  most rows of their pages, a power of two of at least {@link RowMemory#MAX_PAGE}
     * @param wake      causes a {@link #poll} soon
     * @param idle      idle strategy of the thread that delivers local reads; null = a test delivers them
     */
    public LedgerHost(final int openReads, final int pageRows, final Runnable wake, final IdleStrategy idle) {
        tasks = new LedgerTasks(wake, fault::get);
        reader = new HistoryReader(users, progress, this::history, tasks::await);
        reads = new LocalReads(openReads, pageRows, users, reader, wake, idle);
    }

    /** Sets where {@link #submit} sends batches. Call it before the first. */
    public void source(final CommandSource value) {
        source = value;
    }

    public CommandSource source() {
        return source;
    }

    /** Sets the check whether a disk is almost full. It must return at once. */
    public void readOnly(final BooleanSupplier value) {
        isReadOnly = value;
    }

    /** Returns true if a disk is almost full. */
    public boolean isReadOnly() {
        return isReadOnly.getAsBoolean();
    }

    /** Lets each read take a sequence and a time from now on, as a command does. */
    public void numberReads() {
        numbersReads = true;
    }

    /** Sets the bound that {@link #submit} writes into day-cuts, see {@link DayCuts}; 0 days = none. */
    public void maxDaysAhead(final IntSupplier value) {
        maxDaysAhead = value;
    }

    /**
     * Takes over a ledger.
     *
     * @param records     history that the ledger writes, which this host closes; null = none
     * @param logPosition position of the ledger's state in the cluster's log; 0 = a standalone node
     */
    public void start(final Ledger started, final RecordHistory records, final long logPosition) {
        ledger = started;
        started.timeSamples().onBreak();
        history = records;
        progress.publish(started, logPosition);
        atStart = progress.read();
        hasStarted = true;
        if (records != null) {
            // The ledger would not meet the fault by itself: it may be idle, and batches already fail in the search for their ids.
            records.onFault(cause -> tasks.add(unused -> {
                throw cause;
            }));
        }
    }

    /**
     * Answers some local reads, and runs the tasks that wait. Allocates nothing. An exception is a fault of the node.
     *
     * @return amount of work done
     */
    public int poll() {
        final int read = reads.poll(ledger);
        final int done = tasks.run(ledger);
        if (done > 0) {
            progress.publishAgain(ledger); // a task may have checked the books
        }
        return read + done;
    }

    /**
     * Submits a batch through the read-only gate. The calling thread may read the history; see {@link HistoryReader#submitAtOnce}.
     * Statements come back whole, with the rows that have left memory.
     */
    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        if (!admit(batch)) {
            return Submission.MALFORMED;
        }
        final CommandSource order = source;
        if (progress.lineage().isClosed() && order.isOpen() && Resend.isNeeded(batch.buffer(), batch.operations())) {
            return Submission.READ_ONLY;
        }
        if (isReadOnly() && order.isOpen() && (batch.operations() & Operation.BOOKINGS) != 0) {
            return Submission.READ_ONLY;
        }
        final boolean isRead = LocalReads.areReads(batch) && (!numbersReads || isReadOnly());
        if (!order.isOwnLedger() && !order.follows() && !reader.readAhead(batch)) {
            return Submission.OVERLOADED;
        }
        final ResultHandler whole = order.isOwnLedger() ? handler : reader.completing(batch, handler);
        return isRead ? order.read(batch, whole) : order.submit(batch, whole);
    }

    /** Gives day-cuts their bound. Refuses what the rules do not know, because a cluster would refuse other batches with it. */
    private boolean admit(final CommandBatch batch) {
        final RulesVersion rules = progress.rules();
        if (rules == RulesVersion.NEWEST && (batch.operations() & DayCuts.BIT) == 0) {
            return true;
        }
        final int days = maxDaysAhead.getAsInt();
        for (int i = 0; i < batch.count(); i++) {
            DayCuts.bound(batch.buffer(), i << CommandFrame.SHIFT, days, rules);
        }
        return VersionCheck.refusal(batch, rules) == null;
    }

    /**
     * Answers reads from the ledger's own state, all from the same one. They take no sequence.
     *
     * @return {@link Submission#MALFORMED} if a command is not a read, is linked, or reads an order under rules without orders
     */
    public Submission read(final CommandBatch batch, final ResultHandler handler) {
        if (fault.get() != null) {
            return Submission.STOPPED;
        }
        if (!rules().knows(Operation.LOOKUP_ORDER) && batch.hasOrders()) {
            return Submission.MALFORMED;
        }
        return reader.readAhead(batch) ? reads.submit(batch, handler) : Submission.OVERLOADED;
    }

    /** Runs a short task on the ledger's thread between two entries. An exception of the task is a fault of the node. */
    public void onLedger(final Consumer<Ledger> task) {
        tasks.add(task);
    }

    /**
     * Makes lists for operators.
     *
     * @param user uses the lists on the calling thread, which waits for the ledger's
     * @throws IllegalStateException if the host is closed or stopped by a fault, also during the search
     */
    public void lists(final Consumer<OperatorLists> user) {
        if (!users.enter()) {
            throw HistoryReader.closed();
        }
        try {
            user.accept(new OperatorLists(task -> {
                if (users.isClosed()) {
                    throw HistoryReader.closed();
                }
                tasks.await(task);
            }, this::history));
        } finally {
            users.leave();
        }
    }

    /**
     * Sends a {@code checkpoint} if one is due, so that the journal has digests to which every replay is compared. Only for a
     * standalone node, and one thread at a time: a cluster's checkpoints come from a timer in its log.
     *
     * @param everyCommands commands between two checkpoints; 0 = none are sent
     * @return sequence of the last checkpoint since the start; 0 = none
     */
    public long checkpoint(final long everyCommands) {
        final boolean isAnswered = checkpoint == null || checkpoint.isDone();
        final LedgerProgress.Reading now = progress.read();
        final long last = now.checkpoint() > atStart.sequence() ? now.checkpoint() : 0;
        if (isAnswered && everyCommands > 0 && now.sequence() - Math.max(last, atStart.sequence()) >= everyCommands) {
            checkpoint = OwnCommand.send(source,
                Command.of(Operation.CHECKPOINT).id(last == 0 ? Id128.ZERO : new Id128(now.checkpointDigest(), last)).build());
        }
        return last;
    }

    /** Notes that the ledger must not be used any more. Returns whether this is the first fault, which is the one that counts. */
    public boolean fail(final Throwable cause) {
        final boolean isFirst = fault.compareAndSet(null, cause);
        if (!isFirst) {
            RingFault.suppress(fault.get(), cause);
        }
        return isFirst;
    }

    /** First fault; null = none. */
    public Throwable fault() {
        return fault.get();
    }

    /** Progress of the ledger; all 0 before the start. The thread that applies commands publishes it. */
    public LedgerProgress progress() {
        return progress;
    }

    /** Identity of the ledger, and its last restore. */
    public Lineage lineage() {
        return progress.lineage();
    }

    /** Comparison of the ledger with what clients have seen. */
    public BooksCheck booksCheck() {
        return booksCheck;
    }

    /** Version of the rules that the ledger followed a moment ago. Allocates nothing. */
    public RulesVersion rules() {
        return progress.rules();
    }

    /** Names of ledgers and codes, as they were a moment ago. */
    public CodeNames codeNames() {
        return progress.codeNames();
    }

    /** Notes about the newest nights, oldest first, as they were a moment ago. */
    public List<Night> nights() {
        return progress.nights();
    }

    /** Number of names and owners of accounts. */
    public int accountNames() {
        return progress.accountNames();
    }

    /** Reason why {@link #submit} has refused a batch whose frames are well-formed; null = it has none. */
    public String refusal(final CommandBatch batch) {
        return VersionCheck.refusal(batch, progress.rules());
    }

    /** Whether it has its ledger. */
    public boolean hasStarted() {
        return hasStarted;
    }

    /** Progress with which the ledger started. */
    public LedgerProgress.Reading atStart() {
        return atStart;
    }

    /** Results of the ordered commands. The thread that answers them counts. */
    public ResultCounts results() {
        return results;
    }

    /** Counters of the local reads. */
    public LocalReads reads() {
        return reads;
    }

    /** Reader of the history, and its threads. */
    public HistoryReader reader() {
        return reader;
    }

    /** History of the ledger; null = it has none, has not started, or is closed. */
    public RecordHistory history() {
        return history;
    }

    /**
     * Accepts no more reads, and answers those in progress. Call it when the ledger's thread has ended: the calling thread takes its
     * place. After a fault they are answered as unknown.
     */
    public void drain() {
        users.close();
        boolean isLast = false;
        while (!isLast) {
            isLast = users.isEmptyForEver();
            if (!hasStarted) {
                fail(HistoryReader.closed());
            }
            if (fault.get() == null && ledger != null) {
                pollOrFail();
            } else {
                reads.giveUp(HistoryReader.closed());
            }
            reads.deliverUnlessStarted();
            LockSupport.parkNanos(isLast ? 0 : PAUSE_NS);
        }
        reads.close();
        reader.close();
    }

    private void pollOrFail() {
        try {
            poll();
        } catch (final RuntimeException e) {
            fail(e);
        }
    }

    /** Answers what is in progress, and closes the history. Call it when the ledger's thread has ended. */
    @Override
    public void close() {
        drain();
        if (ledger != null) {
            progress.detach(ledger);
            ledger = null;
        }
        final RecordHistory open = history;
        history = null;
        if (open != null) {
            open.close();
        }
    }
}
