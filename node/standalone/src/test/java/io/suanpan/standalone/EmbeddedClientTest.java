package io.suanpan.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderList;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.client.UnansweredException;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.engine.ring.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client of an embedded node keeps the promises of a remote one. */
class EmbeddedClientTest {
    private static final Duration PATIENT = Duration.ofSeconds(Await.DEADLINE_S);

    private final CountDownLatch released = new CountDownLatch(1);
    @TempDir
    private Path home;
    private EmbeddedNode node;
    private SuanpanClient client;

    @BeforeEach
    void open() {
        node = open("data");
        client = node.client().within(PATIENT);
        client.execute(new Batch().add(Command.openAccount(1).ledger(156).code(1)).add(Command.openAccount(2).ledger(156).code(1)));
    }

    @AfterEach
    void close() {
        released.countDown();
        client.close();
        node.close();
    }

    private EmbeddedNode open(final String name) {
        return EmbeddedNode.open(home.resolve(name), Callers.SETTINGS);
    }

    private static OrderCommand order(final String number) {
        return OrderCommand.pay(number, 1, 2, 10);
    }

    private void hang() {
        final CountDownLatch hanging = new CountDownLatch(1);
        node.engine().onLedger(ledger -> {
            hanging.countDown();
            ThreadEnd.await(released);
        });
        ThreadEnd.await(hanging);
    }

    @Test
    void shouldPayReadSearchAndList() {
        assertEquals(Outcome.Status.SUCCEEDED, client.execute(order("A")).status());
        assertEquals(Outcome.Status.SUCCEEDED, client.execute(order("A")).status());

        assertEquals(10, client.local(0).execute(Account.read(2)).creditsPosted());
        assertEquals(1, client.execute(Transfer.search("A")).size());
        assertEquals(1, client.execute(OrderList.of(2)).orders().size());
    }

    @Test
    void shouldKeepTheOrderOfFuturesAndCallBackOnItsOwnThread() {
        hang();
        final List<CompletableFuture<Outcome>> paid = IntStream.range(0, 100)
            .mapToObj(number -> client.directCallbacks().submit(order("N" + number))).toList();
        final CompletableFuture<String> thread = paid.get(0).thenApply(outcome -> Thread.currentThread().getName());
        released.countDown();

        assertEquals("suanpan-client", thread.join());
        final List<Long> sequences = paid.stream().map(future -> future.join().sequence()).toList();
        assertEquals(sequences.stream().sorted().distinct().toList(), sequences);
        assertEquals(1_000, client.execute(Account.read(2)).creditsPosted());
    }

    @Test
    void shouldKeepTheOrderOfCallsWhileTheRingIsFull() {
        hang();
        final List<CompletableFuture<Outcome>> paid = new ArrayList<>();
        while (node.engine().status().overloaded() == 0) {
            paid.add(client.submit(order("N" + paid.size())));
        }
        paid.add(client.submit(order("N" + paid.size())));
        released.countDown();
        paid.get(0).join();
        paid.add(client.submit(order("N" + paid.size())));

        assertEquals(10L * paid.size(), client.execute(Account.read(2)).creditsPosted());
        final List<Long> sequences = paid.stream().map(future -> future.join().sequence()).toList();
        assertTrue(sequences.stream().sorted().toList().equals(sequences));
    }

    @Test
    void shouldEndCallsAsUnknownAtTheirDeadline() {
        hang();
        final SuanpanClient hasty = client.within(Duration.ofMillis(30));

        assertEquals(Outcome.Status.UNKNOWN, hasty.execute(order("A")).status());
        assertEquals(Outcome.Status.UNKNOWN, hasty.submit(order("A")).join().status());
        assertThrows(UnansweredException.class, () -> hasty.execute(Account.read(2)));
        released.countDown();
        assertEquals(10, client.execute(Account.read(2)).creditsPosted());
    }

    @Test
    void shouldEndOpenCallsAsUnknownWhenItCloses() {
        hang();
        final CompletableFuture<Outcome> future = client.submit(order("A"));
        final CompletableFuture<Outcome> awaited = CompletableFuture.supplyAsync(() -> client.execute(order("B")));
        Await.until("both wait", () -> node.engine().status().inFlight() >= 4);
        client.close();

        assertEquals(Outcome.Status.UNKNOWN, future.join().status());
        assertEquals(Outcome.Status.UNKNOWN, awaited.join().status());
        assertThrows(IllegalStateException.class, () -> client.execute(order("C")));
    }

    @Test
    void shouldApplyNothingAfterTheNodeHasClosed() {
        node.close();

        assertEquals(Outcome.Status.NOT_APPLIED, client.execute(order("A")).status());
        assertEquals(Outcome.Status.NOT_APPLIED, client.submit(order("A")).join().status());
        assertThrows(UnansweredException.class, () -> client.execute(Transfer.search("A")));
    }

    @Test
    void shouldStopAtForeignBooksAndAcceptItsOwn() {
        client.execute(order("A"));
        final String seen = client.seen();
        assertTrue(seen.startsWith(node.engine().seen().split("-", -1)[0]), seen);
        try (SuanpanClient again = node.client()) {
            again.expect(seen);
            assertNull(again.stopReason());
            assertEquals(seen, again.seen());
        }
        try (EmbeddedNode other = open("other"); SuanpanClient foreign = other.client()) {
            foreign.expect(seen);
            assertNotNull(foreign.stopReason());
            assertEquals(Outcome.Status.UNKNOWN, foreign.execute(order("A")).status());
            assertEquals(0, other.engine().status().sequence());
        }
    }
}
