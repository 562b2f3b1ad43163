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

    private final int id;
    private final Process process;
    private final List<Thread> listeners = new ArrayList<>();
    private volatile boolean ready;

    private MemberProcess(final int id, final Process process) {
        this.id = id;
        this.process = process;
    }

    /**
     * Starts a member.
     *
     * @param id     id of the member
     * @param count  number of members, which share the memory
     * @param jvmOptions options in addition to the options of this JVM
     * @param config file with its settings
     * @param out    receives its standard output
     * @param err    receives its standard error
     * @return the member, which is not ready yet
     * @throws IOException if the process cannot be started
     */
    static MemberProcess start(
        final int id, final int count, final List<String> jvmOptions, final Path config, final PrintWriter out, final PrintWriter err)
        throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(command(count, jvmOptions, config));
        builder.environment().remove(JsonLog.VARIABLE); // this process reads the lines, and prints them for people
        final MemberProcess member = new MemberProcess(id, builder.start());
        member.passOn(member.process.getInputStream(), out);
        member.passOn(member.process.getErrorStream(), err);
        return member;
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

    int id() {
        return id;
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Whether it has had a leader. */
    boolean isReady() {
        return ready;
    }

    /** Exit code of the process. */
    int exitCode() {
        return process.exitValue();
    }

    /**
     * Requests the end of the process. This uses its handle, because {@link Process#destroy()} would also close the
     * pipes with its last messages.
     */
    void terminate() {
        handle().destroy();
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
