package io.suanpan.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ring.Await;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program can close its node from anywhere, and has the room to open it again. */
class EmbeddedClosingTest {
    @TempDir
    private Path data;

    @ParameterizedTest
    @CsvSource({"shared, false", "shared, true", "dedicated, false", "dedicated, true"})
    void shouldFreeTheTablesWhileNodeAndClientAreKept(final String threads, final boolean fails) throws Exception {
        final EmbeddedNode node = EmbeddedNode.open(data, Callers.SETTINGS + "\nnode.threading-mode = " + threads);
        final SuanpanClient client = node.client().within(Duration.ofSeconds(Await.DEADLINE_S));
        final CompletableFuture<WeakReference<Object>> books = new CompletableFuture<>();
        try (node) {
            assertEquals(Outcome.Status.SUCCEEDED, client.execute(Command.openAccount(1).ledger(156).code(1)).status());
            node.snapshot().get(Await.DEADLINE_S, TimeUnit.SECONDS);
            node.engine().onLedger(ledger -> {
                books.complete(new WeakReference<>(books(ledger)));
                if (fails) {
                    throw new IllegalStateException("a fault of the test");
                }
            });
            books.get(Await.DEADLINE_S, TimeUnit.SECONDS);
        }
        Await.until("the tables are collected", () -> {
            System.gc();
            return books.join().refersTo(null);
        });
        assertFalse(node.engine().status().isRunning());
        assertNotEquals(Outcome.Status.SUCCEEDED,
            client.within(Duration.ofMillis(100)).execute(Command.openAccount(2).ledger(156).code(1)).status());
    }

    private static Object books(final Ledger ledger) {
        try {
            final Field books = Ledger.class.getDeclaredField("books");
            books.setAccessible(true);
            return books.get(ledger);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void shouldCloseInTheCallbackOfASnapshot() throws Exception {
        final EmbeddedNode node = EmbeddedNode.open(data, Callers.SETTINGS);
        final CountDownLatch attached = new CountDownLatch(1);
        node.engine().onLedger(ledger -> ThreadEnd.await(attached));
        final CompletableFuture<Void> closed = node.snapshot().thenRun(node::close);
        attached.countDown();
        closed.get(Await.DEADLINE_S, TimeUnit.SECONDS);
        EmbeddedNode.open(data, Callers.SETTINGS).close();
    }
}
