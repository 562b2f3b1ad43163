package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.run.Progress;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/** Sender of commands in batches, whose rate is the yardstick of a settlement and an import. One thread. */
final class Batches {
    private static final int BATCH = 2_000;
    private static final int IN_FLIGHT = 4;
    private static final int LEDGER = 156;

    private final SuanpanClient client;
    private final Progress progress;
    private long lastId;

    Batches(final SuanpanClient client, final Progress progress) {
        this.client = client;
        this.progress = progress;
    }

    /** Sends commands in batches, and returns the seconds that this took. */
    double send(final String phase, final long count, final LongFunction<Command> commands) throws IOException {
        final long startNs = System.nanoTime();
        final Queue<CompletableFuture<List<Outcome>>> open = new ArrayDeque<>();
        for (long sent = 0; sent < count || !open.isEmpty();) {
            if (sent < count && open.size() < IN_FLIGHT) {
                final Batch batch = new Batch();
                for (final long end = Math.min(count, sent + BATCH); sent < end; sent++) {
                    batch.add(commands.apply(sent));
                }
                open.add(client.submit(batch));
                progress.onProgress(phase, (double) sent / count, "");
            } else {
                for (final Outcome outcome : open.remove().join()) {
                    if (outcome.status() != Outcome.Status.SUCCEEDED) {
                        throw new IOException(phase + ": the node has answered " + outcome);
                    }
                }
            }
        }
        return secondsSince(startNs);
    }

    /** A UUID of version 7, with which the node is fastest. */
    Command identified(final Command command) {
        return command.id(new UUID(System.currentTimeMillis() << 16 | 0x7000, Long.MIN_VALUE | ++lastId)).ledger(LEDGER).code(1);
    }

    static long ownCpuNs() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    static double secondsSince(final long startNs) {
        return (double) (System.nanoTime() - startNs) / TimeUnit.SECONDS.toNanos(1);
    }
}
