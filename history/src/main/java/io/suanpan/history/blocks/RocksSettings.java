package io.suanpan.history.blocks;

import org.agrona.CloseHelper;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.EnvOptions;
import org.rocksdb.IndexShorteningMode;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RateLimiter;
import org.rocksdb.ReadOptions;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteOptions;

/** Options of RocksDB for {@link BlockFiles}. */
public final class RocksSettings implements AutoCloseable {
    /** Pace at which a join first reads its files, and then writes them. */
    static final long JOIN_BYTES_PER_SECOND = 64 << 20;
    /** RocksDB has one pace for all files that it writes. Between joins, it is so high that nothing waits. */
    static final long USUAL_BYTES_PER_SECOND = 1 << 30;

    private static final long SMALLEST_BUFFER_BYTES = 1 << 18;
    /** A larger buffer would delay the start, which reads its contents from RocksDB's log. */
    private static final long LARGEST_BUFFER_BYTES = 64 << 20;
    private static final long CATALOG_BUFFER_BYTES = 4 << 20;
    /** RocksDB fills a second buffer while it saves the first. */
    private static final int BUFFERS = 2;
    /** Saved buffers that RocksDB merges into its first level at once. */
    private static final int BUFFERS_IN_LEVEL = 4;
    private static final int MOST_OPEN_FILES = 4096;
    private static final int MERGE_READ_BYTES = 1 << 17;
    /** A file that went to the disk all at once would make the journal wait for 20 ms. */
    private static final int WRITE_STEP_BYTES = 1 << 18;
    private static final long WRITE_STEP_US = 1_000_000L * WRITE_STEP_BYTES / JOIN_BYTES_PER_SECOND;
    /** RocksDB's default, which it would otherwise replace with the pace. */
    private static final long DELAYED_BYTES_PER_SECOND = 16 << 20;
    /** One saves buffers, one merges notes, and a join counts as one. */
    private static final int JOBS = 3;
    /** A search reads one page, so that has one block of rows. */
    private static final int PAGE_BYTES = 1 << 11;
    /** Large parts keep the top of a joined file's index small, which RocksDB reads when it opens the file. */
    private static final int JOINED_INDEX_BYTES = 1 << 14;
    /** Part of the cache from which blocks do not push indexes. Searches of old orders read most blocks only once. */
    private static final double INDEX_SHARE = 0.5;
    /** A start reads the manifest, and each copy has it. RocksDB raises this limit if the live files need more. */
    private static final long MANIFEST_BYTES = 4 << 20;
    /** RocksDB writes a harmless warning for each file that is added. */
    private static final long WARNINGS_BYTES = 4 << 20;

    final EnvOptions environment = new EnvOptions().setBytesPerSync(WRITE_STEP_BYTES).setWritableFileMaxBufferSize(WRITE_STEP_BYTES);
    final WriteOptions synced = new WriteOptions().setSync(true);
    final WriteOptions unsynced = new WriteOptions();
    final ReadOptions once = new ReadOptions().setFillCache(false).setReadaheadSize(MERGE_READ_BYTES);
    final IngestExternalFileOptions move = new IngestExternalFileOptions().setMoveFiles(true);
    final CompactionOptions join = new CompactionOptions();
    final RateLimiter pace = new RateLimiter(USUAL_BYTES_PER_SECOND, WRITE_STEP_US);
    /** Options of the files that the history writes itself. */
    final Options files;
    final DBOptions database;
    final ColumnFamilyOptions blocks;
    final ColumnFamilyOptions notes;

    private final BloomFilter filter = new BloomFilter();
    private final LRUCache cache;

    RocksSettings(final long cacheBytes, final boolean isNew) {
        final long bufferBytes = noteBufferBytes(cacheBytes);
        cache = new LRUCache(cacheBytes, -1, false, INDEX_SHARE);
        files = new Options().setCreateIfMissing(isNew).setTableFormatConfig(cachedTables().setBlockSize(PAGE_BYTES))
            .setCompressionType(CompressionType.NO_COMPRESSION) // the blocks are packed already
            .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords).setTtl(0).setPeriodicCompactionSeconds(0)
            .setWriteBufferSize(CATALOG_BUFFER_BYTES).setMaxOpenFiles(MOST_OPEN_FILES)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL).setKeepLogFileNum(2).setMaxLogFileSize(WARNINGS_BYTES)
            .setStatsDumpPeriodSec(0).setStatsPersistPeriodSec(0);
        database = new DBOptions(files).setCreateMissingColumnFamilies(true).setMaxManifestFileSize(MANIFEST_BYTES)
            .setRateLimiter(pace).setDelayedWriteRate(DELAYED_BYTES_PER_SECOND).setBytesPerSync(WRITE_STEP_BYTES).setMaxBackgroundJobs(JOBS)
            .setWritableFileMaxBufferSize(WRITE_STEP_BYTES)
            .setAvoidUnnecessaryBlockingIO(true); // otherwise the last reader of replaced files would delete them
        blocks = new ColumnFamilyOptions(files)
            .setTableFormatConfig(cachedTables().setBlockSize(PAGE_BYTES).setMetadataBlockSize(JOINED_INDEX_BYTES));
        // Partitioned, because the whole filter of a file is larger than a shard of the cache: each search would read it again.
        notes = new ColumnFamilyOptions().setTableFormatConfig(cachedTables().setFilterPolicy(filter).setPartitionFilters(true))
            .setWriteBufferSize(bufferBytes).setMaxBytesForLevelBase(BUFFERS_IN_LEVEL * bufferBytes);
    }

    /** Most memory of all write buffers. */
    public static long bufferBytes(final long cacheBytes) {
        return BUFFERS * (noteBufferBytes(cacheBytes) + CATALOG_BUFFER_BYTES);
    }

    private static long noteBufferBytes(final long cacheBytes) {
        return Math.min(Math.max(cacheBytes, SMALLEST_BUFFER_BYTES), LARGEST_BUFFER_BYTES);
    }

    private BlockBasedTableConfig cachedTables() {
        return new BlockBasedTableConfig().setBlockCache(cache).setCacheIndexAndFilterBlocks(true)
            .setIndexType(IndexType.kTwoLevelIndexSearch)
            .setIndexShortening(IndexShorteningMode.kNoShortening); // a shortened key would lead many searches to the page before
    }

    @Override
    public void close() {
        CloseHelper.closeAll(join, move, once, synced, unsynced, environment, notes, blocks, database, filter, files, cache,
            pace);
    }
}
