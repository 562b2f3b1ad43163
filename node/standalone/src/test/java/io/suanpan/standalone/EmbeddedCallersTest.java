package io.suanpan.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.DirectPort;
import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.Node;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stages.RingRig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing that happens to a caller's thread stops the node, or pays an order twice. */
class EmbeddedCallersTest {
    private static final int ORDERS = 20_000;
    /** Depths at which a caller pays, from the end of its stack. They reach beyond the room that the ledger needs. */
    private static final int DEPTHS = 6_000;

    @TempDir
    private Path data;
    private EmbeddedNode node;
    private SuanpanClient client;
    private int depths;

    @BeforeEach
    void open() {
        node = EmbeddedNode.open(data, Callers.SETTINGS);
        client = node.client().within(Duration.ofSeconds(Await.DEADLINE_S));
        client.execute(new Batch().add(Command.openAccount(1).ledger(156).code(1)).add(Command.openAccount(2).ledger(156).code(1)));
    }

    @AfterEach
    void close() {
        client.close();
        node.close();
    }

    private Predicate<String> caller(final boolean isClient) {
        return isClient ? Callers.byClient(client) : Callers.byEngine(node);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPayWhileTheCallerIsInterrupted(final boolean isClient) {
        final Predicate<String> pays = caller(isClient);
        final AtomicInteger paid = new AtomicInteger();
        final Thread payer = new Thread(() -> {
            for (int number = 0; number < ORDERS && pays.test("N" + number); number++) {
                paid.incrementAndGet();
                if (number % 3 == 0) {
                    Thread.interrupted();
                }
            }
        });
        payer.start();
        while (payer.isAlive()) {
            payer.interrupt();
            LockSupport.parkNanos(20_000);
        }

        assertEquals(ORDERS, paid.get());
        assertPaidAfterARestart(ORDERS);
    }

    @Test
    void shouldLetTheCallerRunTheStageOnlyWithoutAnFsync(@TempDir final Path synced) {
        Await.until("the caller has run the stage", () -> isAnsweredOnOwnThread(node));
        try (EmbeddedNode other = EmbeddedNode.open(synced, Callers.SETTINGS + "node.durability = disk, journal.ring-bytes = 5 MiB")) {
            for (int call = 0; call < 100; call++) {
                assertFalse(isAnsweredOnOwnThread(other));
            }
        }
    }

    private static boolean isAnsweredOnOwnThread(final EmbeddedNode target) {
        final DirectPort port = new DirectPort(new Node(target.engine(), Durability.MEMORY));
        final AtomicReference<Thread> answering = new AtomicReference<>();
        try (SuanpanClient traced = SuanpanClient.inProcess((request, isAwaited, receiver) -> port.send(request, isAwaited, answer -> {
            answering.set(Thread.currentThread());
            receiver.accept(answer);
        })).within(Duration.ofSeconds(Await.DEADLINE_S))) {
            for (int call = 0; call < 5; call++) {
                traced.execute(OrderCommand.pay(UUID.randomUUID().toString(), 1, 2, 1));
            }
        }
        return Thread.currentThread().equals(answering.get());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepAnInterrupt(final boolean isClient) {
        for (int number = 0; number < 100; number++) {
            Thread.currentThread().interrupt();
            final boolean isPaid = caller(isClient).test("N" + number);
            assertTrue(Thread.interrupted() && isPaid);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPayOrOverflowAtEachDepthOfTheStack(final boolean isClient) {
        final Predicate<String> pays = caller(isClient);
        final String[] numbers = new String[DEPTHS];
        for (int i = 0; i < DEPTHS; i++) {
            numbers[i] = "N" + i;
        }
        assertTrue(pays.test(numbers[0]));
        RingRig.inThreads(1, thread -> descend(pays, numbers));

        for (final String number : numbers) {
            assertTrue(pays.test(number));
        }
        assertPaidAfterARestart(DEPTHS);
    }

    @SuppressWarnings("InfiniteRecursion")
    private void descend(final Predicate<String> pays, final String[] numbers) {
        try {
            descend(pays, numbers);
        } catch (final StackOverflowError e) {
            // the end of the stack
        }
        try {
            if (depths < DEPTHS) {
                final var unused = pays.test(numbers[depths++]);
            }
        } catch (final StackOverflowError e) {
            // the caller's own problem; the test repeats the order
        }
    }

    private void assertPaidAfterARestart(final int orders) {
        assertNull(node.engine().status().fault());
        close();
        open();
        assertEquals(orders, client.execute(Account.read(2)).creditsPosted());
    }
}
