package io.suanpan.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Outcome.Status;
import io.suanpan.client.Payment;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.process.UnsteadyNetwork;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Payments through a network that breaks all the time. Each must be made once or not at all, and its outcome must be what
 * the ledger has.
 */
@Tag(Campaign.SCALED)
class ChaosTest {
    private static final int THREADS = 16;
    private static final int PAYMENTS = Campaign.size(1_500, 15_000);

    @Test
    void shouldApplyEachPaymentOnceAndReportWhatTheLedgerHas() throws IOException {
        final long seed = Seeds.next(ChaosTest.class);
        final AtomicReferenceArray<Outcome> outcomes = new AtomicReferenceArray<>(PAYMENTS);
        try (Bank bank = new Bank(1_000 + 2 * PAYMENTS); UnsteadyNetwork network = new UnsteadyNetwork(bank.door.port(), seed);
            SuanpanClient connected = SuanpanClient.connect(network.address())) {
            bank.client.execute(Bank.pay(Bank.CHANNEL, Bank.WALLET, PAYMENTS).id(1L << 40)); // not enough for all
            final SuanpanClient client = connected.within(Duration.ofSeconds(Await.DEADLINE_S));
            final AtomicInteger next = new AtomicInteger();
            final List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                threads.add(new Thread(() -> {
                    for (int n = next.getAndIncrement(); n < PAYMENTS; n = next.getAndIncrement()) {
                        outcomes.set(n, pay(client, n));
                    }
                }, "test-payer-" + i));
            }
            threads.forEach(Thread::start);
            Await.ended(threads);
            System.out.println("ChaosTest: the network broke " + network.breaks() + " times");
            assertTrue(network.breaks() > 10);
            assertAgreed(bank, outcomes);
        }
    }

    private static Outcome pay(final SuanpanClient client, final int n) {
        final Command payment = Bank.pay(Bank.WALLET, Bank.MERCHANT, amount(n));
        return n % 3 == 0 ? client.execute(payment.id(n + 1))
            : n % 3 == 1 ? client.submit(Payment.of(payment, Bank.pay(Bank.MERCHANT, Bank.CHANNEL, 0)).id(n + 1)).join()
            : client.execute(payment.reference("ORDER-" + n).id(n + 1));
    }

    private static long amount(final int n) {
        return 1L + n % 4;
    }

    private static void assertAgreed(final Bank bank, final AtomicReferenceArray<Outcome> outcomes) {
        long moved = 0;
        int declined = 0;
        for (int n = 0; n < PAYMENTS; n++) {
            final Outcome outcome = outcomes.get(n);
            final Result known = bank.engine
                .execute(io.suanpan.engine.command.Command.of(Operation.LOOKUP_TRANSFER).id(Id128.of(n + 1)).build());
            final boolean isPaid = known.code() == ResultCode.OK;
            assertEquals(isPaid ? Status.SUCCEEDED : Status.DECLINED, outcome.status(), "payment " + n + ": " + outcome + ", " + known);
            assertEquals(isPaid ? ResultCode.OK : ResultCode.DECLINED, known.code());
            moved += isPaid ? amount(n) : 0;
            declined += isPaid ? 0 : 1;
        }
        assertTrue(declined > 0, "the wallet had too much");
        assertEquals(moved, bank.client.execute(Account.read(Bank.WALLET)).debitsPosted());
        assertEquals(moved, bank.client.execute(Account.read(Bank.MERCHANT)).creditsPosted());
    }
}
