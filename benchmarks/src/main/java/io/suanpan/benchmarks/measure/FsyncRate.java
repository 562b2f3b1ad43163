package io.suanpan.benchmarks.measure;

import io.suanpan.journal.file.DirectFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.HdrHistogram.Histogram;

/**
 * Measures how many fsyncs a disk completes per second. Writes 4 KiB to a raw file whose blocks are allocated,
 * then calls {@code fdatasync}. A journal that fsyncs each command separately cannot be faster.
 */
public final class FsyncRate {
    /** Bytes written before each fsync. */
    public static final int BLOCK_BYTES = 4_096;

    private static final int FILE_BYTES = 16 << 20;
    private static final int CHUNK_BYTES = 1 << 20;
    private static final long LARGEST_NS = TimeUnit.MINUTES.toNanos(10);

    private FsyncRate() {}

    /**
     * Measures the disk.
     *
     * @param directory directory for a temporary file
     * @param seconds   duration
     * @return time of each write and fsync, in nanoseconds
     * @throws IOException from the disk
     */
    public static Histogram measure(final Path directory, final double seconds) throws IOException {
        final Path path = directory.resolve("force-rate.raw");
        try (FileChannel file = DirectFile.open(Files.write(path, new byte[0]))) {
            allocate(file);
            return measure(file, (long) (seconds * TimeUnit.SECONDS.toNanos(1)));
        } finally {
            Files.deleteIfExists(path);
        }
    }

    /**
     * Measures the disk while all other cores are busy, as they are in a run. The host of a virtual machine can count the work of
     * the disk against the machine's share of CPU time, and then pauses it. The parameters are those of {@link #measure(Path, double)}.
     */
    public static Histogram measureBusy(final Path directory, final double seconds) throws IOException {
        final AtomicBoolean isDone = new AtomicBoolean();
        try {
            for (int core = 1; core < Runtime.getRuntime().availableProcessors(); core++) {
                new Thread(() -> {
                    while (!isDone.get()) {
                        Thread.onSpinWait();
                    }
                }, "bench-busy-core").start();
            }
            return measure(directory, seconds);
        } finally {
            isDone.set(true);
        }
    }

    private static void allocate(final FileChannel file) throws IOException {
        final ByteBuffer zeros = DirectFile.memory(CHUNK_BYTES);
        for (long at = 0; at < FILE_BYTES; at += CHUNK_BYTES) {
            write(file, zeros.clear(), at);
        }
        file.force(true);
    }

    private static Histogram measure(final FileChannel file, final long durationNs) throws IOException {
        final Histogram latencies = new Histogram(1, LARGEST_NS, 3);
        final ByteBuffer block = DirectFile.memory(BLOCK_BYTES);
        final long start = System.nanoTime();
        long before = start;
        long at = 0;
        while (before - start < durationNs) {
            block.clear().putLong(0, before);
            write(file, block, at);
            file.force(false);
            final long after = System.nanoTime();
            latencies.recordValue(Math.min(after - before, LARGEST_NS));
            before = after;
            at = (at + BLOCK_BYTES) % FILE_BYTES;
        }
        return latencies;
    }

    private static void write(final FileChannel file, final ByteBuffer bytes, final long position) throws IOException {
        long at = position;
        while (bytes.hasRemaining()) {
            at += file.write(bytes, at);
        }
    }
}
