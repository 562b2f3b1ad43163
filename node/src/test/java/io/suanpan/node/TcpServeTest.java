package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The TCP port of a real node, which is killed while clients pay. */
@Tag(Campaign.LONG)
class TcpServeTest {
    private static final int PAYMENTS = 1_000;
    private static final int PAYERS = 8;

    @TempDir
    private Path home;

    @Test
    void shouldMakeEachPaymentOnceAlthoughTheNodeIsKilled() throws IOException {
        final int port = FreePorts.take(1);
        final Path data = home.resolve("data");
        final String settings = ServingNode.SETTINGS + "tcp.port = " + port + "\n";
        try (SuanpanClient connected = SuanpanClient.connect("127.0.0.1:" + port)) {
            final SuanpanClient client = connected.within(Duration.ofSeconds(Await.DEADLINE_S));
            final AtomicInteger next = new AtomicInteger();
            final AtomicInteger paid = new AtomicInteger();
            final List<Thread> payers = new ArrayList<>();
            for (int i = 0; i < PAYERS; i++) {
                payers.add(new Thread(() -> pay(client, next, paid), "test-payer-" + i));
            }
            try (ServingNode first = new ServingNode(home, data, settings)) {
                assertTrue(first.out().contains("tcp port    127.0.0.1:" + port), first::out);
                client.execute(Command.openAccount(1).ledger(156).code(1));
                client.execute(Command.openAccount(2).ledger(156).code(1));
                payers.forEach(Thread::start);
                Await.until("a third is paid", () -> paid.get() > PAYMENTS / 3);
                first.kill();
            }
            try (ServingNode second = new ServingNode(home, data, settings)) {
                Await.ended(payers);
                assertEquals(PAYMENTS, paid.get());
                assertEquals(PAYMENTS, client.execute(Account.read(2)).creditsPosted());
                assertEquals(1, second.metric("suanpan_tcp_connections"));
                assertEquals(0, second.terminate());
            }
        }
    }

    private static void pay(final SuanpanClient client, final AtomicInteger next, final AtomicInteger paid) {
        for (int id = next.incrementAndGet(); id <= PAYMENTS; id = next.incrementAndGet()) {
            final Outcome outcome = client.execute(
                Command.transfer().id(id).debitAccountId(1).creditAccountId(2).amount(1).ledger(156).code(1));
            if (outcome.status() == Outcome.Status.SUCCEEDED) {
                paid.incrementAndGet();
            }
        }
    }
}
