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
public final class RocksLibrary {
    /** Oldest version that is known to read the history's files. */
    private static final int LEAST_MAJOR = 11;
    private static final int LEAST_MINOR = 8;

    private static boolean isLoaded;

    private RocksLibrary() {}

    /**
     * Loads the library once.
     *
     * @throws HistoryException if it cannot be loaded, or is too old; an older one would report whole files as corrupt
     */
    public static synchronized void load() {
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
        final RocksDB.Version version = RocksDB.rocksdbVersion();
        if (version.getMajor() < LEAST_MAJOR || (version.getMajor() == LEAST_MAJOR && version.getMinor() < LEAST_MINOR)) {
            throw new HistoryException("the history needs RocksDB " + LEAST_MAJOR + '.' + LEAST_MINOR + " or later, but the class path has "
                + "RocksDB " + version + " in " + RocksDB.class.getResource("RocksDB.class") + ". Exclude org.rocksdb:rocksdbjni from the "
                + "dependency that brings it, such as Kafka Streams", null);
        }
        isLoaded = true;
    }
}
