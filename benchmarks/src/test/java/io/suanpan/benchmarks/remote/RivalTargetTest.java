package io.suanpan.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.suanpan.benchmarks.load.Mix;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.OrderRun;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.SmallRuns;
import io.suanpan.engine.stream.Campaign;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    void shouldKeepTheSameBooksOfOrders(final String name, final String program, final int batch) throws Exception {
        assumeTrue(Files.exists(Path.of(program)), () -> name + " is not installed");
        final RunSettings settings = SmallRuns.of(name, directory, 1, 0.3, SmallRuns.clients(3, 1, batch),
            SmallRuns.orders(Mix.BASIC, true, batch == 1 ? List.of() : List.of(200), 0));
        final Report report = new OrderRun(settings, (phase, done, detail) -> {})
            .run(name.equals("redis") ? new Redis(directory, 500) : new Postgres(directory), null);
        assertTrue(report.isValid() && report.number("orders_per_s") > 0, report::headline);
    }
}
