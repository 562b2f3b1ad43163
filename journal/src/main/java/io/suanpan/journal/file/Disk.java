package io.suanpan.journal.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Syncs files to disk while the journal runs. Tests replace it by disks that are slow, fail or forget. */
@FunctionalInterface
public interface Disk {
    /** The disk of this machine. */
    Disk REAL = (file, channel) -> channel.force(false);

    /**
     * Returns when everything written to a file so far survives a loss of power. Called by the journal stage's thread for
     * the commit ring, and by the syncing thread for Chronicle's files.
     *
     * @param file    name of the file
     * @param channel open channel of the file
     * @throws IOException if that cannot be promised
     */
    void fsync(Path file, FileChannel channel) throws IOException;
}
