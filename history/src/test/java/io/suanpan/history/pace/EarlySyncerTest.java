package io.suanpan.history.pace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory stands in for a file that cannot be synced, so each attempt shows as a fault. */
class EarlySyncerTest {
    private final BlockingQueue<IOException> faults = new LinkedBlockingQueue<>();

    @TempDir
    private Path directory;

    @Test
    void shouldReportAFailedFsyncButNotAFinishedFile() throws InterruptedException {
        try (EarlySyncer syncer = new EarlySyncer(faults::add)) {
            syncer.start();
            syncer.onWritten(directory.resolve("finished"), EarlySyncer.FSYNC_BYTES);
            syncer.onDiskFree();
            assertNull(faults.poll(50, TimeUnit.MILLISECONDS));
            syncer.onWritten(directory, EarlySyncer.FSYNC_BYTES);
            syncer.onDiskFree();
            assertEquals(directory.toString(), ((FileSystemException) faults.poll(1, TimeUnit.MINUTES)).getFile());
        }
    }

    @Test
    void shouldWaitForEnoughBytesAndAFreeDisk() throws InterruptedException {
        try (EarlySyncer syncer = new EarlySyncer(faults::add)) {
            syncer.start();
            syncer.onWritten(directory, EarlySyncer.FSYNC_BYTES - 1);
            syncer.onDiskFree();
            syncer.onWritten(directory, 1);
            assertNull(faults.poll(50, TimeUnit.MILLISECONDS));
        }
    }
}
