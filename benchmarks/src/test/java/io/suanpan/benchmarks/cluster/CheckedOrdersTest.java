package io.suanpan.benchmarks.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.config.TimeoutsName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verdict of the failover with orders, on a real member. */
@Tag(Campaign.LONG)
class CheckedOrdersTest {
    @TempDir
    private Path directory;

    @Test
    void shouldSayPaidOnceOnlyIfTheLedgerAgrees() throws IOException {
        final MemberSettings settings = new MemberSettings(
            1, MemberSettings.anyBasePort(), directory, TimeoutsName.PATIENT, 500, 20_000, 500);
        try (LocalCluster cluster = LocalCluster.start(settings);
            SuanpanClient client = SuanpanClient.connect(settings.tcpAddress(cluster.leader())).within(Duration.ofMinutes(2))) {
            final CheckedOrders orders = new CheckedOrders(client, 10, 1);
            orders.open();
            assertEquals(1_001, orders.pay(5_000) + orders.pay(1));
            assertEquals("payments paused for 20 ms while the leader was replaced; each of 1,001 orders was paid once", verdict(orders));

            client.execute(OrderCommand.pay("one too many", 10, 2, 1));
            assertEquals("INVALID: no order is paid twice: 8 of 10 accounts have the totals of their orders", verdict(orders));

            client.execute(Command.freeze(LoadOrder.FEE_ACCOUNT, Command.Side.CREDIT));
            orders.pay(1);
            assertTrue(verdict(orders).startsWith("INVALID: every call succeeded: "), () -> verdict(orders));

            cluster.kill(cluster.leader());
            final String unread = verdict(new CheckedOrders(client.within(Duration.ofMillis(100)), 10, 1));
            assertTrue(unread.startsWith("INVALID: every call succeeded: a read has failed: "), unread);
        }
    }

    private static String verdict(final CheckedOrders orders) {
        final Report report = new Report(Report.ORDER_FAILOVER).put("silence_ms", 20.0);
        orders.check(report);
        return report.headline();
    }
}
