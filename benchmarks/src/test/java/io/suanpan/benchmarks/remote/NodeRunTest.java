package io.suanpan.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.load.Arrival;
import io.suanpan.benchmarks.load.IdKind;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.load.Traffic;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.BenchRun;
import io.suanpan.benchmarks.run.LogSource;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.Scenario;
import io.suanpan.benchmarks.run.Via;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.ThreadingMode;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.standalone.config.IdleStrategyName;
import java.nio.file.Path;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs on a real node in another process, with all their checks. */
@Tag(Campaign.LONG)
class NodeRunTest {
    @TempDir
    private Path directory;

    @ParameterizedTest(name = "{0}, {1} threads, {2} in flight, batches of {3}, {4} legs")
    @CsvSource({"TCP, 1, 4, 16, 3", "TCP, 3, 1, 1, 1", "HTTP, 3, 1, 4, 2"})
    void shouldAccountForEveryAnswer(final Via via, final int threads, final int inFlight, final int batch, final int legs)
        throws Exception {
        final Report report = BenchRun.run(new RunSettings("suanpan", Scenario.TRANSFER, new Population(500, 0.1, 1L << 40), IdKind.UUIDV7,
            new LoadShape(threads, threads, inFlight, batch, 0, () -> YieldingIdleStrategy.INSTANCE, 60,
                new Traffic(legs, Arrival.CONSTANT, 1, 1)),
            Durability.PROCESS, directory,
            ThreadingMode.SHARED, IdleStrategyName.DOORBELL, 32_768, 1_024, 2_000, 10_000, 0, 0.3, 1, false, 0, true, via, 0, 0, null,
            null),
            (run, logs) -> new NodeTarget(run), LogSource::journal, (phase, done, detail) -> {});
        assertTrue(report.isValid(), report::headline);
        assertEquals(via.toString(), report.text("via"));
        assertTrue(report.number("accepted") > 0 && report.number("node_cpu_ns_per_command") > 0, () -> report.members().toString());
    }
}
