package io.suanpan.engine.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Copies files whose reserved space is larger than their content. Zeros take no space in the copy. Forces the copy to
 * disk.
 */
public final class SparseCopy {
    private static final int CHUNK_BYTES = 1 << 16;

    private final ByteBuffer chunk = ByteBuffer.allocateDirect(CHUNK_BYTES);
    private final ByteBuffer zeros = ByteBuffer.allocateDirect(CHUNK_BYTES);
    private long bytes;

    /** Creates a copier. */
    public SparseCopy() {}

    /** Copies the files of a directory whose names are wanted; those below it are left out. */
    public void directory(final Path from, final Path to, final Predicate<String> wanted) throws IOException {
        directory(from, to, wanted, this::file);
    }

    /** The same, with another way to copy each file. */
    public static void directory(final Path from, final Path to, final Predicate<String> wanted, final IndexFiles.Copier copier)
        throws IOException {
        OwnerOnly.createDirectories(to);
        final List<Path> files;
        try (Stream<Path> all = Files.list(from)) {
            files = all.filter(file -> FileLookup.isRegularFile(file) && wanted.test(file.getFileName().toString())).sorted().toList();
        }
        for (final Path file : files) {
            copier.copy(file, to.resolve(file.getFileName()));
        }
    }

    /** Copies one file. */
    public void file(final Path from, final Path to) throws IOException {
        try (FileChannel source = FileChannel.open(from, StandardOpenOption.READ);
            FileChannel target = FileChannel.open(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            final long length = source.size();
            for (long at = 0; at < length; at += CHUNK_BYTES) {
                fill(source, at);
                if (chunk.mismatch(zeros.slice(0, chunk.limit())) >= 0 || at + CHUNK_BYTES >= length) {
                    bytes += chunk.limit();
                    drain(target, at);
                }
            }
            target.force(true);
        }
    }

    private void fill(final FileChannel source, final long from) throws IOException {
        chunk.clear();
        int read = 0;
        while (read >= 0 && chunk.hasRemaining()) {
            read = source.read(chunk, from + chunk.position());
        }
        chunk.flip();
    }

    private void drain(final FileChannel target, final long from) throws IOException {
        while (chunk.hasRemaining()) {
            target.write(chunk, from + chunk.position());
        }
    }

    /** Bytes that were not zero. */
    public long bytes() {
        return bytes;
    }
}
