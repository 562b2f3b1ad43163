package io.suanpan.history.blocks;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Faults of RocksDB that look like damage, but are none. */
public final class RocksFaults {
    private static final List<String> SHORTAGES = List.of("Too many open files", "Cannot allocate memory");
    /** The formats that will follow 7. One flipped bit cannot turn a 6 or a 7 into any of them. */
    private static final Pattern LATER_FORMAT = Pattern.compile("unsupported format_version:? (8|9|1[0-3])\\b");
    private static final int SECTOR_BYTES = 512;
    /** RocksDB's log consists of blocks with records. The header of a record has a checksum, its length and its type. */
    private static final int BLOCK_BYTES = 1 << 15;
    private static final int HEADER_BYTES = Integer.BYTES + Character.BYTES + 1;

    private RocksFaults() {}

    /** Whether the operating system lacks something for a moment. The files are whole then. */
    static boolean isShortage(final Exception fault) {
        return fault instanceof RocksDBException && SHORTAGES.stream().anyMatch(String.valueOf(fault.getMessage())::contains);
    }

    /** Returns true if a newer RocksDB has written a file. RocksDB reports that as corruption. */
    static boolean isLaterFormat(final Exception fault) {
        return fault instanceof RocksDBException && LATER_FORMAT.matcher(String.valueOf(fault.getMessage())).find();
    }

    /**
     * True if the disk has refused a read. A later one may succeed. So that is no damage, which would make a node refuse payments until
     * somebody acts, or begin a new history.
     */
    public static boolean isFailedRead(final Throwable cause) {
        return cause instanceof RocksDBException fault && fault.getStatus() != null && fault.getStatus().getCode() == Status.Code.IOError
            && !isShortage(fault) && !String.valueOf(fault.getMessage()).contains("No such file");
    }

    /**
     * Whether a log of the database has a part that never reached the disk. A power cut leaves that where the log was not synced, and
     * later parts can still be there.
     */
    static boolean hasUnwrittenLog(final Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            for (final Path log : files.filter(file -> file.toString().endsWith(".log")).toList()) {
                try (InputStream in = Files.newInputStream(log)) {
                    if (hasHole(in)) {
                        return true;
                    }
                }
            }
            return false;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the history in " + directory, e);
        }
    }

    /** A hole has zeros up to the end of a sector. It begins with a sector, or with the first record that was not synced. */
    private static boolean hasHole(final InputStream log) throws IOException {
        for (byte[] block = log.readNBytes(BLOCK_BYTES); block.length > 0; block = log.readNBytes(BLOCK_BYTES)) {
            final ByteBuffer records = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
            for (int at = 0; at + HEADER_BYTES <= block.length; at += HEADER_BYTES + records.getChar(at + Integer.BYTES)) {
                if (hasOnlyZeros(block, at)) {
                    return true;
                }
            }
            for (int at = 0; at + SECTOR_BYTES <= block.length; at += SECTOR_BYTES) {
                if (hasOnlyZeros(block, at)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean hasOnlyZeros(final byte[] block, final int from) {
        return IntStream.range(from, Math.min(block.length, (from / SECTOR_BYTES + 1) * SECTOR_BYTES)).allMatch(at -> block[at] == 0);
    }
}
