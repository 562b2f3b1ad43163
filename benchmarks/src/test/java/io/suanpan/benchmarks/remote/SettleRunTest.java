package io.suanpan.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Campaign.LONG)
class SettleRunTest {
    @TempDir
    private Path directory;

    /** So many merchants that all workers have several portions. */
    @Test
    void shouldPayEveryMerchantOfEachDay() throws IOException {
        final Report report = new SettleRun(3_500, directory, (phase, done, note) -> {}).run();
        assertTrue(report.isValid(), report::headline);
        assertEquals(3_501, Files.readAllLines(directory.resolve("payouts/payouts-2024-01-03.csv")).size());
        assertTrue(report.number("heap_mib") > 0);
    }
}
