package io.suanpan.benchmarks;

import io.suanpan.benchmarks.report.Comparison;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code suanpan bench compare}: compares two reports. */
@Command(name = "compare", description = "Compares two reports, and prints the figures that changed beyond noise.",
    footer = {"", "Both must come from the same machine. For small changes, repeat each benchmark five times or more.",
        "Exit codes: 0 nothing is worse, 1 a figure is worse, 2 usage."})
final class CompareVerb extends Verb {
    @Parameters(index = "0", paramLabel = "BEFORE", description = "Folder that --report wrote, or a folder with several of them.")
    private Path before;

    @Parameters(index = "1", paramLabel = "AFTER", description = "The same for the other program version.")
    private Path after;

    @Override
    public Integer call() {
        final Comparison comparison;
        try {
            comparison = Comparison.of(before, after);
        } catch (final IOException e) {
            throw VerbException.badInput(e.getMessage());
        }
        comparison.lines().forEach(out()::println);
        out().println(comparison.verdict());
        return comparison.isWorse() ? ExitCode.FAILED : ExitCode.OK;
    }
}
