package io.suanpan.history;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Copies a history that another process may be writing. It only reads the original, so the node never waits for it.
 *
 * <p>RocksDB appends to its manifest before it uses or deletes a file, and never overwrites bytes. So the files and their
 * lengths, noted while the manifest does not change, are what {@code kill -9} would have left. Open files stay readable
 * after the node has deleted them. Single thread.
 */
public final class HistoryBackup implements AutoCloseable {
    private static final String CURRENT = "CURRENT";
    private static final int MOST_ATTEMPTS = 1_000;

    private final Path directory;
    private final Map<String, FileChannel> files = new HashMap<>();
    private final Map<String, Long> lengths = new HashMap<>();
    private String manifest;

    HistoryBackup(final Path directory) {
        this.directory = directory;
    }

    /**
     * Copies a history with its rebuilt part, and checks the checksums of the copy. Does not force it to disk.
     *
     * @param from directory of the history
     * @param to   directory for the copy
     * @throws IOException if a file cannot be copied, or is damaged
     */
    public static void copy(final Path from, final Path to) throws IOException {
        copyDatabase(from, to);
        for (final Path rebuilt : RebuiltHistory.finished(from)) {
            copyDatabase(rebuilt, RebuiltHistory.place(to).resolve(rebuilt.getFileName()));
        }
    }

    private static void copyDatabase(final Path from, final Path to) throws IOException {
        try (HistoryBackup backup = new HistoryBackup(from)) {
            backup.open(() -> {});
            backup.write(to);
        }
    }

    /**
     * Opens the files of one moment.
     *
     * @param whenListed lets tests change the history at the worst time
     */
    void open(final Runnable whenListed) throws IOException {
        for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
            final String current = currentManifest();
            if (!current.equals(manifest)) {
                close(); // after a restart, the name of an unfinished file can be used again
                manifest = current;
            }
            final long manifestBytes = Files.size(directory.resolve(manifest));
            openNewFiles();
            whenListed.run();
            for (final Map.Entry<String, FileChannel> file : files.entrySet()) {
                lengths.put(file.getKey(), file.getValue().size());
            }
            if (manifestBytes == Files.size(directory.resolve(manifest)) && manifest.equals(currentManifest())) {
                return;
            }
        }
        throw new IOException("the history in " + directory + " changes too fast. Try again when the node has less load");
    }

    private String currentManifest() throws IOException {
        return Files.readString(directory.resolve(CURRENT)).strip();
    }

    private void openNewFiles() throws IOException {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(directory, "{*.sst,*.log,MANIFEST-*}")) {
            for (final Path file : all) {
                final String name = file.getFileName().toString();
                try {
                    if (!files.containsKey(name)) {
                        files.put(name, FileChannel.open(file));
                    }
                } catch (final NoSuchFileException e) {
                    // If the copy needs this file, the manifest has changed too.
                }
            }
        }
    }

    /** Copies the open files. */
    void write(final Path to) throws IOException {
        Files.createDirectories(to);
        for (final String name : files.keySet()) {
            try (FileChannel target = FileChannel.open(to.resolve(name), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                while (target.position() < lengths.get(name)) {
                    if (files.get(name).transferTo(target.position(), lengths.get(name) - target.position(), target) == 0) {
                        throw new IOException(directory.resolve(name) + " became shorter while it was copied");
                    }
                }
            }
        }
        Files.writeString(to.resolve(CURRENT), manifest + '\n');
        check(to.toString());
    }

    private void check(final String copy) throws IOException {
        RocksLibrary.load();
        close(); // RocksDB opens as many files again
        try (Options options = new Options(); DBOptions whole = new DBOptions(); ColumnFamilyOptions family = new ColumnFamilyOptions()) {
            final List<ColumnFamilyDescriptor> families = RocksDB.listColumnFamilies(options, copy).stream()
                .map(name -> new ColumnFamilyDescriptor(name, family)).toList();
            try (RocksDB database = RocksDB.openReadOnly(whole, copy, families, new ArrayList<>())) {
                database.verifyChecksum();
            }
        } catch (final RocksDBException | IllegalArgumentException e) {
            throw new IOException("the history in " + directory + " or its copy is damaged: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(files.values());
        files.clear();
    }
}
