package io.suanpan.benchmarks.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.node.config.TimeoutsName;
import io.suanpan.snapshot.format.Compression;
import java.nio.file.Path;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotStallRunTest {
    @TempDir
    private Path directory;

    @Test
    void shouldTimeEachSnapshot() throws Exception {
        final LoadShape shape = new LoadShape(1, 1, 8, 16, 0, () -> YieldingIdleStrategy.INSTANCE, 10);
        final MemberSettings members = new MemberSettings(1, MemberSettings.anyBasePort(), directory.resolve("data"),
            TimeoutsName.DEFAULT, 1_000, 1_000, 1_000);
        final Report report = SnapshotStallRun.run(new Population(1_000), shape, members, Compression.LZ4);
        assertTrue(report.isValid(), report::headline);
        assertEquals(3, report.list("stalls_ms").size());
        assertTrue(report.list("stalls_ms").stream().allMatch(ms -> (double) ms > 0), report::headline);
    }
}
