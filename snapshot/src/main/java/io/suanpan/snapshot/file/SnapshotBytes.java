package io.suanpan.snapshot.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Bytes of a snapshot: a file, or the content of a cluster's recording. One thread. */
public interface SnapshotBytes extends Closeable {
    /** Reads some bytes from an offset. Returns their number; -1 = the offset is at the end. */
    int read(ByteBuffer target, long offset) throws IOException;

    long size() throws IOException;

    /** Opens a plain file. */
    static SnapshotBytes of(final Path file) throws IOException {
        final FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
        return new SnapshotBytes() {
            @Override
            public int read(final ByteBuffer target, final long offset) throws IOException {
                return channel.read(target, offset);
            }

            @Override
            public long size() throws IOException {
                return channel.size();
            }

            @Override
            public void close() throws IOException {
                channel.close();
            }
        };
    }
}
