package io.suanpan.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class AgainstPartsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--only ledger-pay,node,http    | node | 45000000",
        "--only ledger-pay,node,http    | http | 0",
        "--mix pay=1                    | node | 45000000",
        "--calls 7                      | node | 7",
        "--only node --seconds 5        | node | 0",
        "--sessions 2                   | node | 0",
    })
    void shouldCompareNodesWithOldBooksUnlessTheUserChoosesTheLoad(final String options, final String part, final long orders) {
        final CommandSpec spec = parse(List.of(("--against old " + options).split(" ", -1)));
        final Against against = new Against(spec, mixin(spec, BenchOptions.class), mixin(spec, ReportOptions.class));

        assertEquals(orders, mixin(parse(against.parts().get(part)), BenchOptions.class).count());
    }

    private static CommandSpec parse(final List<String> arguments) {
        final CommandLine line = new CommandLine(new BenchVerb()).setCaseInsensitiveEnumValuesAllowed(true);
        line.parseArgs(arguments.toArray(String[]::new));
        return line.getCommandSpec();
    }

    private static <T> T mixin(final CommandSpec spec, final Class<T> type) {
        return spec.mixins().values().stream().map(CommandSpec::userObject).filter(type::isInstance).map(type::cast).findAny()
            .orElseThrow();
    }
}
