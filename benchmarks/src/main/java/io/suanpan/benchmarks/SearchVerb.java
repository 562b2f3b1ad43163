package io.suanpan.benchmarks;

import io.suanpan.benchmarks.run.SearchGoal;
import io.suanpan.node.cli.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Unmatched;

/** {@code suanpan bench search}: finds the highest rate that holds a limit of latency. */
@Command(name = "search", description = "Finds the highest rate that meets a latency limit.",
    customSynopsis = "suanpan bench search --p99=TIME [--times=N] [OPTIONS OF BENCH]",
    footer = {"", "A period lasts --seconds (default 60). --rate adds a period at that rate. A search takes about 5 minutes.",
        "Exit codes: 0 found, 1 no rate met the limit or a check failed, 2 usage."})
final class SearchVerb extends Verb {
    @ParentCommand
    private BenchVerb bench;

    @Option(names = "--p99", paramLabel = "TIME", required = true, converter = DurationText.class,
        description = "Time within which 99 %% of the calls must be answered, for example 10ms.")
    private double p99Seconds;

    @Option(names = "--times", paramLabel = "N", defaultValue = "3",
        description = "Successive periods in which the rate must meet the limit (default ${DEFAULT-VALUE}).")
    private int times;

    @Unmatched
    private List<String> benchOptions = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        final CommandLine parent = spec.parent().commandLine();
        BenchOptions.require(times >= 1 && times <= 100, "--times", "must be 1 to 100");
        BenchOptions.require(parent.getParseResult().matchedOptions().isEmpty(), "options", "must follow the word search");
        parent.parseArgs(Stream.concat(Stream.of("--seconds=60"), benchOptions.stream()).toArray(String[]::new));
        return bench.search(new SearchGoal(p99Seconds * 1e6, times));
    }
}
