package io.suanpan.engine.stages;

import com.lmax.disruptor.Sequence;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.host.CommandSource;
import io.suanpan.engine.host.Gate;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.host.RingFault;
import io.suanpan.engine.host.StageGuest;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.log.CommandLog;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;

/**
 * Pipeline of the engine: batches enter through {@link Ingress}, are numbered, journaled and applied, and leave through
 * {@link Egress}. It uses one thread or three.
 *
 * <p>If a stage throws an exception, the ring stops: the gate closes, the other stages end, and every accepted batch
 * without an answer is answered as unknown. If a stage hangs, a watch can {@link #abandon} the ring. Thread-safe.
 */
public final class Ring implements CommandSource, AutoCloseable {
    private static final int OPEN_READS = 4_096;

    private final CommandLog log;
    private final RingSettings settings;
    private final LedgerHost host;
    private final RingMemory memory;
    private final Ingress ingress;
    private final Egress egress;
    private final Recaller recaller;
    private final List<StageThread> threads = new CopyOnWriteArrayList<>();
    private final Gate gate = new Gate(this::wake);
    private final Sequence answered = new Sequence();
    /** Null = the ring is closed. A program may keep the engine, and need the heap to open another. */
    private Ledger ledger;
    private volatile boolean isAbandoned;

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
        this.host = new LedgerHost(OPEN_READS, ledger.rows().buffer().capacity() / RowMemory.ROW_BYTES, this::wake,
            new SleepingIdleStrategy());
        host.source(this);
        host.start(ledger, settings.history(), 0);
        final LedgerProgress progress = host.progress();
        final Runnable ringFirst = () -> threads.get(0).onCommands();
        this.memory = new RingMemory(settings.commands(), ringFirst);
        ledger.frameIdsOf(memory.commands, memory.frameIds);
        ledger.omitResultsOfExtensions();
        this.ingress = new Ingress(memory, gate, this::wake, progress::rules, settings.claimTimeoutNs(), 1);
        this.recaller = new Recaller(settings.history(), progress, ingress, host.reader());
        this.egress = new Egress(memory, ledger.rows(), recaller, host);
        final EntryIntake intake = new EntryIntake(memory, log, host, settings);
        switch (settings.threadingMode()) {
            case SHARED -> shared(intake);
            case DEDICATED -> dedicated(intake);
        }
        memory.slots.addGatingSequences(answered);
        threads.forEach(StageThread::start);
    }

    private void shared(final EntryIntake intake) {
        final SharedStage stage = new SharedStage(memory, answered, intake, log, ledger, host, egress);
        if (log.allowsGuests() && settings.cores().isEmpty() && settings.intervalNs() == 0) { // a pinned stage stays on its core
            threads.add(new SharedThread(this, stage, memory, newIdleStrategy()));
        } else {
            add(stage);
        }
    }

    private void dedicated(final EntryIntake intake) {
        final Sequence durable = new Sequence();
        final Sequence applied = new Sequence();
        add(new JournalStage(memory, durable, () -> threads.get(1).wake(), intake, log));
        add(new LedgerStage(memory, memory.slots.newBarrier(durable), applied, () -> threads.get(2).wake(), ledger, host));
        add(new Stage("egress", memory.slots.newBarrier(applied), answered) {
            @Override
            int doWork(final long first, final long last) {
                if (last >= first) {
                    egress.answer(last);
                    done.set(last);
                }
                return (int) Math.max(0, last - first + 1);
            }
        });
    }

    private void add(final Stage stage) {
        final int index = threads.size();
        final int core = index < settings.cores().size() ? settings.cores().get(index) : -1;
        threads.add(new StageThread(this, stage, newIdleStrategy(), () -> {
            if (core >= 0) {
                settings.pinning().accept(core);
            }
        }));
    }

    private IdleStrategy newIdleStrategy() {
        return settings.idleStrategy() == null ? new Doorbell() : settings.idleStrategy().get();
    }

    /**
     * Submits a batch. Thread-safe. If the ring is full, waits at most for the claim timeout. Allocates and reads the disk
     * only if it must search the history.
     *
     * @param batch   the commands; you may reuse the batch when this method returns
     * @param handler called exactly once, if the batch was accepted
     * @return whether the batch was accepted
     */
    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        return gate.isClosed() ? ingress.submit(batch, handler) : recaller.submit(batch, false, handler);
    }

    /** The reads keep their place among the batches, so they see all before them, and only when that is durable. */
    @Override
    public Submission read(final CommandBatch batch, final ResultHandler handler) {
        return gate.isClosed() ? ingress.submit(batch, handler) : recaller.submit(batch, true, handler);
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
        host.onLedger(task);
        return true;
    }

    @Override
    public StageGuest guest() {
        return threads.get(0) instanceof SharedThread shared ? shared : StageGuest.NEVER;
    }

    /** Host of the ledger. */
    public LedgerHost host() {
        return host;
    }

    @Override
    public boolean isOwnLedger() {
        return true;
    }

    /** If the clock is behind the last command, the time of that command counts. */
    @Override
    public long timeNs() {
        return Math.max(settings.clock().nanoTime(), host.progress().read().timestamp());
    }

    @Override
    public boolean isOpen() {
        return !gate.isClosed();
    }

    @Override
    public Throwable fault() {
        return host.fault();
    }

    @Override
    public long overloaded() {
        return ingress.overloaded();
    }

    /** Decreases just before an answer is passed on. */
    @Override
    public long inFlight() {
        return Math.max(0, memory.slots.getCursor() - egress.answered());
    }

    /** Number that grows with each answer of a stage. */
    public long answered() {
        return egress.answered();
    }

    /** Whether a stage has not ended yet. */
    public boolean isWorking() {
        return threads.stream().anyMatch(StageThread::isWorking);
    }

    /** Whether the ring was abandoned, and a stage has still not ended. */
    public boolean hangs() {
        return isAbandoned && isWorking();
    }

    /**
     * Stops a ring that stands still, as a fault does, without waiting for its stages. The calling thread answers the open batches as
     * unknown, and reports the fault. A stage that continues later can still journal and apply them, but does not answer them again.
     */
    public void abandon(final Throwable cause) {
        final boolean isFirst = stop(cause);
        isAbandoned = true;
        threads.forEach(StageThread::abandon);
        while (!gate.isEmptyForEver()) {
            LockSupport.parkNanos(1_000);
        }
        egress.abandon(host.fault());
        if (isFirst) {
            settings.faultHandler().accept(cause);
        }
    }

    /**
     * Closes the ring: accepts no more batches, answers the accepted ones, ends the stages, passes the ledger to
     * {@code onDrained}, and closes the log. Returns when all of this is done, also to further callers. A handler
     * may call it; then it does not wait.
     *
     * @throws IllegalStateException if the ring {@link #hangs}; the log stays open, because the stage may still write to it
     */
    @Override
    public void close() {
        gate.close();
        wake();
        if (threads.stream().anyMatch(StageThread::isCurrent)) {
            new Thread(this::finish, "suanpan-close").start(); // a stage's own thread cannot wait for the end of the stage
        } else {
            finish();
        }
    }

    private synchronized void finish() {
        threads.forEach(StageThread::awaitEnd);
        if (hangs()) {
            throw new IllegalStateException("the node cannot close, because one of its threads hangs; its directory stays locked."
                + " Close it again later, or restart the process", host.fault());
        }
        final Ledger atRest = ledger;
        if (atRest != null) {
            ledger = null;
            threads.forEach(StageThread::release);
            try (log) {
                try {
                    host.drain();
                    if (host.fault() == null) {
                        settings.onDrained().accept(atRest);
                    }
                } finally {
                    host.close(); // may throw the same fault of the history, which cannot suppress itself
                }
            }
        }
    }

    /** Lets the stages look for work that is no command. */
    public void wake() {
        threads.forEach(StageThread::wake);
    }

    /** Whether a stage has processed all commands, and no more can arrive. */
    boolean isDrained(final Stage stage) {
        return gate.isEmptyForEver() && stage.done.get() == memory.slots.getCursor();
    }

    /** Stops the ring. Returns whether this is the first fault, which is the one that is reported. */
    boolean stop(final Throwable cause) {
        gate.close();
        final boolean isFirst = host.fail(cause);
        wake();
        return isFirst;
    }

    /** Reports the fault on the failed stage's thread, after the other threads have stopped waiting for it. */
    void tell(final Stage stage) {
        try {
            settings.faultHandler().accept(new RingFault(stage.name, host.fault()));
        } catch (final Throwable e) { // also an Error, which must not hide the fault
            RingFault.suppress(host.fault(), e);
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
                    egress.giveUp(memory.slots.getCursor(), host.fault());
                }
                LockSupport.parkNanos(1_000);
            }
        }
    }
}
