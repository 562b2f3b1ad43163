package io.suanpan.tcp;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.StubLog;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The way of a lone call through port, ring and client. */
class SingleCallTest {
    private static final int CALLS = 500;

    private static OrderCommand order(final long number) {
        return OrderCommand.pay(Long.toString(number), Bank.CHANNEL, Bank.MERCHANT, 1).scope("shop");
    }

    @Test
    void shouldBeAnsweredByThePortsThreadWithoutGarbage() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final AtomicReference<Thread> port = new AtomicReference<>();
        try (Bank bank = new Bank(engine -> (batch, handler) -> {
            port.set(Thread.currentThread());
            return engine.submit(batch, handler);
        }, new TcpContext())) {
            final long id = port.get().threadId();
            long least = Long.MAX_VALUE;
            for (int round = 0; round < 10; round++) {
                final long before = threads.getThreadAllocatedBytes(id);
                for (int i = 0; i < CALLS; i++) {
                    assertEquals(Outcome.Status.SUCCEEDED, bank.client.execute(order((long) round * CALLS + i)).status());
                }
                least = Math.min(least, threads.getThreadAllocatedBytes(id) - before);
            }
            assertTrue(least < 20 * CALLS, least + " bytes"); // without the launcher's flags, the JDK may box the socket's number
        }
    }

    @Test
    void shouldRunTheStageOnThePortsThread() {
        final Set<String> journaling = ConcurrentHashMap.newKeySet();
        final AtomicLong numbers = new AtomicLong();
        try (Suanpan engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(10).holds(10))
            .commandLog(new StubLog().allowingGuests().onCommit(call -> journaling.add(Thread.currentThread().getName()))));
            TcpDoor door = new TcpDoor(new TcpContext().port(0), new Node(engine, Durability.MEMORY))) {
            assertDoesNotThrow(door::open);
            try (SuanpanClient client = SuanpanClient.connect("127.0.0.1:" + door.port())) {
                Await.until("the port's thread has journaled",
                    () -> client.execute(Command.openAccount(numbers.incrementAndGet()).ledger(156).code(1)) != null
                        && journaling.stream().anyMatch(name -> name.startsWith("suanpan-tcp")));
            }
        }
    }

    @Test
    void shouldCompleteAFutureOnTheClientsThreadIfAsked() {
        final CountDownLatch attached = new CountDownLatch(1);
        final AtomicBoolean holds = new AtomicBoolean();
        try (Bank bank = new Bank(engine -> (batch, handler) -> {
            if (holds.get()) {
                ThreadEnd.await(attached);
            }
            return engine.submit(batch, handler);
        }, new TcpContext())) {
            holds.set(true);
            final List<CompletableFuture<String>> names = Stream.of(bank.client, bank.client.directCallbacks().within(Duration.ofHours(1)))
                .map(client -> client.submit(order(1)).thenApply(outcome -> Thread.currentThread().getName())).toList();
            attached.countDown();
            Await.until("both have their answers", () -> names.stream().allMatch(CompletableFuture::isDone));
            assertEquals(List.of(false, true), names.stream().map(name -> name.join().equals("suanpan-client")).toList());
        }
    }
}
