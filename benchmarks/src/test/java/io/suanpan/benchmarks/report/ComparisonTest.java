package io.suanpan.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonTest {
    private static final String VALID = "\"accounts\":100,\"valid\":true,";

    private static Report run(final String figures) throws IOException {
        return Report.read("run", "{\"scenario\":\"disk\"," + figures + "}");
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
        final Comparison comparison = Comparison.of(run(VALID + before), run(VALID + after));
        assertEquals(change == null ? List.of() : List.of(change), comparison.lines());
        assertEquals(change != null && change.contains("WORSE"), comparison.isWorse());
    }

    @Test
    void shouldSeeSmallChangesInManyRepetitions() throws IOException {
        final Report before = repeated(1_000, 1_010, 1_020, 1_030, 1_040);
        assertTrue(Comparison.of(before, repeated(900, 910, 920, 930, 940)).isWorse());
        assertEquals(List.of(), Comparison.of(before, repeated(900, 910, 920, 930, 1_000)).lines());
    }

    private static Report repeated(final int... tps) {
        return Repetitions.combine(Arrays.stream(tps).mapToObj(value -> new Report("disk").put("tps", value)).toList());
    }

    @Test
    void shouldNotCompareDifferentConditions() throws IOException {
        final Report before = run(VALID + "\"tps\":1");
        final Report after = run("\"accounts\":200,\"valid\":true,\"tps\":1");
        assertTrue(assertThrows(IOException.class, () -> Comparison.of(before, after)).getMessage()
            .endsWith("not compared: accounts was 100 and is 200"));
    }

    @Test
    void shouldTakeAnInvalidRunForARegression() throws IOException {
        assertTrue(Comparison.of(run(VALID + "\"tps\":1000"), run("\"accounts\":100,\"valid\":false,\"why_invalid\":\"digest: 1 = 2\""))
            .isWorse());
    }
}
