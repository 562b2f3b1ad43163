package io.suanpan.benchmarks.reconcile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReconcileRunTest {
    @TempDir
    private Path directory;

    @Test
    void shouldReconcileWhatItHasWritten() throws IOException {
        final List<String> tasks = new ArrayList<>();
        final Report report = new ReconcileRun(10_000, directory, tasks::add).run();
        assertTrue(report.isValid(), report::headline);
        assertEquals(List.of("writing", "reading our postings", "reading the bill", "matching", "sorting the breaks",
            "listing the breaks"), tasks);
        assertEquals(tasks.subList(1, tasks.size()), List.copyOf(((Map<?, ?>) report.members().get("tasks")).keySet()));
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(0, files.count());
        }
        assertTrue(report.number("tps") > 0);
    }
}
