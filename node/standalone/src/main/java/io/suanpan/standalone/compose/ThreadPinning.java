package io.suanpan.standalone.compose;

import io.suanpan.standalone.config.CoreClaims;
import io.suanpan.standalone.config.Cores;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pins the calling thread to a core with Linux's {@code taskset}. If this fails, it prints a message and leaves the
 * thread unpinned: pinning affects only speed.
 *
 * <p>A new thread inherits the core of the thread that starts it, so a snapshot would take the ledger's core. Each pinned thread
 * therefore has a keeper, which pins it and then releases its heirs. If the node has {@linkplain CoreClaims claimed} cores, the keeper
 * moves all other threads off the claimed cores of all nodes. The pinned thread waits for neither.
 */
public final class ThreadPinning implements IntConsumer {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadPinning.class);
    private static final long TIMEOUT_S = 5;
    private static final long LOOK_MS = 100;
    private static final Path PROCESS = Path.of("/proc/self");
    private static final List<Integer> ALL = Cores.allowed(PROCESS);
    /** The operating system's numbers of all pinned threads. Several can have the same core. */
    private static final Set<Path> PINNED = ConcurrentHashMap.newKeySet();

    @Override
    public void accept(final int core) {
        final Thread owner = Thread.currentThread();
        try {
            final Path number = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
            final Thread keeper = new Thread(() -> keep(owner, number, core), "suanpan-core-" + core);
            PINNED.add(number);
            keeper.setDaemon(true);
            keeper.start();
        } catch (final IOException e) {
            LOG.warn("Cannot pin {} to core {}: {}", owner.getName(), core, e.getMessage());
        }
    }

    private static void keep(final Thread owner, final Path number, final int core) {
        final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        try {
            long seen = -1;
            List<Integer> others = ALL;
            if (!pin(number, core)) {
                throw new IOException("taskset failed");
            }
            LOG.info("Pinned {} to core {}", owner.getName(), core);
            while (owner.isAlive()) {
                final List<Integer> rest = CoreClaims.ofProcess().rest();
                final List<Integer> wanted = rest.isEmpty() ? ALL : rest;
                if ((seen != threads.getTotalStartedThreadCount() || !wanted.equals(others)) && !ALL.equals(List.of(core))) {
                    seen = threads.getTotalStartedThreadCount();
                    moveOthers(Set.copyOf(List.of(List.of(core), ALL, others)), wanted);
                    others = wanted;
                }
                owner.join(LOOK_MS);
            }
        } catch (final IOException e) {
            LOG.warn("Cannot pin {} to core {}: {}", owner.getName(), core, e.getMessage());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            PINNED.remove(number);
            CoreClaims.ofProcess().release(core);
        }
    }

    /** Not while a keeper that has not seen this thread as pinned moves others. */
    private static synchronized boolean pin(final Path thread, final int core) throws IOException, InterruptedException {
        return move(thread, List.of(core));
    }

    /** Moves the threads that have one of some sets of cores. One with another set was placed by somebody else. */
    private static synchronized void moveOthers(final Set<List<Integer>> from, final List<Integer> to)
        throws IOException, InterruptedException {
        try (DirectoryStream<Path> tasks = Files.newDirectoryStream(PROCESS.resolve("task"))) {
            for (final Path task : tasks) {
                final List<Integer> now = Cores.allowed(task);
                if (from.contains(now) && !now.equals(to) && !PINNED.contains(task.getFileName())) {
                    move(task.getFileName(), to); // fails only if the thread has ended
                }
            }
        }
    }

    private static boolean move(final Path thread, final List<Integer> cores) throws IOException, InterruptedException {
        final String list = cores.stream().map(String::valueOf).collect(Collectors.joining(","));
        final Process taskset = new ProcessBuilder("taskset", "--cpu-list", "--pid", list, thread.toString())
            .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        return taskset.waitFor(TIMEOUT_S, TimeUnit.SECONDS) && taskset.exitValue() == 0;
    }
}
