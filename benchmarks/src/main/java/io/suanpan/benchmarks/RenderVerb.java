package io.suanpan.benchmarks;

import io.suanpan.benchmarks.report.ReportFolder;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code suanpan bench render}: writes the pages of existing reports again. */
@Command(name = "render", description = "Writes the HTML pages of existing reports again.")
final class RenderVerb extends Verb {
    @Parameters(paramLabel = "DIR", description = "Folder that --report wrote, or a folder with several of them, which also gets an index.")
    private Path directory;

    @Option(names = "--svg", description = "Also writes each plot into an SVG file.")
    private boolean hasPlots;

    @Override
    public Integer call() {
        try {
            out().printf(Locale.ROOT, "%s%n", ReportFolder.render(directory, hasPlots)).flush();
            return ExitCode.OK;
        } catch (final IOException e) {
            throw VerbException.badInput(e.getMessage());
        }
    }
}
