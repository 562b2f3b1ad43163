package io.suanpan.node;

import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.ring.Await;
import io.suanpan.node.cli.Terminal;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Program in its own process, as a user runs it: one subcommand until it ends. */
final class Program {
    private static final List<String> OPTIONS = List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError");

    private final List<String> options = new ArrayList<>(OPTIONS);
    private final Path scratch;
    private String input = "";
    private File output;
    private final Map<String, String> environment = new HashMap<>();

    /**
     * Output and exit code of a subcommand that has ended.
     *
     * @param exitCode of the process
     * @param out      all of its standard output
     * @param err      all of its standard error
     */
    record Ended(int exitCode, String out, String err) {
        /** Only line on standard error, apart from waiting messages that appear on slow machines. */
        String complaint() {
            final List<String> lines = err.lines().filter(line -> !line.startsWith("waiting for ")).toList();
            if (lines.size() != 1) {
                throw new AssertionError("not one line: " + err);
            }
            return lines.get(0).strip();
        }
    }

    /** Creates a run with a directory for its files. */
    Program(final Path scratch) {
        this.scratch = scratch;
    }

    /** Runs a subcommand in this process. It saves the start of a JVM where the subcommand only asks running nodes. */
    static Ended ask(final String... args) {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final int exitCode = new SuanpanCommand(Terminal.NONE, new PrintWriter(out), new PrintWriter(err)).run(args);
        return new Ended(exitCode, out.toString(), err.toString());
    }

    static ProcessBuilder process(final String... args) {
        return process(List.of(), args);
    }

    /** Prepares a process with more options of the JVM's, which win over the usual ones. */
    static ProcessBuilder process(final List<String> more, final String... args) {
        final List<String> options = new ArrayList<>(OPTIONS);
        options.addAll(more);
        return ChildJvm.of(options, Main.class, args);
    }

    /** An option of the JVM's. */
    Program option(final String value) {
        options.add(value);
        return this;
    }

    /** Sets the standard input. */
    Program input(final String value) {
        input = value;
        return this;
    }

    /** Sets a file for standard output; otherwise the test reads it. */
    Program output(final File value) {
        output = value;
        return this;
    }

    /** Sets {@code NO_COLOR} in its environment. */
    Program noColour() {
        return environment("NO_COLOR", "1");
    }

    /** Sets an environment variable. */
    Program environment(final String name, final String value) {
        environment.put(name, value);
        return this;
    }

    Ended run(final String... args) {
        try {
            final Path in = Files.writeString(Files.createTempFile(scratch, "in", ""), input);
            final Path out = Files.createTempFile(scratch, "out", "");
            final Path err = Files.createTempFile(scratch, "err", "");
            final ProcessBuilder builder = ChildJvm.of(options, Main.class, args).redirectInput(in.toFile())
                .redirectOutput(output == null ? out.toFile() : output).redirectError(err.toFile());
            builder.environment().remove("NO_COLOR");
            builder.environment().putAll(environment);
            final Process process = builder.start();
            if (!process.waitFor(Await.DEADLINE_S, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(
                    "still running after " + Await.DEADLINE_S + " s: " + Arrays.toString(args) + Files.readString(err));
            }
            return new Ended(process.exitValue(), Files.readString(out), Files.readString(err));
        } catch (final IOException e) {
            throw new IllegalStateException(e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
