package io.suanpan.history;

import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.settings.Context;
import io.suanpan.history.blocks.RocksSettings;
import io.suanpan.history.index.FilterCache;
import io.suanpan.history.index.IndexShape;
import io.suanpan.history.runs.RunMerge;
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

    /** System property with the factor of {@link #shrink} for a node. Only benchmarks and tests set it. */
    public static final String SCALE = "suanpan.history.scale";

    private static final int USUAL_SEGMENT_ROWS = 1 << 18;
    private static final int LARGEST_SCALE = 1 << 20;
    /** RocksDB needs so much for its own indexes and buffers. */
    private static final long LEAST_SHRUNK_CACHE_BYTES = 1 << 20;

    private Path directory;
    private int segmentRows = USUAL_SEGMENT_ROWS;
    private long filterBytes = 256L << 20;
    private long cacheBytes = 64L << 20;
    private long keepForMs;
    private LongSupplier clockMs = System::currentTimeMillis;
    private LongSupplier salts = () -> new SecureRandom().nextLong();
    private Runnable writeListener = () -> {};
    private Consumer<String> damageListener = message -> {};
    private Consumer<String> indexListener = message -> {};
    private IndexShape indexShape = IndexShape.USUAL;
    private LongSupplier indexRoomBytes = FilterCache::machineBytes;
    private int scale = 1;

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

    /**
     * Makes a scale model of the settings so far. Runs, filters, cache and the eras of the index shrink by one factor, so that few rows
     * behave as many do.
     *
     * @param factor a power of two; 1 = no model
     */
    public HistoryContext shrink(final int factor) {
        if (Integer.bitCount(factor) != 1 || factor < 1 || factor > LARGEST_SCALE) {
            throw new IllegalArgumentException(SCALE + ": must be a power of two up to " + LARGEST_SCALE + ", is " + factor);
        }
        scale = factor;
        segmentRows = Math.min(segmentRows, RunMerge.LARGEST / factor);
        filterBytes /= factor;
        cacheBytes = Math.max(cacheBytes / factor, Math.min(cacheBytes, LEAST_SHRUNK_CACHE_BYTES));
        return indexShape(new IndexShape(indexShape.eraBits() - Integer.numberOfTrailingZeros(factor), indexShape.fileBits()));
    }

    int scale() {
        return scale;
    }

    HistoryContext indexShape(final IndexShape value) {
        indexShape = value;
        return this;
    }

    IndexShape indexShape() {
        return indexShape;
    }

    /** Sets the source of the memory that the filters of the index may take in the page cache. */
    HistoryContext indexRoomBytes(final LongSupplier value) {
        indexRoomBytes = value;
        return this;
    }

    LongSupplier indexRoomBytes() {
        return indexRoomBytes;
    }

    /** Sets the receiver of warnings about the index of old ids and about failed reads, on any thread. No record is lost then. */
    public HistoryContext indexListener(final Consumer<String> value) {
        indexListener = value;
        return this;
    }

    Consumer<String> indexListener() {
        return indexListener;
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
