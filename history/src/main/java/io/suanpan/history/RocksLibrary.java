package io.suanpan.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.IoUtil;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/**
 * Loads the native library of RocksDB. RocksDB itself deletes its temporary copy only at a clean exit, so each killed node
 * would leave 15 MB behind. This class deletes the copy at once; Linux keeps a loaded library until the process ends.
 */
final class RocksLibrary {
    private static boolean isLoaded;

    private RocksLibrary() {}

    static synchronized void load() {
        if (isLoaded) {
            return;
        }
        try {
            final Path directory = Files.createTempDirectory("suanpan-rocksdb-");
            try {
                NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
            } finally {
                IoUtil.delete(directory.toFile(), true);
            }
        } catch (final IOException | UnsatisfiedLinkError e) {
            throw new HistoryException("cannot load RocksDB: " + e.getMessage()
                + ". Set java.io.tmpdir to a directory with 20 MB of room that is not mounted noexec", e);
        }
        RocksDB.loadLibrary();
        isLoaded = true;
    }
}
