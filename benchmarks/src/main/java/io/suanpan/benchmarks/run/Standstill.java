package io.suanpan.benchmarks.run;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Suspends processes until it is closed. They also continue if this process ends in any way, so that they can end too. */
public final class Standstill implements AutoCloseable {
    private static final String SCRIPT = "trap '' INT TERM HUP PIPE; kill -s STOP \"$@\"; echo; read -r line; kill -s CONT \"$@\"";

    private final Process shell;

    public Standstill(final List<ProcessHandle> processes) throws IOException {
        shell = new ProcessBuilder(
            Stream.concat(Stream.of("sh", "-c", SCRIPT, "sh"), processes.stream().map(process -> Long.toString(process.pid()))).toList())
            .redirectError(ProcessBuilder.Redirect.DISCARD).start(); // the checks report a process that has ended
        if (shell.getInputStream().read() < 0) {
            throw new IOException("cannot suspend the nodes: sh has ended");
        }
    }

    @Override
    public void close() throws IOException {
        shell.getOutputStream().close();
        shell.onExit().join();
    }
}
