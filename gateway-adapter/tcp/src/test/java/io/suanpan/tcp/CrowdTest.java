package io.suanpan.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import io.suanpan.client.Outcome.Status;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client pays beside 10,000 idle connections and 1,000 that send a byte now and then. */
@Tag(Campaign.LONG)
class CrowdTest {
    private static final int IDLE = 10_000;
    private static final int SLOW = 1_000;
    private static final int DESCRIPTORS = IDLE + SLOW + 1_000;
    private static final int PAYMENTS = 10_000;
    private static final long BYTES_OF_A_CONNECTION = 32_768;

    private long lastId;

    @Test
    void shouldAnswerEachPaymentAndKeepNoMemory() throws IOException {
        final long limit = ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getMaxFileDescriptorCount();
        assumeTrue(limit >= DESCRIPTORS, () -> "SKIPPED: this needs ulimit -n " + DESCRIPTORS + ", not " + limit);
        try (Bank bank = new Bank(engine -> engine, new TcpContext().connections(IDLE + 2 * SLOW))) {
            pay(bank);
            final long alone = usedBytes();
            for (int times = 0; times < 2; times++) {
                final Process crowd = ChildJvm.of(List.of("-Xmx256m"), Crowd.class, "" + bank.door.port(), "" + IDLE, "" + SLOW).start();
                try {
                    Await.until("all are connected", () -> bank.door.connections() > IDLE + SLOW || !crowd.isAlive());
                    pay(bank);
                    final long more = usedBytes() - alone;
                    assertTrue(more < (IDLE + SLOW) * BYTES_OF_A_CONNECTION);
                    assertTrue(crowd.isAlive());
                } finally {
                    crowd.destroyForcibly();
                }
                Await.until("nothing is left of it", () -> bank.door.connections() == 1 && bank.door.queuedBytes() == 0);
            }
        }
    }

    private void pay(final Bank bank) {
        for (int i = 0; i < PAYMENTS; i++) {
            assertEquals(Status.SUCCEEDED, bank.client.execute(Bank.pay(Bank.CHANNEL, Bank.WALLET, 1).id(++lastId)).status());
        }
    }

    private static long usedBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
            + ((ByteBufAllocatorMetricProvider) ByteBufAllocator.DEFAULT).metric().usedDirectMemory();
    }
}
