package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.wire.ReferenceFrames;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A history that cannot write stops the engine. */
class HistoryFaultTest {
    @TempDir
    private Path directory;

    @Test
    void shouldStopTheEngineAlthoughNoCommandReachesTheLedger() throws Exception {
        final CompletableFuture<Throwable> fault = new CompletableFuture<>();
        final DiskHistory history = new DiskHistory(new HistoryContext().directory(directory).segmentRows(1_000).writeListener(() -> {
            throw new IllegalStateException("no space left");
        }));
        final Suanpan suanpan = Suanpan.open(new SuanpanContext().history(history).faultHandler(fault::complete)
            .ledger(new LedgerContext().accounts(2).transfers(1_000).holds(1).remembersAll(true)));
        history.append(1, 1, new long[DiskHistory.ROW], 0, new long[DiskHistory.ROW], 0, new long[DiskHistory.ROW], 0);
        assertThrows(HistoryException.class, history::fsync); // the ledger's thread is idle, so it does not meet the fault

        final Throwable cause = fault.get(30, TimeUnit.SECONDS).getCause();
        assertTrue(cause.getMessage().contains("cannot be written: no space left"), cause::toString);
        assertThrows(HistoryException.class, suanpan::close);
    }

    @Test
    void shouldReportAFailedWriterOfReferences() throws Exception {
        final CompletableFuture<RuntimeException> fault = new CompletableFuture<>();
        final DiskHistory history = new DiskHistory(new HistoryContext().directory(directory).writeListener(() -> {
            throw new OutOfMemoryError("no memory for references");
        }));
        history.onFault(fault::complete);
        history.references().append(5, 50, 0, new UnsafeBuffer(new byte[ReferenceFrames.MAX_BYTES]), 0);
        history.references().endEntry(1);
        assertTrue(fault.get(30, TimeUnit.SECONDS).getMessage().contains("no memory for references"));
        assertThrows(HistoryException.class, history::close);
    }
}
