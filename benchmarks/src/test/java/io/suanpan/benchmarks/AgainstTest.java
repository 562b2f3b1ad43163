package io.suanpan.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.Results;
import io.suanpan.engine.process.Release;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.SuanpanCommand;
import io.suanpan.node.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Comparisons with the last release. The exit code depends on the speed, so these tests read the reports. */
@Tag(Campaign.LONG)
class AgainstTest {
    private static final String RELEASE = Release.last().commit();

    private final StringWriter err = new StringWriter();

    @TempDir
    private Path directory;

    @Test
    void shouldCompareTheLedgerWithThatOfARelease() throws Exception {
        final List<Report> reports = compare("--only ledger");

        assertEquals(List.of("ledger-orders", "ledger-day", "ledger-single-orders", "ledger-pay", "ledger-transfers"),
            reports.stream().map(Report::name).toList());
        for (final Report report : reports) {
            assertTrue(report.number("gain") > 0 && report.text("against").contains(RELEASE.substring(0, 7)), report::headline);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--members 1 | member | pay_order",
        "--only http | http   | pay_order",
        "--mix day   | node   | pay_order",
    })
    void shouldCompareNodesWithThoseOfARelease(final String options, final String part, final String call) throws Exception {
        final Report report = compare(options + " --data " + directory.resolve("data")).get(0);

        assertEquals(List.of(part, call), List.of(report.name(), report.text("call")));
        assertTrue(report.numbers("gains").keySet().containsAll(Set.of("rate", "ledger", "port", "client", "all")), report::headline);
        assertTrue(report.parts("checks").stream().map(check -> check.text("name")).toList()
            .containsAll(List.of("the other build, sampled orders found", "this build, sampled orders found")));
        assertFalse(Files.exists(directory.resolve("data")));
    }

    @Test
    void shouldCompareTheSecondHalfOfANumberOfCalls() throws Exception {
        final Report report = compare("--calls 100000 --data " + directory.resolve("data")).get(0);

        assertTrue(report.number("warmup_calls") >= 50_000 && report.number("calls") >= 100_000, report.members()::toString);
        for (final Report check : report.parts("checks")) {
            assertTrue(!check.text("name").endsWith("as expected") || check.text("detail").contains("exists="), "the load is mixed");
        }
    }

    @Test
    void shouldCompareWholeRunsOfALoadThatCannotTakeTurns() throws Exception {
        assertEquals(List.of("before", "after"),
            compare("--rate 200 --durability process --data " + directory.resolve("data")).stream().map(Report::name).toList());
    }

    /** Returns the reports in the folder, which are all valid. */
    private List<Report> compare(final String options) throws IOException, InterruptedException {
        final Process script = new ProcessBuilder("../.ci/released", RELEASE).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        final String home = script.inputReader(StandardCharsets.UTF_8).readLine();
        assertEquals(0, script.waitFor());
        final Path reports = directory.resolve("reports");
        new SuanpanCommand(Terminal.NONE, new PrintWriter(err, true), new PrintWriter(err, true)).run(("bench --against " + home
            + "/suanpan --accounts 500 --retained 2000 --seconds 0.2 --warmup 0 --repeat 1 --report " + reports + " " + options)
            .split(" ", -1));
        assertTrue(Files.exists(reports), err::toString);
        try (Stream<Path> folders = Files.list(reports)) {
            final List<Report> runs = Results.read(folders.filter(Files::isDirectory).findFirst().orElseThrow()).runs();
            assertTrue(runs.stream().allMatch(Report::isValid), err::toString);
            return runs;
        }
    }
}
