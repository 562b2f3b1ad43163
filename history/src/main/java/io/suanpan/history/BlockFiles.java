package io.suanpan.history;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.suanpan.engine.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.rocksdb.Checkpoint;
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
 * written once, in the order of its keys, and its keys overlap with no other file's; so RocksDB never rewrites it. Only
 * the catalog and the {@link Notes} go through RocksDB's own log. The notes have a column family of their own.
 */
final class BlockFiles implements AutoCloseable {
    /** Distance of two numbers. The number between them also belongs to the file of the first. */
    static final int STEP = 2;
    static final int KEY_BYTES = 3 * Long.BYTES;
    /** Numbers from this one on belong to the {@link ReferenceStore}, smaller ones to the rows. */
    static final long REFERENCES = 1L << 55;

    private static final byte[] CATALOG = {0};
    private static final byte[] NOTES = "notes".getBytes(US_ASCII);

    private final Path directory;
    private final Path unfinished;
    private final Steps steps;
    private final RocksSettings settings;
    private final ColumnFamilyHandle notes;
    private final RocksDB database;
    /** Keeps the database open while a thread reads it. */
    private final ReentrantReadWriteLock readers = new ReentrantReadWriteLock();
    private final AtomicInteger created = new AtomicInteger();
    /** Whether there are packed references, or will be soon. */
    private boolean needsVersions;

    BlockFiles(final Path directory, final long cacheBytes, final Steps steps) {
        this.steps = steps;
        this.directory = directory;
        this.unfinished = directory.resolve("unfinished");
        settings = new RocksSettings(cacheBytes, isNew(directory));
        final List<ColumnFamilyHandle> families = new ArrayList<>();
        try {
            database = open(families);
            notes = families.get(1);
        } catch (final RocksDBException e) {
            settings.close();
            throw unopened(e);
        }
        // not before the lock: they may belong to another process
        deleteUnfinished();
        needsVersions = !numbers(true).isEmpty();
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
    private HistoryException unopened(final RocksDBException cause) {
        final String reason = cause.getMessage();
        if (reason.contains("/LOCK")) {
            return new HistoryException("another process uses the history in " + directory + ". End it, or use another directory", cause);
        }
        return cause.getStatus() != null && cause.getStatus().getCode() == Status.Code.IOError && !reason.contains("No such file")
            ? new HistoryException("history in " + directory + " cannot be opened: " + reason, cause) : unreadable(reason, cause);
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
    byte[] catalog() {
        try {
            return database.get(CATALOG);
        } catch (final RocksDBException e) {
            throw unreadable(e.getMessage(), e);
        }
    }

    /** Replaces the catalog. Forces it to disk, with all notes that were written before. */
    synchronized void writeCatalog(final byte[] catalog) throws RocksDBException {
        database.put(settings.forced, CATALOG, needsVersions ? Catalog.versioned(catalog) : catalog);
    }

    /** Lets builds without versions refuse this history from now on. They would delete the files of packed references. */
    synchronized void requireVersions(final IdHash hash) throws RocksDBException {
        needsVersions = true;
        final byte[] stored = catalog();
        writeCatalog(stored == null ? Catalog.EMPTY.store(hash, true) : stored);
    }

    /**
     * Replaces the catalog of the references, together with notes about their blocks. Forces it as {@link #writeCatalog} does.
     *
     * @param staleFromNs time from which on earlier notes about blocks are deleted; 0 = none are
     */
    synchronized void writeReferences(final byte[] catalog, final List<Notes.Note> blocks, final long staleFromNs) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            if (staleFromNs > 0) {
                batch.deleteRange(notes, Notes.key(ReferenceStore.BLOCKS, staleFromNs), Notes.key(ReferenceStore.BLOCKS, -1));
            }
            Notes.add(blocks, batch, notes);
            batch.put(notes, Notes.key(ReferenceStore.CATALOG, 0), catalog);
            database.write(settings.forced, batch);
        }
    }

    /** Writes some notes about rows. */
    void writeNotes(final List<Notes.Note> some) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            Notes.add(some, batch, notes);
            database.write(settings.unforced, batch);
        }
        steps.between();
    }

    /** Writes the references of a ring before a number, as notes. {@link #forceNotes} forces them. */
    void writeReferenceNotes(final ReferenceRing ring, final long end) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            for (long number = ring.removed(); number < end; number++) {
                ReferenceNotes.add(ring.read(number), batch, notes);
            }
            database.write(settings.unforced, batch);
        }
    }

    /** Writes one note, and forces it. */
    void writeNote(final long chain, final long timestamp, final byte[] content) throws RocksDBException {
        database.put(notes, settings.forced, Notes.key(chain, timestamp), content);
    }

    /** Forces all notes that were written. */
    void forceNotes() {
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
    byte[] note(final long chain, final long timestamp) {
        return read(() -> database.get(notes, Notes.key(chain, timestamp)));
    }

    /** Passes on the first notes of a chain, in the order of their times. */
    void forEachNote(final long chain, final int most, final NoteHandler handler) {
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
    interface NoteHandler {
        void onNote(long timestamp, byte[] note);
    }

    /** Time and ordinal of the first note of a chain after a time; null = none. */
    long[] noteAfter(final long chain, final long timestamp) {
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
            return reading.read();
        } catch (final RocksDBException e) {
            throw unreadable(e.getMessage(), e);
        } finally {
            readers.readLock().unlock();
        }
    }

    /** One access to the database. */
    private interface Reading<T> {
        T read() throws RocksDBException;
    }

    /** Creates a file for a number. The steps are those of the thread that writes rows. */
    BlockWriter create(final long number) throws RocksDBException {
        return new BlockWriter(settings.environment, settings.files, unfinished.resolve(created.getAndIncrement() + ".sst"),
            number < REFERENCES ? steps : Steps.NONE);
    }

    /** New name for a file that the next opening deletes. */
    Path temporary() {
        return unfinished.resolve(created.getAndIncrement() + ".tmp");
    }

    /** Adds finished files to the database, all or none. */
    void add(final List<String> files) throws RocksDBException {
        database.ingestExternalFile(files, settings.move);
    }

    /** First block of a number with this key or a later one; null = none. */
    Block ceiling(final long number, final long hash, final long ordinal) {
        return read(() -> {
            try (RocksIterator blocks = database.newIterator()) {
                blocks.seek(key(number, hash, ordinal));
                return block(blocks, number);
            }
        });
    }

    /** Last block of a number with this key or an earlier one; null = none. */
    Block floor(final long number, final long hash, final long ordinal) {
        return read(() -> {
            try (RocksIterator blocks = database.newIterator()) {
                blocks.seekForPrev(key(number, hash, ordinal));
                return block(blocks, number);
            }
        });
    }

    /** Iterator over the blocks of a number, at the first one. */
    RocksIterator blocksOf(final long number) {
        final RocksIterator blocks = database.newIterator(settings.once);
        blocks.seek(key(number, 0, 0));
        return blocks;
    }

    /** Block at an iterator's position; null = the number has no more blocks. */
    Block block(final RocksIterator blocks, final long number) {
        if (!blocks.isValid()) {
            try {
                blocks.status();
            } catch (final RocksDBException e) {
                throw unreadable(e.getMessage(), e);
            }
            return null;
        }
        final byte[] key = blocks.key();
        if (key.length != KEY_BYTES || ByteBuffer.wrap(key).getLong() != number) {
            return null;
        }
        return new Block(ByteBuffer.wrap(key).getLong(KEY_BYTES - Long.BYTES),
            ByteBuffer.wrap(blocks.value()).order(ByteOrder.LITTLE_ENDIAN));
    }

    Path directory() {
        return directory;
    }

    long bytes() {
        return database.getLiveFilesMetaData().stream().mapToLong(LiveFileMetaData::size).sum();
    }

    /** All numbers that have blocks of rows, or of references, in order. Does not read the files, which may be damaged. */
    List<Long> numbers(final boolean ofReferences) {
        return database.getLiveFilesMetaData().stream().map(LiveFileMetaData::smallestKey).filter(key -> key.length == KEY_BYTES)
            .map(key -> ByteBuffer.wrap(key).getLong()).filter(number -> (number >= REFERENCES) == ofReferences).sorted().distinct()
            .toList();
    }

    /** Deletes the files of some numbers. */
    void delete(final List<Long> numbers) throws RocksDBException {
        final List<byte[]> ranges = new ArrayList<>();
        for (final long number : numbers) {
            ranges.add(key(number, 0, 0));
            ranges.add(key(number + STEP, 0, 0));
        }
        database.deleteFilesInRanges(null, ranges, false);
    }

    /** Deletes the files of a number that end at or before an ordinal. */
    void deleteUpTo(final long number, final long ordinal) throws RocksDBException {
        database.deleteFilesInRanges(null, List.of(key(number, 0, 0), key(number, 0, ordinal + 1)), false);
    }

    /** Deletes the files of a number that begin after an ordinal. */
    void deleteAfter(final long number, final long ordinal) throws RocksDBException {
        database.deleteFilesInRanges(null, List.of(key(number, 0, ordinal + 1), key(number + STEP, 0, 0)), false);
    }

    /**
     * Replaces the copy of the history, in the directory next to this one. Both directories share the files, which
     * never change. The catalog waits meanwhile: a newer one could name a file that the copy does not have.
     */
    synchronized void copy() {
        final Path copied = directory.resolveSibling(directory.getFileName() + "-copy");
        final Path part = directory.resolveSibling(directory.getFileName() + "-copy.part");
        try (Checkpoint files = Checkpoint.create(database)) {
            IoUtil.delete(part.toFile(), false);
            files.createCheckpoint(part.toString());
            IoUtil.delete(copied.toFile(), false);
            DurableFiles.rename(part, copied);
        } catch (final IOException | RocksDBException e) {
            throw new HistoryException("history in " + directory + " cannot be copied to " + copied + ": " + e.getMessage(), e);
        }
    }

    static byte[] key(final long number, final long hash, final long ordinal) {
        return ByteBuffer.allocate(KEY_BYTES).putLong(number).putLong(hash).putLong(ordinal).array();
    }

    /** Exception for damage. Throws another one if the cause is none. */
    DamagedHistoryException unreadable(final String reason, final Exception cause) {
        if (RocksFaults.isShortage(cause)) {
            throw new HistoryException("history in " + directory + " cannot be read now: " + reason + ". Raise the limits of this process",
                cause);
        }
        return new DamagedHistoryException("history in " + directory + " is damaged: " + reason, cause);
    }

    HistoryException unwritable(final Throwable cause) {
        return new HistoryException("history in " + directory + " cannot be written: " + cause.getMessage()
            + ". If the disk is full or faulty, mend that; then restart", cause);
    }

    @Override
    public void close() {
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
