package io.suanpan.snapshot;

import io.suanpan.engine.ledger.IdMemory;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.StoredRecords;
import io.suanpan.engine.ledger.books.UnbalancedException;
import io.suanpan.engine.log.ReferenceLog;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.engine.state.StateCapture;
import io.suanpan.engine.state.StateException;
import io.suanpan.engine.state.StateTables;
import io.suanpan.snapshot.SnapshotOutcome.Kind;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotFile;
import io.suanpan.snapshot.file.SnapshotPhase;
import io.suanpan.snapshot.file.SnapshotSink;
import io.suanpan.snapshot.format.SnapshotException;
import io.suanpan.snapshot.format.SnapshotFacts;
import io.suanpan.snapshot.format.SnapshotHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Takes one snapshot, from the capture to the deletion of the oldest snapshot. Runs on the calling thread; every
 * failure is a result, not an exception.
 */
final class SnapshotRun {
    private final SnapshotContext context;
    private final SnapshotCatalog catalog;
    private final Consumer<SnapshotPhase> phases;
    private final LedgerThread ledger;
    private final Runnable fsyncLog;
    private final SnapshotTrigger trigger;
    private final Supplier<ImageMemory> memory;
    private final long startNs = System.nanoTime();
    private StateCapture capture;
    private SnapshotFacts facts;
    private SortedMap<String, String> parameters;
    private ReferenceLog references;
    /** Complete snapshot that a restart point may follow; 0 = a complete one is wanted. */
    private long base;
    /** Null = the snapshot is complete. */
    private StoredRecords leftOut;

    SnapshotRun(
        final SnapshotContext context, final SnapshotCatalog catalog, final SortedMap<String, String> parameters,
        final Consumer<SnapshotPhase> phases, final LedgerThread ledger, final SnapshotTrigger trigger,
        final Supplier<ImageMemory> memory, final Runnable fsyncLog) {
        this.context = context;
        this.catalog = catalog;
        this.parameters = parameters;
        this.phases = phases;
        this.ledger = ledger;
        this.trigger = trigger;
        this.memory = memory;
        this.fsyncLog = fsyncLog;
    }

    /** Lets it take a {@link RestartPoint} after a complete snapshot, if the history allows that; 0 = it must not. */
    SnapshotRun after(final long completeSequence) {
        base = completeSequence;
        return this;
    }

    boolean isRestartPoint() {
        return leftOut != null;
    }

    /** Takes the snapshot, unless the ledger is still at the given sequence. */
    SnapshotOutcome take(final long lastSequence, final long bytesPerSecond, final BooleanSupplier isUnwanted) {
        try {
            if (!begin(lastSequence)) {
                return notTaken(Kind.SKIPPED, "nothing has changed since sequence " + lastSequence);
            }
            final Path file = isRestartPoint() ? RestartPoint.file(catalog) : catalog.file(facts.sequence());
            final long bytes = write(file, new SnapshotWriter(context, bytesPerSecond, isUnwanted).leavingOut(leftOut));
            if (!isRestartPoint()) {
                replaceOlder(file);
            }
            return outcome(Kind.TAKEN, file, bytes, null);
        } catch (final StateException e) {
            return notTaken(Kind.GAVE_UP, e.getMessage());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return notTaken(Kind.GAVE_UP, "the thread was interrupted");
        } catch (final IOException | SnapshotException e) {
            return notTaken(Kind.FAILED, e.getMessage());
        } catch (final UnbalancedException e) { // at a shutdown this thread uses the ledger, and must report the error
            throw e;
        } catch (final RuntimeException | OutOfMemoryError e) { // the thread must survive to take the next snapshot
            return notTaken(Kind.FAILED, e.toString());
        } finally {
            end();
        }
    }

    /** Whether the capture could not keep all that the ledger has changed. */
    boolean hasOverflowed() {
        return capture != null && capture.hasOverflowed();
    }

    /** Whether the ledger has other tables than the captured ones. That happens seldom, so the next try need not wait. */
    boolean hasLostItsTables() {
        try {
            return !capture.tables().equals(ledger.ask(Ledger::tables).list());
        } catch (final StateException e) { // the ledger has stopped
            return false;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean begin(final long lastSequence) throws InterruptedException {
        final StateTables[] tables = new StateTables[1];
        final long sequence = ledger.ask(asked -> {
            tables[0] = asked.tables();
            return asked.sequence();
        });
        if (sequence == lastSequence) {
            return false;
        }
        capture = new StateCapture(tables[0], memory.get());
        facts = ledger.ask(this::begin);
        if (references != null) {
            references.fsync(); // the journal after the snapshot does not have the references before it
        }
        phases.accept(SnapshotPhase.BEGUN);
        return true;
    }

    /** On the ledger's thread. */
    private SnapshotFacts begin(final Ledger asked) {
        asked.begin(capture);
        leftOut = base == 0 ? null : StoredRecords.of(asked);
        if (leftOut != null) {
            parameters = new RestartPoint(base, leftOut).addedTo(parameters);
        }
        references = new IdMemory(asked).references();
        return new SnapshotFacts(capture.sequence(), capture.timestamp(), capture.digest(), capture.bookDate(),
            asked.accounts(), asked.transfers(), asked.holds(), context.clock().time());
    }

    private long write(final Path file, final SnapshotWriter writer) throws IOException, InterruptedException {
        final SnapshotHeader header = writer.header(capture, facts, parameters);
        try (SnapshotSink sink = new SnapshotSink(file, context.freeBytes(), phases)) {
            final long bytes = writer.write(capture, header, sink);
            fsyncLog.run(); // a start refuses a journal that ends before its snapshot
            sink.finish();
            return bytes;
        }
    }

    private void replaceOlder(final Path file) throws IOException {
        phases.accept(SnapshotPhase.CHECKING);
        check(file);
        phases.accept(SnapshotPhase.RETIRING);
        catalog.retire(context.keep());
        Files.deleteIfExists(RestartPoint.file(catalog));
    }

    /** Reads the new snapshot back, so that older ones are never deleted for an unreadable one. */
    private void check(final Path path) throws IOException {
        try (SnapshotFile file = SnapshotFile.open(path)) {
            file.check();
        } catch (final SnapshotException e) {
            catalog.setAside(path);
            throw e;
        }
    }

    private void end() {
        if (capture != null) {
            capture.finish();
            ledger.tell(Ledger::endCapture);
        }
    }

    private SnapshotOutcome notTaken(final Kind kind, final String reason) {
        return outcome(kind, null, 0, reason);
    }

    private SnapshotOutcome outcome(final Kind kind, final Path file, final long bytes, final String reason) {
        return new SnapshotOutcome(
            trigger, kind, facts, file, bytes, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs), reason);
    }
}
