package io.suanpan.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Campaign.LONG)
class ImportRunTest {
    @TempDir
    private Path directory;

    @Test
    void shouldImportEveryWalletOfEachRound() throws IOException {
        final Report report = new ImportRun(7_500, directory, (phase, done, note) -> {}).run();
        assertTrue(report.isValid(), report::headline);
        assertTrue(report.number("heap_mib") > 0 && report.number("share_of_transfers") > 0);
    }
}
