package io.suanpan.history;

import io.suanpan.engine.file.BackupFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.IndexFiles;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.runs.Catalog;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/**
 * Copies a history that another process may be writing. It only reads the original, so the node never waits for it.
 *
 * <p>RocksDB appends to its manifest before it uses or deletes a file, and never overwrites bytes. So the files and their
 * lengths, noted while the manifest does not change, are what {@code kill -9} would have left. Open files stay readable
 * after the node has deleted them. Finished tables are copied before that moment, one at a time, so only a few files are open. Single
 * thread.
 */
public final class HistoryBackup implements AutoCloseable {
    private static final String CURRENT = "CURRENT";
    private static final String TABLE = ".sst";
    private static final int MOST_ATTEMPTS = 1_000;
    private static final int MOST_NEW_FILES = 64;
    /** The least that RocksDB accepts. With a limit, it opens only a few tables at its start. */
    private static final int OPEN_TABLES = 20;

    private final Path directory;
    private final Path to;
    private final BackupFiles backup;
    /** Tables that the copy has whole. */
    private final Set<String> tables = new HashSet<>();
    /** Faults of tables that are unfinished or damaged. */
    private final Map<String, String> faults = new HashMap<>();
    private final Map<String, FileChannel> files = new HashMap<>();
    private final Map<String, Long> lengths = new HashMap<>();
    private String manifest;
    /** Catalog of the finished copy. */
    private Catalog catalog = Catalog.EMPTY;

    HistoryBackup(final Path directory, final Path to, final BackupFiles backup) {
        RocksLibrary.load();
        this.directory = directory;
        this.to = to;
        this.backup = backup;
    }

    /**
     * Copies a history with its rebuilt part, and checks the checksums of the tables that it has copied.
     *
     * @param from   directory of the history
     * @param to     directory for the copy
     * @param backup backup that has this directory
     * @return last record that the history has lost, with all before it; 0 = none, or they are rebuilt
     * @throws IOException if a file cannot be copied, or is damaged
     */
    public static long copy(final Path from, final Path to, final BackupFiles backup) throws IOException {
        final long lost = copyDatabase(from, to, backup).lost();
        long rebuiltUpTo = 0;
        for (final Path rebuilt : RebuiltHistory.finished(from)) {
            rebuiltUpTo = copyDatabase(rebuilt, RebuiltHistory.place(to).resolve(rebuilt.getFileName()), backup).last();
        }
        return rebuiltUpTo >= lost ? 0 : lost;
    }

    private static Catalog copyDatabase(final Path from, final Path to, final BackupFiles backup) throws IOException {
        try (HistoryBackup database = new HistoryBackup(from, to, backup)) {
            database.open(() -> {});
            database.write();
            return database.catalog;
        }
    }

    /**
     * Copies the finished tables, and opens the other files of one moment.
     *
     * @param whenListed lets tests change the history at the worst time
     */
    void open(final Runnable whenListed) throws IOException {
        Files.createDirectories(to);
        for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
            final String current = currentManifest();
            if (!current.equals(manifest)) {
                manifest = current;
                begin();
            }
            close();
            copyFinishedTables();
            if (tryToOpen(whenListed)) {
                return;
            }
        }
        throw new IOException("the history in " + directory + " changes too fast. Try again when the node has less load");
    }

    /** After a restart, the name of a table that was never added can be used again, and the history can have gone back. */
    private void begin() throws IOException {
        for (final String name : List.copyOf(tables)) {
            if (!backup.isCurrent(directory.resolve(name), to.resolve(name))) {
                backup.remove(to.resolve(name));
                tables.remove(name);
            }
        }
        for (final Path file : IndexFiles.list(to)) {
            if (!backup.isCurrent(directory.resolve(to.relativize(file)), file)) {
                backup.remove(file);
            }
        }
        IndexFiles.copy(directory, to, (source, target) -> {
            if (!FileLookup.exists(target)) {
                backup.add(source, target);
            }
        });
    }

    private void copyFinishedTables() throws IOException {
        for (final String name : missingFiles()) {
            try {
                if (name.endsWith(TABLE) && !faults.containsKey(name)) {
                    take(name, backup.add(directory.resolve(name), to.resolve(name)));
                }
            } catch (final NoSuchFileException e) {
                // A merge has replaced it.
            }
        }
    }

    private boolean tryToOpen(final Runnable whenListed) throws IOException {
        try {
            final long manifestBytes = Files.size(directory.resolve(manifest));
            final List<String> missing = missingFiles();
            if (missing.stream().filter(name -> name.endsWith(TABLE)).count() > MOST_NEW_FILES + faults.size()) {
                return false;
            }
            for (final String name : missing) {
                files.put(name, FileChannel.open(directory.resolve(name)));
            }
            whenListed.run();
            for (final Map.Entry<String, FileChannel> file : files.entrySet()) {
                lengths.put(file.getKey(), file.getValue().size());
            }
            return manifestBytes == Files.size(directory.resolve(manifest)) && manifest.equals(currentManifest());
        } catch (final NoSuchFileException e) {
            if (!FileLookup.exists(directory.resolve(manifest)) && manifest.equals(currentManifest())) {
                throw e;
            }
            return false;
        }
    }

    private String currentManifest() throws IOException {
        return Files.readString(directory.resolve(CURRENT)).strip();
    }

    /** Names of the files that the copy lacks. It reads only the directory, because the manifest must not change meanwhile. */
    private List<String> missingFiles() throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith(TABLE) ? !tables.contains(name) : name.endsWith(".log") || name.equals(manifest)).toList();
        }
    }

    /** Keeps the copy of a table if it is whole. */
    private void take(final String name, final boolean needsCheck) throws IOException {
        if (needsCheck) {
            final String fault = faultOfFile(to.resolve(name));
            if (fault != null) {
                faults.put(name, fault);
                backup.remove(to.resolve(name));
                return;
            }
        }
        tables.add(name);
    }

    /** Reads a table, and returns its damage; null = none. Files of the index need no check: a node checks and repairs them itself. */
    public static String faultOfFile(final Path file) {
        if (!file.toString().endsWith(TABLE)) {
            return null;
        }
        RocksLibrary.load();
        try (Options options = new Options(); SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            reader.verifyChecksum();
            return null;
        } catch (final RocksDBException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Returns the damage of a copy's manifest or catalog, or a table that it lacks; null = none. It changes no file. */
    public static String faultOfList(final Path copy) {
        try (HistoryBackup database = new HistoryBackup(copy, copy, null)) {
            for (final LiveFileMetaData table : database.neededTables(copy.toString())) {
                final Path file = copy.resolve(Path.of(table.fileName()).getFileName());
                if (Files.size(file) != table.size()) {
                    return file + " has another length";
                }
            }
            return null;
        } catch (final IOException e) {
            return "its manifest or a file that it lists cannot be read: " + (e.getCause() == null ? e : e.getCause().getMessage());
        }
    }

    /** Copies the open files. */
    void write() throws IOException {
        for (final String name : files.keySet()) {
            try (FileChannel target = FileChannel.open(to.resolve(name), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                while (target.position() < lengths.get(name)) {
                    if (files.get(name).transferTo(target.position(), lengths.get(name) - target.position(), target) == 0) {
                        throw new IOException(directory.resolve(name) + " became shorter while it was copied");
                    }
                }
            }
            if (name.endsWith(TABLE)) {
                take(name, true);
            }
        }
        Files.writeString(to.resolve(CURRENT), manifest + '\n');
        for (final LiveFileMetaData table : neededTables(to.toString())) {
            final String name = Path.of(table.fileName()).getFileName().toString();
            if (!tables.remove(name) || Files.size(to.resolve(name)) != table.size()) {
                throw damaged(faults.getOrDefault(name, name + " is missing, or has another length"), null);
            }
        }
        for (final String replaced : tables) {
            backup.remove(to.resolve(replaced));
        }
    }

    private List<LiveFileMetaData> neededTables(final String copy) throws IOException {
        try (Options options = new Options(); DBOptions whole = new DBOptions(); ColumnFamilyOptions family = new ColumnFamilyOptions()) {
            whole.setMaxOpenFiles(OPEN_TABLES).setSkipStatsUpdateOnDbOpen(true);
            final List<ColumnFamilyDescriptor> families = RocksDB.listColumnFamilies(options, copy).stream()
                .map(name -> new ColumnFamilyDescriptor(name, family)).toList();
            try (RocksDB database = RocksDB.openReadOnly(whole, copy, families, new ArrayList<>())) {
                final byte[] stored = database.get(BlockFiles.catalogKey());
                catalog = stored == null ? Catalog.EMPTY : Catalog.load(stored);
                return database.getLiveFilesMetaData();
            }
        } catch (final RocksDBException | IllegalArgumentException e) {
            throw damaged(faults.keySet().stream().filter(String.valueOf(e.getMessage())::contains).map(faults::get).findAny()
                .orElse(e.getMessage()), e);
        }
    }

    private IOException damaged(final String reason, final Exception cause) {
        return new IOException("the history in " + directory + " or its copy is damaged: " + reason, cause);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(files.values());
        files.clear();
    }
}
