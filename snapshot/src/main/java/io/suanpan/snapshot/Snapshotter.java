package io.suanpan.snapshot;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.engine.state.StateException;
import io.suanpan.snapshot.SnapshotOutcome.Kind;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotPhase;
import io.suanpan.snapshot.format.SnapshotFacts;
import java.io.IOException;
import java.util.SortedMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes snapshots of an engine in the background, one at a time: on request, when one is due, and when the engine
 * closes.
 *
 * <pre>{@code
 * Snapshotter snapshotter = new Snapshotter(context, catalog, ledger.parameters());
 * Suanpan engine = Suanpan.open(suanpan.onDrained(snapshotter::onDrained));
 * snapshotter.start(engine, recovered);
 * ...
 * engine.close();
 * snapshotter.close();
 * }</pre>
 *
 * <p>A failed snapshot is reported and tried again; it never stops the engine. Thread-safe after the start.
 */
public final class Snapshotter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshotter.class);
    private static final long LOOK_MS = 500;

    private final SnapshotContext context;
    private final SnapshotCatalog catalog;
    private final SortedMap<String, String> parameters;
    private final BlockingQueue<CompletableFuture<SnapshotOutcome>> requests = new LinkedBlockingQueue<>();
    private final Thread thread = new Thread(this::run, "suanpan-snapshot");
    private volatile SnapshotStatus status = SnapshotStatus.NONE;
    private volatile boolean closing;
    private LedgerThread ledger;
    private Runnable fsyncLog;
    private SnapshotSchedule schedule;
    private ImageMemory memory;
    private long copiedBytes;

    /**
     * Prepares.
     *
     * @param context    settings
     * @param catalog    takes the snapshots
     * @param parameters ledger parameters, which the snapshots contain
     */
    public Snapshotter(
        final SnapshotContext context, final SnapshotCatalog catalog, final SortedMap<String, String> parameters) {
        this.context = context.conclude();
        this.catalog = catalog;
        this.parameters = parameters;
        copiedBytes = this.context.copiedBytes();
        thread.setDaemon(true);
    }

    /**
     * Begins to take snapshots.
     *
     * @param engine    running engine; its context's {@code onDrained} must call this object
     * @param recovered the snapshot from which it started; null = none
     * @throws IOException if the catalogue cannot be prepared
     */
    public void start(final Suanpan engine, final SnapshotFacts recovered) throws IOException {
        start(engine, recovered, null);
    }

    /** As {@link #start(Suanpan, SnapshotFacts)}, for an engine that has started from a later restart point; null = it has not. */
    public void start(final Suanpan engine, final SnapshotFacts recovered, final SnapshotFacts restartPoint) throws IOException {
        catalog.prepare();
        fsyncLog = engine::fsyncLog;
        ledger = LedgerThread.of(engine, () -> closing);
        try {
            final int bookDate = ledger.ask(Ledger::bookDate);
            schedule = new SnapshotSchedule(context, recovered, bookDate, context.clock().time());
            if (restartPoint != null) {
                schedule.onRestartPoint(restartPoint.sequence(), 0, context.clock().time());
            }
            thread.start();
        } catch (final StateException e) {
            LOG.warn("The node takes no snapshots: {}", e.getMessage());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Requests a snapshot. If one is in progress, the new one follows it.
     *
     * @return completes with the result, on the snapshot thread; never exceptionally
     */
    public CompletableFuture<SnapshotOutcome> request() {
        final CompletableFuture<SnapshotOutcome> request = new CompletableFuture<>();
        requests.add(request);
        if (!thread.isAlive()) {
            refuseAll();
        }
        return request;
    }

    /** Results of snapshots since the start. */
    public SnapshotStatus status() {
        return status;
    }

    private void run() {
        try {
            while (!closing) {
                final CompletableFuture<SnapshotOutcome> request = requests.poll(LOOK_MS, TimeUnit.MILLISECONDS);
                if (request != null) {
                    request.complete(take(SnapshotTrigger.REQUEST));
                } else if (schedule.isNeeded()) {
                    final SnapshotTrigger due = due();
                    if (due != null) {
                        take(due);
                    }
                }
            }
        } catch (final StateException | InterruptedException e) {
            LOG.debug("The node takes no more snapshots: {}", e.getMessage());
        } finally {
            closing = true;
            refuseAll();
        }
    }

    private SnapshotTrigger due() throws InterruptedException {
        final long nowMs = context.clock().time();
        return ledger.ask(asked -> schedule.due(asked.sequence(), asked.attached(), asked.bookDate(), nowMs));
    }

    private SnapshotOutcome take(final SnapshotTrigger trigger) {
        while (true) {
            final SnapshotRun run = new SnapshotRun(context, catalog, parameters, this::onPhase, ledger, trigger, this::memory, fsyncLog)
                .after(trigger == SnapshotTrigger.COMMANDS && schedule.isPointEnough() ? schedule.lastSequence() : 0);
            final SnapshotOutcome outcome = run.take(schedule.lastSequence(), context.bytesPerSecond(), () -> closing);
            if (outcome.kind() == Kind.TAKEN && run.isRestartPoint()) {
                schedule.onRestartPoint(outcome.facts().sequence(), outcome.tookMs(), context.clock().time());
                status = status.at(SnapshotPhase.ENDED);
                LOG.info("Restart point of sequence {}: {} bytes in {} ms", outcome.facts().sequence(), outcome.bytes(), outcome.tookMs());
                return outcome;
            }
            if (outcome.kind() != Kind.GAVE_UP || !run.hasOverflowed() || !(run.hasLostItsTables() || enlargeMemory())) {
                return ended(outcome);
            }
        }
    }

    /** Without this, a node would take no snapshot during a peak, when its replay grows fastest. False = it must not. */
    private boolean enlargeMemory() {
        if (closing || !context.mayEnlargeCopiesTo(2 * copiedBytes)) {
            return false;
        }
        copiedBytes *= 2;
        memory = null;
        LOG.info("The snapshot begins again, with {} bytes for changes", copiedBytes);
        return true;
    }

    /** Allocated by the first snapshot, on the thread that takes it. */
    private ImageMemory memory() {
        if (memory == null) {
            memory = new SnapshotContext().copiedBytes(copiedBytes).newImageMemory();
        }
        return memory;
    }

    private SnapshotOutcome ended(final SnapshotOutcome outcome) {
        schedule.onOutcome(outcome, context.clock().time());
        status = status.after(outcome);
        if (outcome.kind() == Kind.TAKEN) {
            context.whenTaken().run();
        }
        switch (outcome.kind()) {
            case TAKEN -> LOG.info("Snapshot of sequence {}: {} bytes in {} ms ({})",
                outcome.facts().sequence(), outcome.bytes(), outcome.tookMs(), outcome.trigger());
            case SKIPPED -> LOG.debug("No snapshot: {}", outcome.reason());
            case GAVE_UP, FAILED -> LOG.warn("The snapshot ({}) was not taken: {}. The node continues, and tries again in {} ms",
                outcome.trigger(), outcome.reason(), context.retryAfterMs());
        }
        return outcome;
    }

    private void onPhase(final SnapshotPhase phase) {
        status = status.at(phase);
        context.phaseListener().accept(phase);
    }

    private void refuseAll() {
        CompletableFuture<SnapshotOutcome> request = requests.poll();
        while (request != null) {
            request.complete(new SnapshotOutcome(SnapshotTrigger.REQUEST, Kind.GAVE_UP, null, null, 0, 0, "the node is shutting down"));
            request = requests.poll();
        }
    }

    /**
     * Takes the last snapshot, if configured. Runs on the thread that closes the engine, when the ledger no longer
     * changes.
     *
     * @param atRest the ledger
     */
    public void onDrained(final Ledger atRest) {
        stop();
        if (schedule != null && context.atShutdown()) {
            ended(new SnapshotRun(context, catalog, parameters, this::onPhase, LedgerThread.owner(atRest), SnapshotTrigger.SHUTDOWN,
                this::memory, fsyncLog)
                .take(schedule.lastSequence(), 0, () -> false));
        }
    }

    /** Gives up a running snapshot, and takes no more. */
    @Override
    public void close() {
        stop();
        memory = null;
    }

    private void stop() {
        closing = true;
        ThreadEnd.await(thread);
    }
}
