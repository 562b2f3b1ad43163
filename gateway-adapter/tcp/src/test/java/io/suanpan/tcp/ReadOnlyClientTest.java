package io.suanpan.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The Java client at a node that is read-only. */
class ReadOnlyClientTest {
    private final AtomicInteger refusals = new AtomicInteger();
    private volatile boolean isReadOnly;

    private Submitter gate(final Submitter engine) {
        return (batch, handler) -> {
            if (isReadOnly && (batch.operations() & Operation.BOOKINGS) != 0) {
                refusals.incrementAndGet();
                return Submission.READ_ONLY;
            }
            return engine.submit(batch, handler);
        };
    }

    @Test
    void shouldNeverCallTheRetryOfAPaymentNotApplied() {
        try (Bank bank = new Bank(this::gate, new TcpContext())) {
            final SuanpanClient client = bank.client.within(Duration.ofSeconds(Await.DEADLINE_S));
            final Command payment = Bank.pay(Bank.CHANNEL, Bank.WALLET, 7).id(1);
            client.execute(payment);
            isReadOnly = true;
            final Outcome retry = client.within(Duration.ofMillis(200)).execute(payment);
            assertEquals(Outcome.Status.UNKNOWN, retry.status(), retry::text);
            final int before = refusals.get();
            final CompletableFuture<Outcome> patient = client.submit(payment);
            Await.until("it is refused again and again", () -> refusals.get() > before + 2);
            assertEquals(7, client.execute(Account.read(Bank.WALLET)).creditsPosted());
            isReadOnly = false;
            assertEquals(Reason.EXISTS, patient.join().reason());
        }
    }
}
