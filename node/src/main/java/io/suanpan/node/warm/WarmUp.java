package io.suanpan.node.warm;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.file.OwnerOnly;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.http.HttpContext;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.watch.WatchedNode;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Warm-up of a running node: it sends orders to a {@link ScratchNode} until the compiler has little left to do. The real node has its
 * ports open and votes meanwhile; it only does not say that it is ready. So the warm-up ends when a client comes, and whatever fails
 * in it costs only speed. The server's thread calls it.
 */
public final class WarmUp implements AutoCloseable {
    private static final String DIRECTORY = "warm-up";
    private static final long HEAP_BYTES = 512L << 20;
    private static final long DISK_BYTES = 2L << 30;
    /** Bounds the scratch files on a fast machine. */
    private static final long MOST_CALLS = 2_000_000;
    private static final long CLOSING_NS = TimeUnit.SECONDS.toNanos(1);
    /** The code is warm when the compiler has worked for less than a tenth of this time. */
    private static final long QUIET_MS = 2_000;
    private static final int FIRST_ROUNDS = 3;

    private final NodeSettings settings;
    private final WatchedNode node;
    private final HttpContext http;
    private final long limitNs;
    private final long startNs;
    private final Consumer<String> report;
    private final Thread thread = new Thread(this::run, "suanpan-warm-up");

    private long begunNs;
    private boolean isOver;
    private volatile boolean isToEnd;
    private volatile long calls;
    private volatile String outcome = "the time is over";

    /**
     * Prepares a warm-up, and deletes the files of one that was killed. Call it before the ports open.
     *
     * @param http    has the keys and the certificate of the ports
     * @param limitMs longest time; 0 = there is no warm-up
     * @param startNs start of the node's recovery
     * @param report  receives the outcome
     */
    public WarmUp(final NodeSettings settings, final WatchedNode node, final HttpContext http, final long limitMs, final long startNs,
        final Consumer<String> report) throws IOException {
        this.settings = settings;
        this.node = node;
        this.http = http;
        this.limitNs = TimeUnit.MILLISECONDS.toNanos(limitMs);
        this.startNs = startNs;
        this.report = report;
        if (node.data() != null && FileLookup.exists(node.data().resolve(DIRECTORY))) {
            FileTree.delete(node.data().resolve(DIRECTORY));
        }
        isOver = limitMs == 0;
        node.warming(!isOver);
    }

    /** Whether this JVM optimises hot code. Those of tests often do not. */
    public static boolean hasOptimisingCompiler() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(flag -> flag.matches("-Xint|-XX:TieredStopAtLevel=."))
            .reduce("4", (first, last) -> last).endsWith("4");
    }

    /** Begins when the node has recovered, and ends in time. Call it several times a second. */
    public void look(final BooleanSupplier hasClients) {
        final boolean isNew = thread.getState() == Thread.State.NEW;
        if (isOver || (isNew && !node.isInService())) {
            return;
        }
        final long nowNs = System.nanoTime();
        begunNs = isNew ? nowNs : begunNs;
        final long recoveryNs = node.leads() ? Math.min(begunNs - startNs, limitNs / 2) : 0; // nobody waits for a follower
        final long leftNs = limitNs - recoveryNs - (nowNs - begunNs);
        isToEnd = isToEnd || leftNs < CLOSING_NS;
        if (hasClients.getAsBoolean()) {
            end("a client has come");
        } else if (isNew && !isToEnd) {
            thread.start();
        } else if (leftNs <= 0 || !thread.isAlive()) {
            end(outcome);
        }
    }

    /** Ends the warm-up, and waits until its files are deleted. */
    @Override
    public void close() {
        isToEnd = true;
        ThreadEnd.await(thread);
    }

    /** Calls on scratch books so far. */
    long calls() {
        return calls;
    }

    private void end(final String reason) {
        isOver = true;
        isToEnd = true;
        report.accept(String.format(Locale.ROOT, "%,d calls on scratch books in %.1f s: %s", calls, (System.nanoTime() - begunNs) / 1e9,
            reason));
        node.warming(false);
    }

    /** Two scratch nodes follow each other, so that the compiler has also seen the first commands of new books and ports. */
    private void run() {
        final Runtime runtime = Runtime.getRuntime();
        if (runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory() < HEAP_BYTES
            || (node.data() != null && node.data().toFile().getUsableSpace() - settings.disk().reserveBytes() < DISK_BYTES)) {
            outcome = "it needs 512 MiB of free heap, and 2 GiB of disk above the reserve";
            return;
        }
        final Silence silence = new Silence();
        try (silence) {
            exercise(FIRST_ROUNDS);
            exercise(Integer.MAX_VALUE);
        } catch (final IOException | RuntimeException e) {
            outcome = "it has failed: " + e;
        }
    }

    private void exercise(final int rounds) throws IOException {
        if (isToEnd) {
            return;
        }
        final Path directory = node.data() == null ? Files.createTempDirectory("suanpan-" + DIRECTORY)
            : OwnerOnly.createDirectory(node.data().resolve(DIRECTORY));
        try (ScratchNode scratch = new ScratchNode(directory)) {
            scratch.open(settings, node, http);
            while (!isToEnd && !scratch.look()) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
            send(scratch, rounds);
        } finally {
            FileTree.delete(directory);
        }
    }

    private void send(final ScratchNode scratch, final int rounds) throws IOException {
        final ScratchLoad load = new ScratchLoad(scratch, () -> isToEnd);
        final long before = calls;
        long lookedNs = System.nanoTime();
        long compiledMs = compiledMs();
        for (int round = 0; round < rounds && !isToEnd; round++) {
            calls = before + load.round();
            scratch.look();
            if (System.nanoTime() - lookedNs > TimeUnit.MILLISECONDS.toNanos(QUIET_MS)) {
                if (compiledMs() - compiledMs < QUIET_MS / 10 || calls > MOST_CALLS) {
                    outcome = "the code is compiled";
                    return;
                }
                lookedNs = System.nanoTime();
                compiledMs = compiledMs();
            }
        }
    }

    private static long compiledMs() {
        return ManagementFactory.getCompilationMXBean() == null ? 0 : ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
    }
}
