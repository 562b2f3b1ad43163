package io.suanpan.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.suanpan.benchmarks.load.IdKind;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.NumberKind;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.BenchRun;
import io.suanpan.benchmarks.run.LogSource;
import io.suanpan.benchmarks.run.OrderRun;
import io.suanpan.benchmarks.run.OrderSettings;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.Scenario;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.ThreadingMode;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.standalone.config.IdleStrategyName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs on Redis and PostgreSQL, where they are installed. */
@Tag(Campaign.LONG)
class RivalTargetTest {
    @TempDir
    private Path directory;

    @ParameterizedTest(name = "{0}, batches of {2}")
    @CsvSource({
        "redis,      /usr/bin/redis-server, 1", "redis,      /usr/bin/redis-server, 16",
        "postgresql, /usr/lib/postgresql,   1", "postgresql, /usr/lib/postgresql,   16"})
    void shouldKeepTheSameBooks(final String name, final String program, final int batch) throws Exception {
        assumeTrue(Files.exists(Path.of(program)), () -> name + " is not installed");
        final RunSettings settings = new RunSettings(name, Scenario.TRANSFER, new Population(500, 0.1, 1L << 40), IdKind.UUIDV7,
            new LoadShape(3, 3, 1, batch, 0, () -> YieldingIdleStrategy.INSTANCE, 60), Durability.DISK, directory, ThreadingMode.SHARED,
            IdleStrategyName.DOORBELL, 16_384, 1_024, 1, 1, 0, 0.3, 1, false, 0, false, null, 0, 0, null, null);
        final Report report = BenchRun.run(settings,
            (run, logs) -> name.equals("redis") ? new Redis(directory, 500) : new Postgres(directory),
            LogSource::journal, (phase, done, detail) -> {});
        assertTrue(report.isValid() && report.number("accepted") > 0, report::headline);
    }

    @ParameterizedTest(name = "{0}, batches of {2}")
    @CsvSource({
        "redis,      /usr/bin/redis-server, 1", "redis,      /usr/bin/redis-server, 16",
        "postgresql, /usr/lib/postgresql,   1", "postgresql, /usr/lib/postgresql,   16"})
    void shouldKeepTheSameBooksOfOrders(final String name, final String program, final int batch) throws Exception {
        assumeTrue(Files.exists(Path.of(program)), () -> name + " is not installed");
        final RunSettings settings = new RunSettings(name, Scenario.ORDERS, new Population(500, 0, 1L << 40), IdKind.NUMBERS,
            new LoadShape(3, 3, 1, batch, 0, () -> YieldingIdleStrategy.INSTANCE, 60), Durability.DISK, directory, ThreadingMode.SHARED,
            IdleStrategyName.DOORBELL, 16_384, 1_024, 1, 1, 0, 0.3, 1, false, 0, false, null, 0, 0, null,
            new OrderSettings(3, true, true, 0, "", false, batch == 1 ? List.of() : List.of(200), null, null, false, null, List.of(),
                NumberKind.RISING, 0));
        final Report report = new OrderRun(settings, (phase, done, detail) -> {})
            .run(name.equals("redis") ? new Redis(directory, 500) : new Postgres(directory), null);
        assertTrue(report.isValid() && report.number("orders_per_s") > 0, report::headline);
    }
}
