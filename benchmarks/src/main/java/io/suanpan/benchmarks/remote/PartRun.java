package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.measure.ThreadTimes;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.JavaCommand;
import io.suanpan.benchmarks.run.Progress;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Request;
import io.suanpan.client.SuanpanClient;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/** Skeleton of the runs that measure one part of the program, such as an import, beside real nodes. For one use, by one thread. */
abstract class PartRun {
    static final int LEDGER = 156;
    /** The figures are those of the last round, when the code is compiled. */
    static final int ROUNDS = 3;
    /** A prime above every number of accounts, so that its multiples visit each once, in no order. */
    static final long STRIDE = 2_147_483_647;
    static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final int BATCH = 2_000;
    private static final int IN_FLIGHT = 4;

    final Path directory;
    final Progress progress;
    /** Client of the node of {@link #inRounds}. */
    SuanpanClient client;
    long heapBytes;

    private final List<NodeProcess> nodes = new ArrayList<>();
    private long lastId;

    /** Measurement of one round, from 0. */
    interface Round {
        Report run(int round) throws IOException;
    }

    /** Elapsed time, and CPU times of the nodes and of this process, since its creation. */
    final class Effort {
        private final long startNs = System.nanoTime();
        private final long nodesNs = nodesCpuNs();
        private final long ownNs = ThreadTimes.cpuNs(ProcessHandle.current());

        double seconds() {
            return secondsSince(startNs);
        }

        long nodeCpuNs() {
            return nodesCpuNs() - nodesNs;
        }

        long ownCpuNs() {
            return ThreadTimes.cpuNs(ProcessHandle.current()) - ownNs;
        }
    }

    /** Prepares a run in an empty directory. */
    PartRun(final Path directory, final Progress progress) {
        this.directory = directory;
        this.progress = progress;
    }

    /** Starts a node with some members of the section {@code ledger}. The caller awaits it, and closes it. */
    final NodeProcess start(final String name, final String sizes) throws IOException {
        return start(JavaCommand.shipped(), name, "ledger { " + sizes + " }");
    }

    /** Starts a node of any build, with any settings. */
    final NodeProcess start(final List<String> program, final String name, final String more) throws IOException {
        final String settings = String.join("\n", "node.data = " + OrderNodes.quoted(directory.resolve(name).toAbsolutePath()),
            more, "http.port = 0", "tcp.port = 0", "snapshot.at-shutdown = false");
        nodes.add(new NodeProcess(program, Files.writeString(directory.resolve(name + ".conf"), settings), null));
        return nodes.get(nodes.size() - 1);
    }

    /** Makes all rounds on one node, and returns the report of the last, or of the first that is invalid. */
    final Report inRounds(final String sizes, final Round measurement) throws IOException {
        try (NodeProcess node = start("data", sizes)) {
            node.awaitReady();
            try (SuanpanClient connected = node.connect()) {
                client = connected.within(PATIENCE);
                Report report = measurement.run(0);
                for (int round = 1; round < ROUNDS && report.isValid(); round++) {
                    report = measurement.run(round);
                }
                return report;
            }
        }
    }

    /** Measures the live heap, in a round whose time does not count. */
    final void weighHeap(final int round) {
        if (round == ROUNDS - 2) {
            System.gc();
            heapBytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        }
    }

    /** Sends commands in batches, and returns the seconds that this took. */
    final double send(final String phase, final long count, final LongFunction<Request<Outcome>> commands) throws IOException {
        final long startNs = System.nanoTime();
        final Queue<CompletableFuture<List<Outcome>>> open = new ArrayDeque<>();
        final Queue<Batch> batches = new ArrayDeque<>();
        for (long sent = 0; sent < count || !open.isEmpty();) {
            if (sent < count && open.size() < IN_FLIGHT) {
                final Batch batch = new Batch();
                for (final long end = Math.min(count, sent + BATCH); sent < end; sent++) {
                    batch.add(commands.apply(sent));
                }
                open.add(client.submit(batch));
                batches.add(batch);
                progress.onProgress(phase, (double) sent / count, "");
            } else {
                final Batch batch = batches.remove();
                final List<Outcome> outcomes = open.remove().join();
                // A batch can pass one that a busy node has refused for a moment.
                final boolean wasEarly = outcomes.stream().anyMatch(outcome -> outcome.reason() == Reason.ORDER_NOT_FOUND);
                for (final Outcome outcome : wasEarly ? client.execute(batch) : outcomes) {
                    if (outcome.status() != Outcome.Status.SUCCEEDED) {
                        throw new IOException(phase + ": the node has answered " + outcome);
                    }
                }
            }
        }
        return secondsSince(startNs);
    }

    /** A UUID of version 7, with which the node is fastest. */
    final Command identified(final Command command) {
        return command.id(new UUID(System.currentTimeMillis() << 16 | 0x7000, Long.MIN_VALUE | ++lastId)).ledger(LEDGER).code(1);
    }

    private long nodesCpuNs() {
        return nodes.stream().map(NodeProcess::handle).mapToLong(ThreadTimes::cpuNs).sum();
    }

    static double secondsSince(final long startNs) {
        return (double) (System.nanoTime() - startNs) / TimeUnit.SECONDS.toNanos(1);
    }
}
