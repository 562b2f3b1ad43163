package io.suanpan.benchmarks;

import static io.suanpan.benchmarks.BenchOptions.require;

import io.suanpan.snapshot.SnapshotContext;
import io.suanpan.snapshot.format.Compression;
import picocli.CommandLine.Option;

/** Options of a run with snapshots, for {@code @Mixin}. */
final class SnapshotOptions {
    private static final long MIB = 1L << 20;

    @Option(names = "--snapshot", hidden = true,
        description = "Measures the load without and with snapshots, then a restart from the last snapshot. Use it with a --rate of half "
            + "the highest throughput.")
    boolean snapshots;

    @Option(names = "--snapshot-rate", paramLabel = "MIB", defaultValue = "1024", hidden = true,
        description = "With --snapshot: MiB of state to read a second; 0 = no limit (default ${DEFAULT-VALUE}).")
    private long rate;

    @Option(names = "--snapshot-compression", paramLabel = "none|lz4|zstd", defaultValue = "lz4", hidden = true,
        description = "With --snapshot or --cluster-snapshot: compression of the snapshot (default ${DEFAULT-VALUE}).")
    Compression compression;

    @Option(names = "--snapshot-copied", paramLabel = "MIB", defaultValue = "256", hidden = true,
        description = "With --snapshot: MiB of memory for state that changes during a snapshot (default ${DEFAULT-VALUE}).")
    private long copied;

    SnapshotContext context() {
        require(rate >= 0 && rate <= 1 << 20, "--snapshot-rate", "must be 0 to 1048576");
        require(copied >= 1 && copied <= 16 << 10, "--snapshot-copied", "must be 1 to 16384");
        return new SnapshotContext().bytesPerSecond(rate * MIB).copiedBytes(copied * MIB).compression(compression)
            .atDayCut(false).atShutdown(false).keep(1);
    }
}
