package io.suanpan.history;

import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.settings.Context;
import io.suanpan.history.blocks.RocksSettings;
import io.suanpan.history.runs.SegmentIds;
import io.suanpan.history.segments.Portion;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Settings of the history on disk. */
public final class HistoryContext extends Context<HistoryContext> {
    /** Heap for each of the {@link #segmentRows}, in bytes. */
    public static final int ROW_BYTES = SegmentIds.ROW_BYTES + DiskHistory.SEGMENTS * Portion.ROW_BYTES;

    private static final int USUAL_SEGMENT_ROWS = 1 << 18;

    private Path directory;
    private int segmentRows = USUAL_SEGMENT_ROWS;
    private long filterBytes = 256L << 20;
    private long cacheBytes = 64L << 20;
    private long keepForMs;
    private LongSupplier clockMs = System::currentTimeMillis;
    private LongSupplier salts = () -> new SecureRandom().nextLong();
    private Runnable writeListener = () -> {};
    private Consumer<String> damageListener = message -> {};

    /**
     * The {@link #segmentRows} that fit a ledger. At most half of the rows in its memory are then on their way to the history, so
     * that the ledger never waits for it.
     */
    public static int segmentRowsFor(final LedgerContext ledger) {
        return Math.min(USUAL_SEGMENT_ROWS, ledger.sizes().withHistory().transfers() / (2 * DiskHistory.SEGMENTS));
    }

    /** Sets the directory, which is created if it does not exist. Only the history may use it. */
    public HistoryContext directory(final Path value) {
        directory = value;
        return this;
    }

    public Path directory() {
        return directory;
    }

    /** Sets how many rows are written at once, 1 to 1,048,576. The history allocates {@link #ROW_BYTES} for each at the start. */
    public HistoryContext segmentRows(final int value) {
        if (value < 1 || value > SegmentIds.MOST_ROWS) {
            throw new IllegalArgumentException("segment_rows: must be 1 to " + SegmentIds.MOST_ROWS + ", is " + value);
        }
        segmentRows = value;
        return this;
    }

    public int segmentRows() {
        return segmentRows;
    }

    /**
     * Sets the heap memory for filters, which recognise unknown ids without reading the disk. They take 2 bytes for
     * each record. When the memory is full, only the newest records have filters.
     *
     * @param value bytes; the memory is allocated as the history grows
     */
    public HistoryContext filterBytes(final long value) {
        filterBytes = notNegative("filter_bytes", value);
        return this;
    }

    public long filterBytes() {
        return filterBytes;
    }

    /** Sets the native memory in which RocksDB keeps blocks that it has read, in bytes. It also decides {@link #bufferBytes}. */
    public HistoryContext cacheBytes(final long value) {
        cacheBytes = notNegative("cache_bytes", value);
        return this;
    }

    public long cacheBytes() {
        return cacheBytes;
    }

    /** Most native memory of the write buffers, in bytes: about twice the cache, but at most 136 MiB. */
    public long bufferBytes() {
        return RocksSettings.bufferBytes(cacheBytes);
    }

    /**
     * Sets the minimum time for which rows are kept. A file is deleted when all its rows are older. The ledger then
     * accepts their ids as new ones.
     *
     * @param value milliseconds; 0 = no limit
     */
    public HistoryContext keepForMs(final long value) {
        keepForMs = notNegative("keep_for_ms", value);
        return this;
    }

    public long keepForMs() {
        return keepForMs;
    }

    /** Sets the clock that decides the age of rows. */
    HistoryContext clockMs(final LongSupplier value) {
        clockMs = value;
        return this;
    }

    LongSupplier clockMs() {
        return clockMs;
    }

    /** Sets where a new history takes the salt of its {@code IdHash}. */
    HistoryContext salts(final LongSupplier value) {
        salts = value;
        return this;
    }

    LongSupplier salts() {
        return salts;
    }

    /** Sets a task that the writer's thread runs before each write. Tests use it to make the disk slow. */
    HistoryContext writeListener(final Runnable value) {
        writeListener = value;
        return this;
    }

    Runnable writeListener() {
        return writeListener;
    }

    /**
     * Sets the receiver of messages about damage. The history continues, but cannot answer for ids in the damaged
     * places.
     *
     * @param value called on any thread, for each search that fails
     */
    public HistoryContext damageListener(final Consumer<String> value) {
        damageListener = value;
        return this;
    }

    Consumer<String> damageListener() {
        return damageListener;
    }
}
