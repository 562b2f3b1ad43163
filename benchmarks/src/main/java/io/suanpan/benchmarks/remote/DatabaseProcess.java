package io.suanpan.benchmarks.remote;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Process of another database on this machine. It ends at the latest with this process. */
final class DatabaseProcess implements AutoCloseable {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long BETWEEN_TRIES_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final String program;
    private final File log;
    private final Process process;
    private final Thread onExit;

    /**
     * Starts a program.
     *
     * @param debianPackage package that contains the program
     * @param log           receives its output
     * @param command       program and its arguments
     * @throws IOException if the program is not installed
     */
    DatabaseProcess(final String debianPackage, final File log, final List<String> command) throws IOException {
        this.program = debianPackage;
        this.log = log;
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log).start();
        } catch (final IOException e) {
            throw new IOException(debianPackage + " is not installed. On Debian and Ubuntu: apt-get install " + debianPackage, e);
        }
        onExit = new Thread(process::destroy);
        Runtime.getRuntime().addShutdownHook(onExit);
    }

    /** Connects as soon as the database accepts connections. */
    Caller connect(final Callers.Connector connector) throws IOException {
        final long deadline = System.nanoTime() + PATIENCE_NS;
        while (true) {
            try {
                return connector.connect();
            } catch (final IOException e) {
                if (!process.isAlive() || System.nanoTime() - deadline > 0) {
                    close();
                    throw new IOException(program + " did not start; " + log + " may have the reason", e);
                }
                LockSupport.parkNanos(BETWEEN_TRIES_NS);
            }
        }
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    boolean isRunning() {
        return process.isAlive();
    }

    /** Waits for a program that ends by itself. */
    void awaitEnd() throws IOException {
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(program + " did not start; " + log + " may have the reason");
        }
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(onExit);
        process.destroy();
        process.onExit().join();
    }
}
