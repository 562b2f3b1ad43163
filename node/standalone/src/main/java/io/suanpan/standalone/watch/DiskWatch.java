package io.suanpan.standalone.watch;

import io.suanpan.standalone.config.DiskLimits;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the disk of the data directory: publishes its free space and a forecast, warns early, and decides when the node must be
 * read-only. One thread looks; any thread reads.
 */
public final class DiskWatch {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
    private static final double GIB = 1 << 30;
    private static final double NS_IN_S = 1e9;
    private static final long ENOUGH = Long.MAX_VALUE;
    private static final long SAMPLE_NS = TimeUnit.SECONDS.toNanos(10);
    /** The forecast uses the last ten minutes, and needs one. */
    private static final int MOST_SAMPLES = 61;
    private static final int FEWEST_SAMPLES = 7;

    private final File directory;
    private final DiskLimits limits;
    private volatile LongSupplier free;
    private final ArrayDeque<FreeSpace> samples = new ArrayDeque<>();
    /** Free bytes at the last warning. */
    private long warnedBytes = ENOUGH;
    private volatile boolean isBelowReserve;
    private volatile double leftS = Double.POSITIVE_INFINITY;

    private record FreeSpace(long bytes, long atNs) {}

    DiskWatch(final Path directory, final DiskLimits limits) {
        this.directory = directory.toFile();
        this.limits = limits;
        this.free = this.directory::getUsableSpace;
    }

    /** Replaces the question for the disk's free bytes. */
    public void free(final LongSupplier value) {
        free = value;
    }

    public DiskLimits limits() {
        return limits;
    }

    /** Looks at the disk. Call it several times a second. */
    void look() {
        final long freeBytes = free.getAsLong();
        if (freeBytes == 0 && directory.getTotalSpace() == 0) {
            return; // the file system does not tell; that is no reason to refuse payments
        }
        final String news = news(freeBytes);
        if (news != null && warnedBytes == ENOUGH) {
            LOG.info(news);
        } else if (news != null) {
            LOG.warn(news);
        }
        onFree(freeBytes, System.nanoTime());
    }

    /**
     * Message about free space: when it becomes short, each time that half of the rest is used, and when there is
     * enough again. Null = no message.
     */
    String news(final long freeBytes) {
        if (freeBytes < limits.warnBytes() && freeBytes < warnedBytes && freeBytes <= warnedBytes / 2) {
            warnedBytes = freeBytes;
            return String.format(Locale.ROOT, "The disk of %s is almost full: %,.1f GiB are free, less than node.warn-free-bytes. Free"
                + " some space now", directory, freeBytes / GIB);
        }
        if (warnedBytes != ENOUGH && isWellAbove(freeBytes, limits.warnBytes())) {
            warnedBytes = ENOUGH;
            return String.format(Locale.ROOT, "The disk of %s has space again: %,.1f GiB are free", directory, freeBytes / GIB);
        }
        return null;
    }

    /** Updates the state and the forecast. */
    void onFree(final long freeBytes, final long nowNs) {
        isBelowReserve = isBelowReserve ? !isWellAbove(freeBytes, limits.reserveBytes()) : freeBytes < limits.reserveBytes();
        if (samples.isEmpty() || nowNs - samples.getLast().atNs >= SAMPLE_NS) {
            samples.addLast(new FreeSpace(freeBytes, nowNs));
        }
        if (samples.size() > MOST_SAMPLES) {
            samples.removeFirst();
        }
        final FreeSpace oldest = samples.getFirst();
        if (isBelowReserve) {
            leftS = 0;
        } else if (samples.size() < FEWEST_SAMPLES || oldest.bytes <= freeBytes) {
            leftS = Double.POSITIVE_INFINITY;
        } else {
            leftS = (nowNs - oldest.atNs) / NS_IN_S * (freeBytes - limits.reserveBytes()) / (oldest.bytes - freeBytes);
        }
    }

    /** A state ends a quarter above its limit, so that it does not change with every file. */
    public static boolean isWellAbove(final long freeBytes, final long limitBytes) {
        return freeBytes - limitBytes >= limitBytes / 4;
    }

    /** Whether free space has fallen below the reserve, and has not recovered yet. */
    public boolean isBelowReserve() {
        return isBelowReserve;
    }

    /** Seconds until only the reserve is free; infinite = free space does not shrink. */
    public double leftS() {
        return leftS;
    }
}
