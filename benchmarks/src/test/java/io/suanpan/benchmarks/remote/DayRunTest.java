package io.suanpan.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Campaign.LONG)
class DayRunTest {
    @TempDir
    private Path directory;

    @Test
    void shouldCloseADayWhileTheNodePays() throws IOException, InterruptedException {
        final Report report = new DayRun(20_001, null, 0, directory, (phase, done, note) -> {}).run(0, 0.1);
        assertTrue(report.isValid(), report::headline);
        assertEquals(101, report.number("merchants"));
        assertTrue(report.number("tool_cpu_ns_per_order") > 0 && report.number("tool_memory_bytes") > 0);
        assertTrue(report.number("during_night_p99_us") > 0);
    }
}
