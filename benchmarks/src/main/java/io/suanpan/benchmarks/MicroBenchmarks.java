package io.suanpan.benchmarks;

import io.suanpan.benchmarks.run.JavaCommand;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.VerbException;
import java.io.File;
import java.io.PrintWriter;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.openjdk.jmh.runner.NoBenchmarksException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/** Runs the micro-benchmarks whose names match, each in a JVM of its own with this one's options. */
final class MicroBenchmarks {
    private MicroBenchmarks() {}

    static int run(final String regex, final PrintWriter err) {
        try {
            // JMH gives its JVMs this class path, which lacks the tools.
            final Path own = Path.of(MicroBenchmarks.class.getProtectionDomain().getCodeSource().getLocation().toURI());
            System.setProperty("java.class.path", System.getProperty("java.class.path") + File.pathSeparator + own.resolveSibling("*"));
            new Runner(new OptionsBuilder()
                .include("io\\.suanpan\\.benchmarks\\.micro\\..*" + Pattern.compile(regex).pattern())
                .jvmArgsAppend(JavaCommand.NO_BOUNDS_CHECKS)
                .shouldFailOnError(true)
                .build()).run();
            return ExitCode.OK;
        } catch (final PatternSyntaxException e) {
            throw VerbException.badInput("--micro: " + e.getMessage());
        } catch (final NoBenchmarksException e) {
            throw VerbException.badInput("--micro: no micro-benchmark matches " + regex);
        } catch (final RunnerException | URISyntaxException e) {
            err.println("bench: " + e.getMessage());
            return ExitCode.FAILED;
        }
    }
}
