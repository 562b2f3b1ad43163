package io.suanpan.benchmarks.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.replication.client.ClusterClient;
import io.suanpan.replication.client.ClusterClientContext;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FailoverDrillTest {
    private static final Population POPULATION = new Population(100, 0, 1L << 40);

    private static Report drill(final LosableCluster cluster, final Runnable fault) throws InterruptedException {
        final LoadShape shape = new LoadShape(1, 1, 1_024, 16, 5_000, () -> YieldingIdleStrategy.INSTANCE, 10);
        try (ClusterClient client = new ClusterClient(new ClusterClientContext(), cluster)) {
            return new FailoverDrill(client, POPULATION, shape, 1).run(fault, 0.3, 0.2, 5);
        }
    }

    @Test
    void shouldTimeTheSilenceAndProveThatNothingWasLost() throws InterruptedException {
        final LosableCluster cluster = new LosableCluster(false);
        final Report report = drill(cluster, cluster::loseLeader);
        assertTrue(report.isValid(), report::headline);
        assertTrue(report.number("silence_ms") >= 150, () -> "silence " + report.number("silence_ms"));
        assertTrue(report.number("recovery_ms") >= 150, () -> "recovery " + report.number("recovery_ms"));
        assertTrue(report.number("resent") > 0 && report.number("repeated") > 0, report.members()::toString);
        assertEquals(0, report.number("unknown_batches"));
        assertEquals(0, report.number("declined"));
        assertEquals(1, report.number("elections"));
        assertEquals(1, report.number("sessions"));
    }

    @Test
    void shouldNotTakeTheLastAnswersOfADyingLeaderForTheRecovery() throws InterruptedException {
        final LosableCluster cluster = new LosableCluster(false);
        final Report report = drill(cluster, () -> {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            cluster.loseLeader();
        });
        assertTrue(report.isValid(), report::headline);
        assertTrue(report.number("silence_ms") >= 150, () -> "silence " + report.number("silence_ms"));
    }

    @Test
    void shouldShowNoSilenceWhereNothingFails() throws InterruptedException {
        final Report report = drill(new LosableCluster(false), () -> {});
        assertTrue(report.isValid(), report::headline);
        assertEquals(0, report.number("resent"));
        assertEquals(0, report.number("repeated"));
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldNoticeAClusterThatForgets() throws InterruptedException {
        final LosableCluster cluster = new LosableCluster(true);
        assertFalse(drill(cluster, cluster::loseLeader).isValid());
    }
}
