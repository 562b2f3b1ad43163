package io.suanpan.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Node;
import io.suanpan.engine.StoppedException;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.UnknownOutcomeException;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.Batches;
import io.suanpan.engine.ring.Ticket;
import io.suanpan.engine.stages.Ring;
import io.suanpan.standalone.config.StandaloneSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An embedded node whose thread hangs. It has no limit until the test sets one, so a slow machine cannot stop it early. */
class EmbeddedStandstillTest {
    private static final long LIMIT_MS = 1_000;
    private static final String SETTINGS = """
        ledger { accounts = 16, transfers = 200000, holds = 16 }
        history.filter-bytes = 16 MiB
        journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 16 MiB, touch-bytes = 256 KiB }
        node { warn-free-bytes = 0, reserve-free-bytes = 0 }
        """;
    private static final Command PAYMENT = Command.of(Operation.TRANSFER).merchantReference("ORDER-1").debitAccountId(1).creditAccountId(2)
        .amount(100).ledger(Batches.LEDGER).code(1).build();

    private final CountDownLatch hanging = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private volatile long limitMs = Long.MAX_VALUE;

    @TempDir
    private Path data;

    @Test
    void shouldStopAndPayOnceAfterAHandlerHasHung() {
        final EmbeddedNode node = open("node.threading-mode = dedicated");
        final Suanpan engine = node.engine();
        engine.submit(Batches.accounts(2), new Ticket(1, 2, null) {
            @Override
            public void onResults(final ResultBatch batch) {
                hang();
            }
        });
        awaitHang();
        final long before = engine.status().sequence();
        final CompletableFuture<?> waiting = inThread(() -> engine.execute(PAYMENT));
        Await.until("the payment is applied", () -> engine.status().sequence() > before);

        limitMs = LIMIT_MS;

        assertSame(assertInstanceOf(UnknownOutcomeException.class, failureOf(waiting)).getCause(), engine.status().fault());
        assertTrue(engine.status().fault().getMessage().contains("has stalled"));
        assertFalse(engine.status().isRunning());
        assertThrows(StoppedException.class, () -> engine.execute(PAYMENT));
        assertInstanceOf(IllegalStateException.class, failureOf(inThread(node::close)));
        assertThrows(IllegalStateException.class, () -> EmbeddedNode.open(data, SETTINGS));
        releaseAndClose(node);
        try (EmbeddedNode again = EmbeddedNode.open(data, SETTINGS)) {
            assertEquals(ResultCode.EXISTS, again.engine().execute(PAYMENT).code());
        }
    }

    @Test
    void shouldStopWithoutCommands() {
        final EmbeddedNode node = open("");
        node.engine().onLedger(ledger -> hang());
        awaitHang();

        limitMs = LIMIT_MS;

        Await.until("the node has a fault", () -> node.engine().status().fault() != null);
        releaseAndClose(node);
    }

    @Test
    void shouldEndACloseThatWaitsForTheThread() {
        final EmbeddedNode node = open("");
        node.engine().onLedger(ledger -> hang());
        awaitHang();
        final CompletableFuture<?> waiting = node.engine().submit(List.of(PAYMENT));
        final CompletableFuture<?> closing = inThread(node::close);
        Await.until("the node closes", () -> !node.engine().status().isRunning());

        limitMs = LIMIT_MS;

        assertInstanceOf(UnknownOutcomeException.class, failureOf(waiting));
        assertInstanceOf(IllegalStateException.class, failureOf(closing));
        releaseAndClose(node);
    }

    private EmbeddedNode open(final String more) {
        return EmbeddedNode.open(data, () -> StandaloneSettings.parse(SETTINGS + more), timeoutMs -> () -> limitMs);
    }

    private void hang() {
        hanging.countDown();
        ThreadEnd.await(released);
    }

    private void awaitHang() {
        Await.until("the thread hangs", () -> hanging.getCount() == 0);
    }

    private void releaseAndClose(final EmbeddedNode node) {
        final Ring ring = (Ring) new Node(node.engine(), Durability.MEMORY).host().source();
        released.countDown();
        Await.until("the thread has ended", () -> !ring.isWorking());
        node.close();
    }

    private static CompletableFuture<?> inThread(final Runnable call) {
        return CompletableFuture.runAsync(call, task -> new Thread(task, "test-caller").start());
    }

    private static Throwable failureOf(final CompletableFuture<?> call) {
        Await.until("the call returns", call::isDone);
        return assertThrows(CompletionException.class, call::join).getCause();
    }
}
