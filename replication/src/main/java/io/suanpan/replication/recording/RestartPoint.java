package io.suanpan.replication.recording;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * File {@code cluster/restart} of a standby: the log position of the newest snapshot up to which its journal and its history are synced.
 * A standby copies its snapshots. So, unlike those of a member, they prove nothing about its other files.
 */
public final class RestartPoint {
    private final Path file;

    /** Names the file of the standby that has its terms in this directory. */
    public RestartPoint(final File clusterDirectory) {
        file = clusterDirectory.toPath().resolve("restart");
    }

    /** Reads the position; {@link Long#MAX_VALUE} = there is none. */
    public long read() {
        try {
            return FileLookup.exists(file) ? Long.parseLong(Files.readString(file).strip()) : Long.MAX_VALUE;
        } catch (final IOException | NumberFormatException e) {
            throw new IllegalStateException(file + ": is unreadable. Check the disk, and start the standby in an empty directory", e);
        }
    }

    /** Replaces the position. */
    public void write(final long position) {
        try {
            DurableFiles.write(file, position + "\n");
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
