package io.suanpan.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.node.SuanpanCommand;
import io.suanpan.node.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonTest {
    private static final String VALID = "\"accounts\":100,\"valid\":true,";

    @TempDir
    private Path root;

    /** Writes one report for each repetition, and returns their folder. */
    private Path reports(final String name, final String... repetitions) throws IOException {
        final Path folder = Files.createDirectories(root.resolve(name));
        for (final String figures : repetitions) {
            new ReportFolder(folder, LocalDate.of(2026, 1, 1), "made-up", "bench", Map.of())
                .write(List.of(Report.read("disk", "{" + figures + "}")));
        }
        return folder;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', value = {
        "\"tps\":1000                 | \"tps\":850                   | ",
        "\"tps\":1000                 | \"tps\":790                   | disk: WORSE: tps was 1,000/s and is 790/s (-21 %)",
        "\"tps\":1000                 | \"tps\":1300                  | disk: better: tps was 1,000/s and is 1,300/s (+30 %)",
        "\"p50_us\":100               | \"p50_us\":160                | disk: WORSE: p50_us was 100 µs and is 160 µs (+60 %)",
        "\"p99_us\":100               | \"p99_us\":190                | ",
        "\"p99_us\":100               | \"p99_us\":210                | disk: WORSE: p99_us was 100 µs and is 210 µs (+110 %)",
        "\"bytes_per_account\":100    | \"bytes_per_account\":104     | disk: WORSE: bytes_per_account was 100 B and is 104 B (+4 %)",
        "\"hiccup_p50_us\":100        | \"hiccup_p50_us\":900         | ",
        "\"offered\":900,\"tps\":900  | \"offered\":900,\"tps\":880   | disk: WORSE: 900/s offered, 880/s reached",
    })
    void shouldTellChangesFromNoise(final String before, final String after, final String change) throws IOException {
        final Comparison comparison = Comparison.of(reports("a", VALID + before), reports("b", VALID + after));
        assertEquals(change == null ? List.of() : List.of(change), comparison.lines());
        assertEquals(change != null && change.contains("WORSE"), comparison.isWorse());
    }

    @Test
    void shouldSeeSmallChangesInManyRepetitions() throws IOException {
        final Path before = reports("a", repetitions(1_000, 1_010, 1_020, 1_030, 1_040));
        assertTrue(Comparison.of(before, reports("b", repetitions(900, 910, 920, 930, 940))).isWorse());
        assertEquals(List.of(), Comparison.of(before, reports("c", repetitions(900, 910, 920, 930, 1_000))).lines());
    }

    private static String[] repetitions(final int... tps) {
        return Arrays.stream(tps).mapToObj(value -> VALID + "\"tps\":" + value).toArray(String[]::new);
    }

    @Test
    void shouldNotCompareDifferentConditions() throws IOException {
        final Path before = reports("a", VALID + "\"tps\":1");
        final Path after = reports("b", "\"accounts\":200,\"valid\":true,\"tps\":1");
        assertTrue(assertThrows(IOException.class, () -> Comparison.of(before, after)).getMessage().startsWith("nothing to compare: "));
    }

    @Test
    void shouldExitWithOneOnlyAfterARegression() throws IOException {
        final String fast = reports("fast", VALID + "\"tps\":1000").toString();
        final String slow = reports("slow", VALID + "\"tps\":500").toString();
        final String wrong = reports("wrong", "\"accounts\":100,\"valid\":false,\"why_invalid\":\"digest: 1 = 2\"").toString();
        assertEquals(0, run(fast, fast));
        assertEquals(0, run(slow, fast));
        assertEquals(1, run(fast, slow));
        assertEquals(1, run(fast, wrong));
        assertEquals(2, run(fast, root.resolve("nowhere").toString()));
    }

    private static int run(final String before, final String after) {
        final PrintWriter out = new PrintWriter(new StringWriter());
        return new SuanpanCommand(Terminal.NONE, out, out).run("bench", "compare", before, after);
    }
}
