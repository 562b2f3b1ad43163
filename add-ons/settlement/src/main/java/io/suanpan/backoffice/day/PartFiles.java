package io.suanpan.backoffice.day;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.OwnerOnly;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * Cache of the pages of postings, with a file for each part: the pages behind their lengths, and a CRC32C. A file that is missing, torn
 * or unwritable only costs another read of the node, so nothing is synced. Thread-safe.
 */
record PartFiles(Path directory, double leastFree) {
    /** Share of the disk that stays free. A node on the same disk must keep its room. */
    static final double LEAST_FREE = 0.2;

    private static final String SUFFIX = ".postings";
    /** First byte of each checksum. Raise it when rows change their meaning, so that the parts of earlier releases are read again. */
    private static final int VERSION = 7;

    /** Empty = the cache lacks the part. */
    List<byte[]> read(final long part) {
        try (FileChannel file = FileChannel.open(path(part))) {
            final CheckedInputStream checked = new CheckedInputStream(Channels.newInputStream(file), checksum());
            final DataInputStream in = new DataInputStream(checked);
            final List<byte[]> pages = new ArrayList<>();
            for (int length = in.readInt(); length > 0 && length < file.size(); length = in.readInt()) {
                pages.add(new byte[length]);
                in.readFully(pages.get(pages.size() - 1));
            }
            return checked.getChecksum().getValue() == in.readLong() ? pages : List.of();
        } catch (final IOException e) {
            return List.of();
        }
    }

    /** Returns false if the part is not kept. */
    boolean write(final long part, final List<byte[]> pages) {
        try {
            final File disk = OwnerOnly.createDirectories(directory).toFile();
            if (disk.getUsableSpace() < leastFree * disk.getTotalSpace()) {
                return false;
            }
            try (CheckedOutputStream checked = new CheckedOutputStream(Files.newOutputStream(path(part)), checksum())) {
                final DataOutputStream out = new DataOutputStream(checked);
                for (final byte[] page : pages) {
                    out.writeInt(page.length);
                    out.write(page);
                }
                out.writeInt(0);
                out.writeLong(checked.getChecksum().getValue());
            }
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    boolean exist() {
        return FileLookup.isDirectory(directory);
    }

    void deleteBefore(final long part) throws IOException {
        try (Stream<Path> files = exist() ? Files.list(directory) : Stream.empty()) {
            for (final Path file : files.filter(each -> each.toString().endsWith(SUFFIX) && each.compareTo(path(part)) < 0).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static CRC32C checksum() {
        final CRC32C checksum = new CRC32C();
        checksum.update(VERSION);
        return checksum;
    }

    private Path path(final long part) {
        return directory.resolve(HexFormat.of().toHexDigits(part) + SUFFIX);
    }
}
