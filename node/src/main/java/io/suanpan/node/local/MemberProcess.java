package io.suanpan.node.local;

import io.suanpan.node.logs.JsonLog;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Member in its own process, with the same Java, options and class path as this one. Its standard input is a pipe that
 * this process never writes to. When this process ends in any way, the pipe ends, and the member ends too.
 */
final class MemberProcess {
    private static final String PROGRAM = "io.suanpan.node.Main";
    private static final double SHARE_OF_MEMORY = 60;
    private static final long LAST_WORDS_MS = 2_000;

    final int id;
    final Process process;
    private final List<Thread> listeners = new ArrayList<>();
    private volatile boolean ready;

    /** Starts a member whose settings file is written. It is not ready yet. The writers receive its standard output and error. */
    MemberProcess(final int id, final LocalMembers settings, final PrintWriter out, final PrintWriter err) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(command(settings.count(), settings.jvmOptions(), settings.file(id)));
        builder.environment().remove(JsonLog.VARIABLE); // this process reads the lines, and prints them for people
        this.id = id;
        this.process = builder.start();
        passOn(process.getInputStream(), out);
        passOn(process.getErrorStream(), err);
    }

    private static List<String> command(final int count, final List<String> jvmOptions, final Path config) {
        final List<String> own = ManagementFactory.getRuntimeMXBean().getInputArguments();
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        own.stream().filter(option -> !option.startsWith("-agent") && !option.startsWith("-javaagent")
            && !option.startsWith("-Dsuanpan.terminal")).forEach(command::add);
        if (own.stream().noneMatch(option -> option.startsWith("-Xmx"))) {
            command.add("-XX:MaxRAMPercentage=" + SHARE_OF_MEMORY / count);
        }
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), PROGRAM,
            "serve", "--until-input-ends", "--config", config.toString()));
        return command;
    }

    private void passOn(final InputStream from, final PrintWriter to) {
        final Thread thread = new Thread(() -> {
            try (BufferedReader lines = new BufferedReader(new InputStreamReader(from, StandardCharsets.UTF_8))) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    to.println("member " + id + " | " + line);
                    if (line.startsWith("ready at ")) {
                        ready = true;
                    }
                }
            } catch (final IOException | UncheckedIOException e) {
                to.println("member " + id + ": cannot read its output: " + e.getMessage());
            }
        }, "suanpan-member-" + id);
        thread.setDaemon(true);
        thread.start();
        listeners.add(thread);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Whether it has had a leader. */
    boolean isReady() {
        return ready;
    }

    /**
     * Requests the end of the process. This uses its handle, because {@link Process#destroy()} would also close the
     * pipes with its last messages.
     */
    void terminate() {
        process.toHandle().destroy();
    }

    /** Waits until the process has ended, and its last messages are printed. */
    void awaitEnd() throws InterruptedException {
        process.waitFor();
        for (final Thread listener : listeners) {
            listener.join(LAST_WORDS_MS);
        }
    }

    void kill() {
        process.destroyForcibly();
    }
}
