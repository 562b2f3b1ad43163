package io.suanpan.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Await;
import io.suanpan.journal.entry.EntryLayout;
import io.suanpan.journal.retention.JournalRetention;
import io.suanpan.journal.retention.RetentionRules;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.wire.DocumentContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Chronicle's own tailer on a journal whose writer restarts. Three entries fill a file. */
class StockTailerTest {
    /** Place of the number of commands in a document. */
    private static final int COUNT_OFFSET = EntryLayout.LEAD_BYTES + 12;

    @TempDir
    private Path data;

    @Test
    void shouldFollowThroughRestartsAndADeadWritersLock() {
        write(4);
        try (SingleChronicleQueue queue = queue().readOnly(true).build(); ExcerptTailer tailer = queue.createTailer()) {
            read(tailer, 400);
            write(5);
            read(tailer, 500);
            try (SingleChronicleQueue other = queue().build()) {
                other.tableStorePut("chronicle.write.lock", 1); // a process that is always alive
            }
            write(4);
            read(tailer, 400);
        }
    }

    @Test
    void shouldReadOlderFilesAfterARestart() {
        write(10);
        try (SingleChronicleQueue queue = queue().readOnly(true).build(); ExcerptTailer late = queue.createTailer()) {
            read(late, 100);
            write(1);
            read(late, 1_000);
        }
        readAll(1_100);
    }

    @Test
    void shouldBeginAtTheOldestFileThatIsLeft() {
        write(10);
        final JournalRetention retention = new JournalRetention(data.resolve(JournalContext.QUEUE_DIRECTORY), new RetentionRules(1, 0, 0));
        retention.delete(retention.plan(300, Long.MAX_VALUE));

        readAll(700);
    }

    /** The places: the first length, the length of a cycle, a name, and each value that changes. */
    @ParameterizedTest
    @ValueSource(ints = {0, 110, 165, 187, 227, 263, 296, 523})
    void shouldStartWithDamagedMetadata(final int offset) throws IOException {
        write(4);
        final Path metadata = data.resolve(JournalContext.QUEUE_DIRECTORY).resolve(SingleChronicleQueue.QUEUE_METADATA_FILE);
        try (RandomAccessFile file = new RandomAccessFile(metadata.toFile(), "rw")) {
            file.seek(offset);
            file.write(0x55);
        }
        write(4);
        readAll(800);
    }

    private void write(final int entries) {
        try (JournalRig rig = new JournalRig(JournalRig.context(data, Durability.PROCESS).rollBytes(1 << 16))) {
            for (int i = 0; i < entries; i++) {
                rig.write(100);
            }
        }
    }

    private SingleChronicleQueueBuilder queue() {
        return SingleChronicleQueueBuilder.binary(data.resolve(JournalContext.QUEUE_DIRECTORY)).blockSize(1 << 20);
    }

    private void readAll(final int commands) {
        try (SingleChronicleQueue queue = queue().readOnly(true).build(); ExcerptTailer tailer = queue.createTailer()) {
            read(tailer, commands);
        }
    }

    private static void read(final ExcerptTailer tailer, final int commands) {
        final int[] read = {0};
        Await.until("the tailer has " + commands + " more commands", () -> {
            try (DocumentContext document = tailer.readingDocument()) {
                if (document.isPresent()) {
                    read[0] += document.wire().bytes().readInt(document.wire().bytes().readPosition() + COUNT_OFFSET);
                }
            }
            return read[0] >= commands;
        });
        assertEquals(commands, read[0]);
    }
}
