package io.suanpan.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportFolderTest {
    private static final String VALID = "{\"tps\":1234567.8,\"p99_us\":812.4,\"valid\":true,\"why_invalid\":null,"
        + "\"checks\":[{\"name\":\"accounts\",\"passed\":true,\"detail\":\"all\"}]}";
    private static final String WRONG = "{\"tps\":9999999,\"p99_us\":1,\"valid\":false,\"why_invalid\":\"digest: 1 = 2\","
        + "\"checks\":[{\"name\":\"digest\",\"passed\":false,\"detail\":\"1 = 2\"}]}";

    @TempDir
    private Path root;

    @Test
    void shouldKeepWhatIsRight() throws IOException {
        final Path folder = folder("right").write(List.of(report("memory", VALID)));
        final String page = Files.readString(folder.resolve("report.md"));
        assertEquals("2026-11-23-right", folder.getFileName().toString());
        assertTrue(page.contains("**memory: 1,234,568 commands/s, p99 812 µs**"), page);
        assertTrue(page.contains("| memory | 1,234,568/s | 812 µs |"), page);
        assertTrue(page.contains("ok      accounts: all"), page);
        assertTrue(page.contains("cpu: an abacus"), page);
        assertEquals("raw", Files.readString(folder.resolve("memory-latency.hlog")));
        assertTrue(index().contains("1,234,568 commands/s, p99 812 µs"), index());
    }

    @Test
    void shouldKeepWhatIsWrongAndSaySo() throws IOException {
        final Path folder = folder("wrong").write(List.of(report("memory", WRONG)));
        final String page = Files.readString(folder.resolve("report.md"));
        assertTrue(page.contains("**memory: INVALID: digest: 1 = 2**"), page);
        assertTrue(page.contains("| memory | INVALID |"), page);
        assertTrue(page.contains("FAILED  digest: 1 = 2"), page);
        assertTrue(index().contains("INVALID: digest: 1 = 2"), index());
    }

    @Test
    void shouldSayWhetherAllRunsOfASuitePassed() throws IOException {
        folder("suite").write(List.of(report("memory", VALID), report("disk", VALID)));
        folder("wrong").write(List.of(report("memory", VALID), report("disk", WRONG)));

        assertTrue(index().contains("2 runs passed their checks") && index().contains("INVALID: digest: 1 = 2 (run disk)"), index());
    }

    @Test
    void shouldListTheNewestFirst() throws IOException {
        folder("a").write(List.of(report("memory", VALID)));
        folder("b").write(List.of(report("memory", VALID)));
        assertTrue(index().indexOf("2026-11-23-b") < index().indexOf("2026-11-23-a"));
    }

    @Test
    void shouldPlotValidRunsOnly() throws Exception {
        final Histogram latencies = new Histogram(3);
        latencies.recordValueWithCount(812_400, 1_000);
        final Report run = report("memory", VALID);
        run.keep("latency", latencies);
        final Path folder = folder("right").write(List.of(run));
        ReportFolder.render(root, true);
        assertTrue(page(folder).contains(Files.readString(folder.resolve("memory-percentiles.svg"))));
        assertTrue(Files.readString(root.resolve("index.html")).contains("2026-11-23-right/report.html"));
        run.check("<digest>", false, "1 & 2");
        final String wrong = page(folder("wrong").write(List.of(run)));
        assertTrue(wrong.contains("<h1 class='bad'>INVALID: &lt;digest&gt;: 1 &amp; 2") && !wrong.contains("<svg"), wrong);
    }

    @Test
    void shouldShowMediansAndHideNoFailure() throws Exception {
        final List<Report> runs = Stream.of(50, 10, 900, 20, 30).map(tps -> new Report("transfer").put("tps", tps)).toList();
        final String page = page(folder("five").write(List.of(Repetitions.combine(runs))));
        assertTrue(page.contains("<h1>30 commands/s") && page.contains("10/s to 900/s"), page);
        runs.get(1).put("offered", 20);
        assertEquals("20/s offered, 10/s reached", Repetitions.combine(runs).headline());
        runs.get(3).check("digest", false, "1 = 2");
        assertFalse(Repetitions.combine(runs).isValid());
    }

    @Test
    void shouldMarkAReportWithOneRunThatIsNotSteady() throws Exception {
        final Report cold = Repetitions.combine(Stream.of(0.01, 0.01, 0.2).map(share -> new Report("transfer").compiled(share)).toList());
        final Path folder = folder("cold").write(List.of(report("memory", VALID), cold));

        assertFalse(cold.isTrue("steady"));
        assertTrue(index().contains("2 runs passed their checks (NOT STEADY)"), index());
        assertTrue(page(folder).contains("(NOT STEADY)</h1>"));
        assertTrue(Files.readString(folder.resolve("report.md")).contains("The compiler took 20 % of the time"));
    }

    @Test
    void shouldKeepAnotherReadme() throws IOException {
        Files.writeString(root.resolve("README.md"), "# Mine");
        folder("a").write(List.of(report("memory", VALID)));
        assertEquals("# Mine", index());
    }

    @Test
    void shouldFindEveryCommittedReportSteady() throws IOException {
        for (final Path folder : ReportIndex.folders(Path.of("../perf-reports"))) {
            final String headline = Results.read(folder).headline();
            assertFalse(headline.isEmpty() || headline.contains(Report.NOT_STEADY), () -> folder + ": " + headline);
        }
    }

    /** Reads a page, which must be well-formed. */
    private static String page(final Path folder) throws Exception {
        DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(folder.resolve("report.html").toFile());
        return Files.readString(folder.resolve("report.html"));
    }

    private ReportFolder folder(final String name) {
        return new ReportFolder(root, LocalDate.of(2026, 11, 23), name, "./suanpan bench",
            Map.of("cpu", "an abacus", "cores", "2", "suanpan", "0.1"));
    }

    private String index() throws IOException {
        return Files.readString(root.resolve("README.md"));
    }

    private static Report report(final String name, final String line) throws IOException {
        final Report report = Report.read(name, line);
        report.hlogs().put("latency", "raw");
        return report;
    }
}
