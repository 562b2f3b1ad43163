package io.suanpan.history.blocks;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.file.IndexFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Copy of an open history, in the directory next to it. Both share the files that never change. A renewal links only the new ones, and
 * the writers do not wait for that. Meanwhile the copy has another name, so nobody finds a half of it. Any thread.
 */
final class LinkedCopy {
    private static final String CURRENT = "CURRENT";

    final Path place;
    private final Path directory;
    private final Path part;
    /** Whether this opening has made the copy. In an older one, the same name can stand for another file. */
    private boolean isOwn;

    LinkedCopy(final Path directory) {
        this.directory = directory;
        place = directory.resolveSibling(directory.getFileName() + "-copy");
        part = directory.resolveSibling(directory.getFileName() + "-copy.part");
    }

    /** Source of the files of one moment, which need no log. */
    interface Moment {
        RocksDB.LiveFiles take() throws RocksDBException;
    }

    synchronized void renew(final RocksDB database, final Moment moment) throws IOException, RocksDBException {
        FileTree.deleteIfExists(part);
        if (isOwn && FileLookup.exists(place)) {
            DurableFiles.rename(place, part);
        }
        Files.createDirectories(part);
        linkIndex();
        database.disableFileDeletions();
        try {
            linkDatabase(moment.take());
        } finally {
            database.enableFileDeletions();
        }
        DurableFiles.fsync(part);
        FileTree.deleteIfExists(place);
        DurableFiles.rename(part, place);
        isOwn = true;
    }

    private void linkIndex() throws IOException {
        final Set<Path> stale = new HashSet<>(IndexFiles.list(part));
        IndexFiles.copy(directory, part, (source, target) -> {
            if (!stale.remove(target)) {
                link(source, target);
            }
        });
        for (final Path file : stale) {
            Files.delete(file);
        }
    }

    private void linkDatabase(final RocksDB.LiveFiles live) throws IOException {
        final Set<Path> stale = new HashSet<>();
        try (Stream<Path> all = Files.list(part)) {
            all.filter(file -> !file.endsWith(IndexFiles.DIRECTORY)).forEach(stale::add);
        }
        for (final String file : live.files) {
            final String name = Path.of(file).getFileName().toString();
            final boolean exists = stale.remove(part.resolve(name));
            if (name.startsWith("MANIFEST-")) {
                copyManifest(name, live.manifestFileSize);
            } else if (!exists && !name.equals(CURRENT)) {
                link(directory.resolve(name), part.resolve(name));
            }
        }
        for (final Path file : stale) {
            FileTree.delete(file);
        }
    }

    /** RocksDB only appends to a manifest. */
    private void copyManifest(final String name, final long bytes) throws IOException {
        try (FileChannel source = FileChannel.open(directory.resolve(name));
            FileChannel target = FileChannel.open(part.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            target.position(target.size());
            while (target.position() < bytes) {
                if (source.transferTo(target.position(), bytes - target.position(), target) == 0) {
                    throw new IOException(directory.resolve(name) + " became shorter while it was copied");
                }
            }
            target.force(true);
        }
        DurableFiles.write(part.resolve(CURRENT), name + '\n');
    }

    private static void link(final Path source, final Path target) throws IOException {
        try {
            Files.createLink(target, source);
        } catch (final FileSystemException e) { // the history can have a disk of its own
            DurableFiles.fsync(Files.copy(source, target, StandardCopyOption.COPY_ATTRIBUTES));
        }
    }
}
