package io.suanpan.journal.queue;

import io.suanpan.journal.file.DiskBlocks;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chronicle's table beside the cycle files. Tailers in other processes map it to learn of new files, so a start must keep it. But nothing
 * fsyncs it, and Chronicle believes all that it says. So it is kept only if it is exactly as Chronicle creates it, apart from five values.
 */
public final class QueueMetadata {
    private static final Logger LOG = LoggerFactory.getLogger(QueueMetadata.class);
    private static final int FILE_BYTES = 128 * 1024;
    /** Header and entries that a writer reads. */
    private static final int USED_BYTES = 528;
    private static final int OLDEST_OFFSET = 224;
    private static final int WRITE_LOCK_OFFSET = 296;
    /** Newest cycle, oldest cycle, count of changes, write lock, and end marks. Any count will do; each start sets the others. */
    private static final List<Integer> VALUE_OFFSETS = List.of(184, OLDEST_OFFSET, 256, WRITE_LOCK_OFFSET, 520);
    /** CRC-32 of the used bytes, with zeros for those values. */
    private static final long INTACT = 0x425F4A1FL;
    private static final long UNLOCKED = Long.MIN_VALUE;

    private QueueMetadata() {}

    /** Makes the table ready for a new writer. Chronicle creates a deleted one again. */
    static void prepare(final Path directory) throws IOException {
        final Path file = directory.resolve(SingleChronicleQueue.QUEUE_METADATA_FILE);
        // A dead writer's lock can look alive, because containers reuse process ids.
        if (!tryToSet(file, WRITE_LOCK_OFFSET, UNLOCKED)) {
            Files.deleteIfExists(file);
        }
        DiskBlocks.reserve(file, 0, FILE_BYTES, 0);
    }

    /** Notes that the files before one were deleted: a new tailer would wait for them. Any thread, any process. */
    public static void onDeletedBefore(final Path oldest) {
        final Path directory = oldest.getParent();
        try {
            tryToSet(directory.resolve(SingleChronicleQueue.QUEUE_METADATA_FILE), OLDEST_OFFSET, CycleClock.of(oldest));
        } catch (final IOException | DateTimeException e) {
            LOG.warn("Cannot tell Chronicle's tailers where {} begins; the next start does that: {}", directory, e.toString());
        }
    }

    /** Returns false for a table that is missing or damaged. */
    private static boolean tryToSet(final Path file, final int place, final long value) throws IOException {
        if (!Files.isWritable(file) || Files.size(file) < FILE_BYTES) {
            return false;
        }
        try (RandomAccessFile table = new RandomAccessFile(file.toFile(), "rw")) {
            final byte[] used = new byte[USED_BYTES];
            table.readFully(used);
            VALUE_OFFSETS.forEach(offset -> Arrays.fill(used, offset, offset + Long.BYTES, (byte) 0));
            final CRC32 checksum = new CRC32();
            checksum.update(used);
            if (checksum.getValue() != INTACT) {
                return false;
            }
            table.seek(place);
            table.write(ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(value).array());
            return true;
        }
    }
}
