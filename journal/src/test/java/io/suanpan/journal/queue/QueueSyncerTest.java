package io.suanpan.journal.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.ring.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueueSyncerTest {
    @TempDir
    private Path directory;

    /** The thread fsyncs a small entry when it has become idle, so the second entry finds it in its long pauses. */
    @Test
    void shouldFsyncEachEntryAfterAPause() throws IOException {
        final AtomicInteger fsyncs = new AtomicInteger();
        try (UnsyncedFiles files = new UnsyncedFiles(directory);
            QueueSyncer syncer = new QueueSyncer(files, (file, channel) -> fsyncs.incrementAndGet(), 1 << 20)) {
            files.add(Files.createFile(directory.resolve("first")));
            syncer.start(0);

            for (final long sequence : new long[] {1, 2}) {
                syncer.appended(sequence, 100, 100 * sequence);
                Await.until("entry " + sequence + " is synced", () -> syncer.unsyncedBytes() == 0);
                assertEquals(sequence, syncer.syncedSequence());
            }
        }
        assertEquals(2, fsyncs.get());
    }
}
