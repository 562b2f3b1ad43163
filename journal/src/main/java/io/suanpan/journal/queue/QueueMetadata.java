package io.suanpan.journal.queue;

import io.suanpan.journal.file.DiskBlocks;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;

/**
 * Chronicle's table beside the cycle files. Tailers in other processes map it to learn of new files, so a start must keep it. But nothing
 * forces it, and Chronicle believes all that it says. So it is kept only if it is exactly as Chronicle creates it, apart from five values.
 */
final class QueueMetadata {
    private static final int FILE_BYTES = 128 * 1024;
    /** Header and entries that a writer reads. */
    private static final int USED_BYTES = 528;
    private static final int WRITE_LOCK_OFFSET = 296;
    /** Newest cycle, oldest cycle, count of changes, write lock, and end marks. Any count will do; each start sets the others. */
    private static final List<Integer> VALUE_OFFSETS = List.of(184, 224, 256, WRITE_LOCK_OFFSET, 520);
    /** CRC-32 of the used bytes, with zeros for those values. */
    private static final long INTACT = 0x425F4A1FL;
    private static final long UNLOCKED = Long.MIN_VALUE;

    private QueueMetadata() {}

    /** Makes the table ready for a new writer. Chronicle creates a deleted one again. */
    static void prepare(final Path directory) throws IOException {
        final Path file = directory.resolve(SingleChronicleQueue.QUEUE_METADATA_FILE);
        if (!Files.isWritable(file) || Files.size(file) < FILE_BYTES || !tryToUnlock(file)) {
            Files.deleteIfExists(file);
        }
        DiskBlocks.reserve(file, 0, FILE_BYTES);
    }

    /** A dead writer's lock can look alive, because containers reuse process ids. Returns false for a damaged table. */
    private static boolean tryToUnlock(final Path file) throws IOException {
        try (RandomAccessFile table = new RandomAccessFile(file.toFile(), "rw")) {
            final byte[] used = new byte[USED_BYTES];
            table.readFully(used);
            VALUE_OFFSETS.forEach(offset -> Arrays.fill(used, offset, offset + Long.BYTES, (byte) 0));
            final CRC32 checksum = new CRC32();
            checksum.update(used);
            if (checksum.getValue() != INTACT) {
                return false;
            }
            table.seek(WRITE_LOCK_OFFSET);
            table.writeLong(Long.reverseBytes(UNLOCKED));
            return true;
        }
    }
}
