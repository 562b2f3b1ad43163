package io.suanpan.benchmarks;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.suanpan.benchmarks.suite.Suite;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

class SuiteTest {
    @ParameterizedTest
    @EnumSource
    void shouldHaveOnlyRunsThatBenchAccepts(final Suite suite) {
        suite.runs(1_000, List.of("--retained", "2000")).forEach((name, arguments) -> assertDoesNotThrow(() -> {
            final CommandLine line = new CommandLine(new BenchVerb()).setCaseInsensitiveEnumValuesAllowed(true);
            line.parseArgs(arguments.toArray(String[]::new));
            ((BenchOptions) line.getMixins().get("options")).settings(null, 0);
            ((ClusterOptions) line.getMixins().get("cluster")).check();
        }, name));
    }
}
