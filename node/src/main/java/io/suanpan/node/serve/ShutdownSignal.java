package io.suanpan.node.serve;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Request to end the server, with its cause. SIGTERM and SIGINT do not kill the process: they request a shutdown, and
 * the process exits with the exit code of the clean shutdown.
 */
public final class ShutdownSignal {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownSignal.class);

    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile Throwable fault;
    private volatile int exitCode;
    private boolean isInstalled;

    /** Handles SIGTERM and SIGINT from now on. */
    public synchronized void install() {
        if (!isInstalled) {
            Runtime.getRuntime().addShutdownHook(new Thread(this::onSignal, "suanpan-shutdown"));
            isInstalled = true;
        }
    }

    /** Requests a shutdown because the engine has stopped. */
    void onFault(final Throwable cause) {
        fault = cause;
        asked.countDown();
    }

    /** Requests a shutdown. */
    public void ask() {
        asked.countDown();
    }

    /** Waits until a shutdown is requested, at most for some milliseconds, and returns whether it was. */
    public boolean await(final long ms) throws InterruptedException {
        return asked.await(ms, TimeUnit.MILLISECONDS);
    }

    /** Requests a shutdown when standard input ends, which happens when a parent process has ended in any way. */
    public void whenInputEnds() {
        final Thread thread = new Thread(this::readInput, "suanpan-input");
        thread.setDaemon(true);
        thread.start();
    }

    private void readInput() {
        final byte[] ignored = new byte[64];
        try (InputStream in = new FileInputStream(FileDescriptor.in)) {
            int read = 0;
            while (read >= 0) {
                read = in.read(ignored);
            }
        } catch (final IOException e) {
            LOG.warn("Cannot read standard input: {}", e.getMessage());
        }
        ask();
    }

    /** Fault that stopped the engine; null = none. */
    Throwable fault() {
        return fault;
    }

    /** Lets the process exit with a code, after everything was closed. */
    public void finish(final int code) {
        exitCode = code;
        finished.countDown();
    }

    private void onSignal() {
        asked.countDown();
        try {
            finished.await();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // Otherwise the JVM would exit with 128 + the number of the signal, as if it had been killed.
        Runtime.getRuntime().halt(exitCode);
    }
}
