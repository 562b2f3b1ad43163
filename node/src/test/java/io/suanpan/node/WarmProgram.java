package io.suanpan.node;

import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.ring.Await;
import io.suanpan.node.cli.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Process that runs one subcommand after the other, so that their code gets compiled. If one ends the process, the next starts it. */
final class WarmProgram implements AutoCloseable {
    private final Path out;
    private final Path err;
    private final Path end;
    private final ProcessBuilder command;

    private Process process;

    /** Prepares the process, with a directory for its output and options of its JVM. */
    WarmProgram(final Path scratch, final List<String> options) throws IOException {
        out = Files.createDirectories(scratch).resolve("out");
        err = scratch.resolve("err");
        end = scratch.resolve("exit-code");
        command = ChildJvm.of(options, WarmProgram.class, end.toString()).redirectInput(ProcessBuilder.Redirect.PIPE)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(out.toFile())).redirectError(ProcessBuilder.Redirect.appendTo(err.toFile()));
    }

    /** Runs each line of its input, and then writes the exit code to a file. */
    public static void main(final String[] args) throws IOException {
        System.setProperty("logback.configurationFile", "io/suanpan/node/logback.xml");
        final BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            final PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
            final PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
            final int exitCode = new SuanpanCommand(Terminal.NONE, out, err).run(line.split(" ", -1));
            out.flush();
            err.flush();
            Files.move(Files.writeString(Path.of(args[0] + ".part"), Integer.toString(exitCode)), Path.of(args[0]));
        }
        Runtime.getRuntime().halt(0);
    }

    /** Runs a subcommand, whose words have no spaces. */
    Program.Ended run(final String line) {
        try {
            Files.deleteIfExists(end);
            Files.writeString(out, "");
            Files.writeString(err, "");
            if (process == null || !process.isAlive()) {
                process = command.start();
            }
            process.getOutputStream().write((line + '\n').getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            Await.until(line, () -> Files.exists(end) || !process.isAlive());
            return new Program.Ended(Files.exists(end) ? Integer.parseInt(Files.readString(end)) : process.exitValue(),
                Files.readString(out, StandardCharsets.ISO_8859_1), Files.readString(err, StandardCharsets.ISO_8859_1));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends the process, with all that a failed subcommand has left to the end of its own. */
    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }
}
