package io.suanpan.benchmarks.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.ring.Await;
import io.suanpan.node.config.TimeoutsName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cluster for a measurement, of nodes in processes of their own. */
class LocalClusterTest {
    @TempDir
    private Path directory;

    @Test
    void shouldSeeAndKillRealNodes() throws IOException {
        final MemberSettings settings = new MemberSettings(
            1, MemberSettings.anyBasePort(), directory, TimeoutsName.DEFAULT, 500, 2_000, 500);
        final Path driver = Path.of(settings.addresses().get(0).driverDirectory());
        try (LocalCluster cluster = LocalCluster.start(settings)) {
            final MemberState state = cluster.states().get(0);
            assertTrue(state.leads(), state::toString);
            assertTrue(Files.exists(driver));
            cluster.kill(0);
            Await.until("the member has gone", () -> cluster.states().isEmpty());
            final Report report = new Report("failover");
            cluster.checkState(report, "all members", 1, 1);
            assertEquals("INVALID: all members in one state: []", report.headline());
        }
        assertFalse(Files.exists(driver), "what a killed member leaves in memory is removed");
    }
}
