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
            final BenchOptions options = (BenchOptions) line.getMixins().get("options");
            final ClusterOptions cluster = (ClusterOptions) line.getMixins().get("cluster");
            options.check(line.getParseResult());
            options.settings(null, cluster.members);
            cluster.check();
        }, name));
    }
}
