package io.suanpan.engine.ring;

import com.lmax.disruptor.Sequence;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerMemory;
import io.suanpan.engine.log.CommandLog;
import io.suanpan.engine.metrics.ResultCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.concurrent.IdleStrategy;

/**
 * Pipeline of the engine: batches enter through {@link Ingress}, are numbered, journaled and applied, and leave through
 * {@link Egress}. It uses one thread or three.
 *
 * <p>If a stage throws an exception, the ring stops: the gate closes, the other stages end, and every accepted batch
 * without an answer is answered as unknown. Thread-safe.
 */
public final class Ring implements AutoCloseable {
    private static final int TASK_CHECK_MS = 10;

    private final Ledger ledger;
    private final CommandLog log;
    private final RingSettings settings;
    private final AtomicReference<Throwable> fault = new AtomicReference<>();
    private final RingMemory memory;
    private final Ingress ingress;
    private final Egress egress;
    private final Recaller recaller;
    private final LedgerProgress progress = new LedgerProgress();
    private final LedgerTasks tasks = new LedgerTasks(progress);
    private final List<StageThread> threads = new ArrayList<>();
    private final Gate gate = new Gate(() -> threads.forEach(StageThread::wake));
    private final Sequence answered = new Sequence();
    private boolean isLogClosed;

    /**
     * Creates the stages and starts their threads.
     *
     * @param ledger   ledger before the first command; only the ring may use it from now on
     * @param log      log after its replay, which the ring closes
     * @param settings concluded settings
     */
    public Ring(final Ledger ledger, final CommandLog log, final RingSettings settings) {
        this.ledger = ledger;
        this.log = log;
        this.settings = settings;
        final Runnable ringFirst = () -> threads.get(0).wake();
        this.memory = new RingMemory(settings.commands(), ringFirst);
        this.ingress = new Ingress(memory, gate, progress::rules, settings.claimTimeoutNs());
        this.recaller = settings.history() == null ? null : new Recaller(settings.history(), progress, ingress, this::awaitLedger);
        this.egress = new Egress(memory, ledger.rows(), recaller);
        progress.publish(ledger, 0);
        final EntryIntake intake = new EntryIntake(
            memory, settings.clock(), settings.entryCommands(), settings.intervalNs(), ledger.sequence(), ledger.timestamp(), ledger.rules());
        switch (settings.threadingMode()) {
            case SHARED -> shared(intake);
            case DEDICATED -> dedicated(intake);
        }
        memory.slots.addGatingSequences(answered);
        threads.forEach(StageThread::start);
        if (settings.history() != null) {
            // The ledger would not meet the fault by itself: batches already fail in the search for their ids.
            settings.history().onFault(cause -> onLedger(unused -> {
                throw cause;
            }));
        }
    }

    private void shared(final EntryIntake intake) {
        add(new SharedStage(memory, answered, intake, log, ledger, progress, tasks, egress, settings.history()));
    }

    private void dedicated(final EntryIntake intake) {
        final Sequence durable = new Sequence();
        final Sequence applied = new Sequence();
        add(new JournalStage(memory, durable, () -> threads.get(1).wake(), intake, log, progress));
        add(new LedgerStage(memory, memory.slots.newBarrier(durable), applied, () -> threads.get(2).wake(),
            ledger, progress, tasks));
        add(new EgressStage(memory.slots.newBarrier(applied), answered, egress));
    }

    private void add(final Stage stage) {
        final IdleStrategy idle = settings.idleStrategy() == null ? new Doorbell() : settings.idleStrategy().get();
        final int index = threads.size();
        final int core = index < settings.cores().size() ? settings.cores().get(index) : -1;
        threads.add(new StageThread(this, stage, idle, () -> {
            if (core >= 0) {
                settings.pinning().accept(core);
            }
        }));
    }

    /**
     * Submits a batch. Thread-safe. If the ring is full, waits at most for the claim timeout. Allocates and reads the disk
     * only if it must search the history.
     *
     * @param batch   the commands; you may reuse the batch when this method returns
     * @param handler called exactly once, if the batch was accepted
     * @return whether the batch was accepted
     */
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        return recaller == null ? ingress.submit(batch, handler) : recaller.submit(batch, handler);
    }

    /**
     * Runs a task on the ledger's thread between two entries. All commands wait for it, so it must be short. It must
     * not throw an exception, because that stops the ring. If a fault stops the ring before, the task never runs.
     *
     * @param task the task
     * @return false = the ring is closed, and the task will never run
     */
    public boolean onLedger(final Consumer<Ledger> task) {
        if (gate.isClosed()) {
            return false;
        }
        tasks.add(task);
        threads.forEach(StageThread::wake);
        return true;
    }

    /**
     * Makes lists for operators. The ring and its history stay open meanwhile; a close ends the search.
     *
     * @param reader uses the lists on the calling thread, which must not be one of the ring's
     * @throws IllegalStateException if the ring is closed or stopped by a fault, also during the search
     */
    public void lists(final Consumer<OperatorLists> reader) {
        if (!gate.enter()) {
            throw new IllegalStateException("the node is closed");
        }
        try {
            reader.accept(new OperatorLists(task -> {
                if (gate.isClosed()) {
                    throw new IllegalStateException("the node is being closed");
                }
                awaitLedger(task);
            }, settings::history));
        } finally {
            gate.leave();
        }
    }

    /**
     * Runs a task on the ledger's thread, and returns when it is done. Also works while the ring closes, because
     * accepted batches may need it.
     */
    private void awaitLedger(final Consumer<Ledger> task) {
        final CountDownLatch done = new CountDownLatch(1);
        tasks.add(applied -> {
            task.accept(applied);
            done.countDown();
        });
        threads.forEach(StageThread::wake);
        try {
            while (!done.await(TASK_CHECK_MS, TimeUnit.MILLISECONDS)) {
                if (fault.get() != null) {
                    throw new IllegalStateException("the node has stopped", fault.get());
                }
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the read was interrupted", e);
        }
    }

    /** Whether batches are accepted; false once closed or stopped by a fault. */
    public boolean isOpen() {
        return !gate.isClosed();
    }

    /** Fault that stopped the ring; null = none. */
    public Throwable fault() {
        return fault.get();
    }

    /** Number of batches that were refused because there was no room. */
    public long overloaded() {
        return ingress.overloaded();
    }

    /** Accepted commands without an answer. Decreases just before an answer is passed on. */
    public long inFlight() {
        return Math.max(0, memory.slots.getCursor() - egress.answered());
    }

    /**
     * Reads the progress of the ledger. The effect of a command is visible here before its answer leaves.
     *
     * @return values that belong together
     */
    public LedgerProgress.Reading ledger() {
        return progress.read();
    }

    /** Results that were answered. A result counts before its answer leaves. */
    public ResultCounts results() {
        return egress.counts();
    }

    /** Memory of the ledger's tables. */
    public LedgerMemory memory() {
        return progress.memory();
    }

    /**
     * Closes the ring: accepts no more batches, answers the accepted ones, ends the stages, passes the ledger to
     * {@code onDrained}, and closes the log. Returns when all of this is done, also to further callers. A handler
     * may call it; then it does not wait.
     */
    @Override
    public void close() {
        gate.close();
        threads.forEach(StageThread::wake);
        if (threads.stream().anyMatch(StageThread::isCurrent)) {
            new Thread(this::finish, "suanpan-close").start(); // a stage's own thread cannot wait for the end of the stage
        } else {
            finish();
        }
    }

    private synchronized void finish() {
        threads.forEach(StageThread::awaitEnd);
        if (recaller != null) {
            recaller.close(() -> {
                if (fault.get() == null) {
                    tasks.run(ledger);
                }
            });
        }
        if (!isLogClosed) {
            isLogClosed = true;
            try {
                if (fault.get() == null) {
                    tasks.run(ledger);
                    settings.onDrained().accept(ledger);
                }
            } finally {
                closeAll();
            }
        }
    }

    private void closeAll() {
        try {
            if (settings.history() != null) {
                settings.history().close();
            }
        } finally {
            log.close();
        }
    }

    /** Whether a stage has processed all commands, and no more can arrive. */
    boolean isDrained(final Stage stage) {
        return gate.isEmptyForEver() && stage.passed() == memory.slots.getCursor();
    }

    /** Stops the ring. Returns whether this is the first fault, which is the one that is reported. */
    boolean stop(final Throwable cause) {
        gate.close();
        final boolean isFirst = fault.compareAndSet(null, cause);
        threads.forEach(StageThread::wake);
        if (!isFirst) {
            RingFault.suppress(fault.get(), cause);
        }
        return isFirst;
    }

    /** Reports the fault on the failed stage's thread, after the other threads have stopped waiting for it. */
    void tell(final Stage stage) {
        try {
            settings.faultHandler().accept(new RingFault(stage.name(), fault.get()));
        } catch (final Throwable e) { // also an Error, which must not hide the fault
            RingFault.suppress(fault.get(), e);
        }
    }

    /**
     * Answers the remaining batches as unknown after a fault. Only the thread of the last stage does it, after its
     * other work has ended.
     */
    void giveUp(final Stage stage) {
        if (threads.get(threads.size() - 1).runs(stage)) {
            while (!gate.isEmptyForEver() || egress.answered() < memory.slots.getCursor()) {
                if (egress.answered() < memory.slots.getCursor()) {
                    egress.giveUp(memory.slots.getCursor(), fault.get());
                }
                LockSupport.parkNanos(1_000);
            }
        }
    }
}
