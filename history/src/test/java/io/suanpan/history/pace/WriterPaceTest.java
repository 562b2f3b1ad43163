package io.suanpan.history.pace;

import io.suanpan.engine.ring.Await;
import org.junit.jupiter.api.Test;

/** The writer waits for a busy ledger, but never when the ledger needs it. */
class WriterPaceTest {
    private final Thread writer = new Thread(() -> this.pace.between());
    private WriterPace pace;

    @Test
    void shouldWaitUntilTheLedgerIsDone() {
        startBesideABusyLedger(WriterPace.FEW_CORES);
        awaitWriter(Thread.State.WAITING);
        pace.ledgerBusy(false);
        awaitWriter(Thread.State.TERMINATED);
    }

    @Test
    void shouldStopWaitingWhenTheLedgerWaitsForIt() {
        startBesideABusyLedger(WriterPace.FEW_CORES);
        awaitWriter(Thread.State.WAITING);
        pace.onWork(WriterPace.AWAITED);
        awaitWriter(Thread.State.TERMINATED);
    }

    @Test
    void shouldNotWaitIfThereAreEnoughCores() {
        startBesideABusyLedger(WriterPace.FEW_CORES + 1);
        awaitWriter(Thread.State.TERMINATED);
    }

    private void startBesideABusyLedger(final int cores) {
        pace = new WriterPace(writer, new EarlySyncer(fault -> {}), cores);
        pace.ledgerBusy(true);
        writer.setDaemon(true);
        writer.start();
    }

    private void awaitWriter(final Thread.State state) {
        Await.until("the writer is " + state, () -> writer.getState() == state);
    }
}
