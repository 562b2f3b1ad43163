package io.suanpan.history.blocks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.history.pace.Steps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;

/**
 * Blocks on disk, in RocksDB. A key has three words: a number that names a file's contents, a hash and an ordinal. A file is
 * written once, in the order of its keys, and its keys overlap with no other file's; so only the {@link FileJoiner} rewrites it.
 * Only the catalog and the {@link Notes} go through RocksDB's own log. The notes have a column family of their own.
 */
public final class BlockFiles implements AutoCloseable {
    /** Distance of two numbers. The number between them also belongs to the file of the first. */
    public static final int STEP = 2;
    static final int KEY_BYTES = 3 * Long.BYTES;
    /** Numbers from this one on belong to the {@code ReferenceStore}, smaller ones to the rows. */
    public static final long REFERENCES = 1L << 55;
    /**
     * First word of the catalog of a ledger whose rules have a version. A build that knows no versions refuses it. Otherwise
     * that build would go back to a snapshot from before the switch, and cut off all later rows.
     */
    public static final long VERSIONED_FORMAT = Long.MIN_VALUE | 4;
    /** The same once there may be sparse {@link Columns}. It stays, because the ledger can return to older rules, and keep such blocks. */
    public static final long SPARSE_FORMAT = Long.MIN_VALUE | 6;

    private static final int READ_ATTEMPTS = 3;
    private static final byte[] CATALOG = {0};
    private static final byte[] NOTES = "notes".getBytes(US_ASCII);

    private final Path directory;
    private final Path unfinished;
    private final LinkedCopy copy;
    private final Steps steps;
    private final Faults faults;
    private final RocksSettings settings;
    private final ColumnFamilyHandle notes;
    private final RocksDB database;
    private final FileJoiner joiner;
    /** Keeps the database open while a thread reads it. */
    private final ReentrantReadWriteLock readers = new ReentrantReadWriteLock();
    private final SlowReads slowReads = new SlowReads();
    private final AtomicInteger created = new AtomicInteger();
    /** Least first word of a catalog that keeps out the builds which would misread or delete these files. */
    private final AtomicLong leastFormat = new AtomicLong(Long.MIN_VALUE);

    /** Maker of the exceptions that the history's API declares. */
    public interface Faults {
        RuntimeException of(boolean isDamage, String message, Throwable cause);
    }

    public BlockFiles(final Path directory, final long cacheBytes, final Steps steps, final Faults faults) {
        this.faults = faults;
        this.steps = steps;
        this.directory = directory;
        this.unfinished = directory.resolve("unfinished");
        this.copy = new LinkedCopy(directory);
        settings = new RocksSettings(cacheBytes, isNew(directory));
        final List<ColumnFamilyHandle> families = new ArrayList<>();
        try {
            database = open(families);
            notes = families.get(1);
        } catch (final RocksDBException e) {
            settings.close();
            throw unopened(e);
        }
        joiner = new FileJoiner(this, database, settings, directory);
        try {
            deleteUnfinished(); // not before the lock: they may belong to another process
            final byte[] stored = catalog();
            if (stored != null && ByteBuffer.wrap(stored).getLong() == SPARSE_FORMAT) {
                requireSparseFormat();
            } else if (!numbers(true).isEmpty()) {
                leastFormat.set(VERSIONED_FORMAT);
            }
        } catch (final Exception e) { // also an IOException, which Agrona does not declare
            close();
            throw e;
        }
    }

    /** Opens the database. After a power cut it ends where its log does; the ledger notices if that is too early. */
    private RocksDB open(final List<ColumnFamilyHandle> families) throws RocksDBException {
        final List<ColumnFamilyDescriptor> both = List.of(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, settings.blocks),
            new ColumnFamilyDescriptor(NOTES, settings.notes));
        try {
            return RocksDB.open(settings.database, directory.toString(), both, families);
        } catch (final RocksDBException e) {
            if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Corruption || !RocksFaults.hasUnwrittenLog(directory)) {
                throw e;
            }
            return RocksDB.open(settings.database.setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery), directory.toString(), both,
                families);
        }
    }

    /**
     * Exception for a database that cannot be opened. A missing file is damage; other faults can pass, and then the
     * files are usable again.
     */
    private RuntimeException unopened(final RocksDBException cause) {
        final String reason = cause.getMessage();
        if (reason.contains("/LOCK")) {
            return faults.of(false, "another process uses the history in " + directory + ". End it, or use another directory", cause);
        }
        return cause.getStatus() != null && cause.getStatus().getCode() == Status.Code.IOError && !reason.contains("No such file")
            ? unusable("cannot be opened: " + reason, cause) : unreadable(reason, cause);
    }

    /** Creates the directory. Returns whether it has no blocks, which is also so after an interrupted creation. */
    private static boolean isNew(final Path directory) {
        try {
            DurableFiles.createDirectories(directory);
            try (Stream<Path> files = Files.list(directory)) {
                return files.noneMatch(file -> file.toString().endsWith(".sst"));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot use the history's directory " + directory, e);
        }
    }

    private void deleteUnfinished() {
        try {
            IoUtil.delete(unfinished.toFile(), false);
            Files.createDirectories(unfinished);
        } catch (final IOException e) {
            throw unwritable(e);
        }
    }

    /** Last written catalog; null = the history is new. */
    public byte[] catalog() {
        return read(() -> database.get(CATALOG));
    }

    /** Replaces the catalog. Syncs it to disk, with all notes that were written before. */
    public synchronized void writeCatalog(final byte[] catalog) throws RocksDBException {
        final long format = Math.max(leastFormat.get(), ByteBuffer.wrap(catalog).getLong());
        database.put(settings.synced, CATALOG, ByteBuffer.wrap(catalog.clone()).putLong(format).array());
    }

    /** Lets builds without sparse columns refuse all further catalogs. */
    public void requireSparseFormat() {
        leastFormat.set(SPARSE_FORMAT);
    }

    /** Lets builds without versions refuse this history from now on. They would delete the files of packed references. */
    public synchronized void requireVersions(final byte[] emptyCatalog) throws RocksDBException {
        leastFormat.accumulateAndGet(VERSIONED_FORMAT, Math::max);
        final byte[] stored = catalog();
        writeCatalog(stored == null ? emptyCatalog : stored);
    }

    /**
     * Replaces the catalog of the references, together with notes about their blocks. Fsyncs it as {@link #writeCatalog} does.
     *
     * @param staleFromNs time from which on earlier notes about blocks are deleted; 0 = none are
     */
    public synchronized void writeReferences(final byte[] catalog, final List<Notes.Note> blocks, final long staleFromNs)
        throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            if (staleFromNs > 0) {
                batch.deleteRange(notes, Notes.key(Notes.REFERENCE_BLOCKS, staleFromNs), Notes.key(Notes.REFERENCE_BLOCKS, -1));
            }
            Notes.add(blocks, batch, notes);
            batch.put(notes, Notes.key(Notes.REFERENCE_CATALOG, 0), catalog);
            database.write(settings.synced, batch);
        }
    }

    /** Writes some notes about rows. */
    public void writeNotes(final List<Notes.Note> some) throws RocksDBException {
        writeBatch((batch, family) -> Notes.add(some, batch, family));
        steps.between();
    }

    /** Writes notes together. {@link #fsyncNotes} fsyncs them. */
    public void writeBatch(final NoteSource source) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            source.addTo(batch, notes);
            database.write(settings.unsynced, batch);
        }
    }

    /** Source of notes. */
    public interface NoteSource {
        void addTo(WriteBatch batch, ColumnFamilyHandle notes) throws RocksDBException;
    }

    /** Writes one note, and fsyncs it. */
    public void writeNote(final long chain, final long timestamp, final byte[] content) throws RocksDBException {
        database.put(notes, settings.synced, Notes.key(chain, timestamp), content);
    }

    /** Fsyncs all notes that were written. */
    public void fsyncNotes() {
        read(() -> {
            try {
                database.syncWal();
                return null;
            } catch (final RocksDBException e) {
                throw unwritable(e);
            }
        });
    }

    /** Content of a note; null = there is none. */
    public byte[] note(final long chain, final long timestamp) {
        return read(() -> database.get(notes, Notes.key(chain, timestamp)));
    }

    /** Passes on the first notes of a chain, in the order of their times. */
    public void forEachNote(final long chain, final int most, final NoteHandler handler) {
        read(() -> {
            try (RocksIterator iterator = database.newIterator(notes)) {
                iterator.seek(Notes.key(chain, 0));
                for (int i = 0; i < most && iterator.isValid() && ByteBuffer.wrap(iterator.key()).getLong() == chain; i++) {
                    handler.onNote(ByteBuffer.wrap(iterator.key()).getLong(Long.BYTES), iterator.value());
                    iterator.next();
                }
                iterator.status();
                return null;
            }
        });
    }

    /** Receiver of notes. */
    @FunctionalInterface
    public interface NoteHandler {
        void onNote(long timestamp, byte[] note);
    }

    /** Time and ordinal of the first note of a chain after a time; null = none. */
    public long[] noteAfter(final long chain, final long timestamp) {
        return read(() -> {
            try (RocksIterator iterator = database.newIterator(notes)) {
                iterator.seek(Notes.key(chain, timestamp + 1));
                if (!iterator.isValid()) {
                    iterator.status();
                    return null;
                }
                final ByteBuffer key = ByteBuffer.wrap(iterator.key());
                return key.getLong() == chain ? new long[] {key.getLong(), ByteBuffer.wrap(iterator.value()).getLong()} : null;
            }
        });
    }

    /** Reads the database, and prevents that it is closed meanwhile. */
    private <T> T read(final Reading<T> reading) {
        readers.readLock().lock();
        try {
            if (!database.isOwningHandle()) {
                throw new IllegalStateException("the history in " + directory + " is closed");
            }
            return attempt(reading);
        } catch (final RocksDBException e) {
            throw unreadable(e.getMessage(), e);
        } finally {
            readers.readLock().unlock();
        }
    }

    private static <T> T attempt(final Reading<T> reading) throws RocksDBException {
        for (int attempt = 1;; attempt++) {
            try {
                return reading.read();
            } catch (final RocksDBException e) {
                if (attempt == READ_ATTEMPTS || !RocksFaults.isFailedRead(e)) {
                    throw e;
                }
            }
        }
    }

    /** One access to the database. */
    private interface Reading<T> {
        T read() throws RocksDBException;
    }

    /** Creates a file for a number. The steps are those of the thread that writes rows. */
    public BlockWriter create(final long number) throws RocksDBException {
        return new BlockWriter(settings.environment, settings.files, unfinished.resolve(created.getAndIncrement() + ".sst"),
            number < REFERENCES ? steps : Steps.NONE);
    }

    /** New name for a file that the next opening deletes. */
    public Path temporary() {
        return unfinished.resolve(created.getAndIncrement() + ".tmp");
    }

    /** Adds finished files to the database, all or none. */
    public void add(final List<String> files) throws RocksDBException {
        database.ingestExternalFile(files, settings.move);
    }

    /**
     * Lets the files of one writer be joined in the background. The writer passes on the stretches of each catalog that it has stored,
     * before it deletes files for their age. That call never waits; it throws if a join could not write.
     */
    public Consumer<Stretches> joins(final Consumer<String> damageListener) {
        return joiner.add(damageListener);
    }

    /** First block of a number with this key or a later one; null = none. */
    public Block ceiling(final long number, final long hash, final long ordinal) {
        return read(() -> {
            try (RocksIterator blocks = database.newIterator()) {
                final long startNs = System.nanoTime();
                blocks.seek(key(number, hash, ordinal));
                slowReads.add(System.nanoTime() - startNs);
                return current(blocks, number);
            }
        });
    }

    /** Returns true if many recent reads of single blocks have waited for the disk. */
    public boolean isSlow() {
        return slowReads.areUsual();
    }

    /** Some of the blocks of a number from one ordinal to another, for a reader that needs them once. They pass by the cache. */
    public List<Block> between(final long number, final long first, final long last, final int most) {
        return read(() -> {
            final List<Block> found = new ArrayList<>();
            try (RocksIterator blocks = blocksOf(number, first)) {
                for (Block next = current(blocks, number); next != null; next = current(blocks, number)) {
                    found.add(next);
                    if (next.ordinal() >= last || found.size() == most) {
                        break;
                    }
                    blocks.next();
                }
            }
            return found;
        });
    }

    /** Last block of a number with this key or an earlier one; null = none. */
    public Block floor(final long number, final long hash, final long ordinal) {
        return read(() -> {
            try (RocksIterator blocks = database.newIterator()) {
                blocks.seekForPrev(key(number, hash, ordinal));
                return current(blocks, number);
            }
        });
    }

    /** Iterator over the blocks of a number, at the first one. */
    public RocksIterator blocksOf(final long number) {
        return blocksOf(number, 0);
    }

    /** The same, at the block with an ordinal. */
    public RocksIterator blocksOf(final long number, final long ordinal) {
        final RocksIterator blocks = database.newIterator(settings.once);
        blocks.seek(key(number, 0, ordinal));
        return blocks;
    }

    /** Block at an iterator's position; null = the number has no more blocks. */
    public Block block(final RocksIterator blocks, final long number) {
        try {
            return current(blocks, number);
        } catch (final RocksDBException e) {
            throw unreadable(e.getMessage(), e);
        }
    }

    private static Block current(final RocksIterator blocks, final long number) throws RocksDBException {
        if (!blocks.isValid()) {
            blocks.status();
            return null;
        }
        final byte[] key = blocks.key();
        if (key.length != KEY_BYTES || ByteBuffer.wrap(key).getLong() != number) {
            return null;
        }
        return new Block(ByteBuffer.wrap(key).getLong(KEY_BYTES - Long.BYTES),
            ByteBuffer.wrap(blocks.value()).order(ByteOrder.LITTLE_ENDIAN));
    }

    public long bytes() {
        return read(() -> database.getAggregatedLongProperty("rocksdb.live-sst-files-size"));
    }

    /** All numbers that have blocks of rows, or of references, in order. Does not read the files, which may be damaged. */
    public List<Long> numbers(final boolean ofReferences) {
        return database.getLiveFilesMetaData().stream().map(LiveFileMetaData::smallestKey).filter(key -> key.length == KEY_BYTES)
            .map(key -> ByteBuffer.wrap(key).getLong()).filter(number -> (number >= REFERENCES) == ofReferences).sorted().distinct()
            .toList();
    }

    /** Deletes the files of some numbers. */
    public void delete(final List<Long> numbers) throws RocksDBException {
        final List<byte[]> ranges = new ArrayList<>();
        for (final long number : numbers) {
            ranges.add(key(number, 0, 0));
            ranges.add(key(number + STEP, 0, 0));
        }
        database.deleteFilesInRanges(null, ranges, false);
    }

    /** Deletes the files of a number that end at or before an ordinal. */
    public void deleteUpTo(final long number, final long ordinal) throws RocksDBException {
        database.deleteFilesInRanges(null, List.of(key(number, 0, 0), key(number, 0, ordinal + 1)), false);
    }

    /** Deletes the files of a number that begin after an ordinal. */
    public void deleteAfter(final long number, final long ordinal) throws RocksDBException {
        database.deleteFilesInRanges(null, List.of(key(number, 0, ordinal + 1), key(number + STEP, 0, 0)), false);
    }

    /** Renews the {@link LinkedCopy}. */
    public void copy() {
        try {
            copy.renew(database, this::liveFiles);
        } catch (final IOException | UncheckedIOException | RocksDBException e) {
            throw unusable("cannot be copied to " + copy.place + ": " + e.getMessage(), e);
        }
    }

    public boolean lacksCopy() {
        return !FileLookup.exists(copy.place);
    }

    /** The catalog waits meanwhile. Otherwise the files could lack one that their catalog names. */
    private synchronized RocksDB.LiveFiles liveFiles() throws RocksDBException {
        return database.getLiveFiles(true);
    }

    public static byte[] catalogKey() {
        return CATALOG.clone();
    }

    static byte[] key(final long number, final long hash, final long ordinal) {
        return ByteBuffer.allocate(KEY_BYTES).putLong(number).putLong(hash).putLong(ordinal).array();
    }

    /** Exception for damage. Throws another one if the cause is none. */
    public RuntimeException unreadable(final String reason, final Exception cause) {
        if (RocksFaults.isShortage(cause)) {
            throw unusable("cannot be read now: " + reason + ". Increase the limits of this process", cause);
        }
        if (RocksFaults.isLaterFormat(cause)) {
            throw unusable("has files of a newer RocksDB than " + RocksDB.rocksdbVersion() + ": " + reason
                + ". Open it with the version that has written it", cause);
        }
        if (RocksFaults.isFailedRead(cause)) {
            throw unusable("cannot be read now: " + reason + ". Check the disk, and try again. If the fault stays, stop the node, move this"
                + " directory away, and run `suanpan history rebuild`", cause);
        }
        return faults.of(true, "history in " + directory + " is damaged: " + reason, cause);
    }

    public RuntimeException unwritable(final Throwable cause) {
        return unusable("cannot be written: " + cause.getMessage()
            + ". If the disk is full or faulty, fix that; then restart", cause);
    }

    /** Exception for a fault that is no damage. */
    public RuntimeException unusable(final String what, final Throwable cause) {
        return faults.of(false, "history in " + directory + " " + what, cause);
    }

    @Override
    public void close() {
        joiner.close();
        readers.writeLock().lock();
        try {
            notes.close();
            database.close();
            settings.close();
        } finally {
            readers.writeLock().unlock();
        }
    }
}
