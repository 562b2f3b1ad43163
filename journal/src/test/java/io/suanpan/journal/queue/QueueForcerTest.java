package io.suanpan.journal.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.ring.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueueForcerTest {
    @TempDir
    private Path directory;

    /** The thread forces a small entry when it has become idle, so the second entry finds it in its long pauses. */
    @Test
    void shouldForceEachEntryAfterAPause() throws IOException {
        final AtomicInteger forces = new AtomicInteger();
        try (UnforcedFiles files = new UnforcedFiles(directory);
            QueueForcer forcer = new QueueForcer(files, (file, channel) -> forces.incrementAndGet(), 1 << 20)) {
            files.add(Files.createFile(directory.resolve("first")));
            forcer.start(0);

            for (final long sequence : new long[] {1, 2}) {
                forcer.appended(sequence, 100, 100 * sequence);
                Await.until("entry " + sequence + " is forced", () -> forcer.unforcedBytes() == 0);
                assertEquals(sequence, forcer.forcedSequence());
            }
        }
        assertEquals(2, forces.get());
    }
}
