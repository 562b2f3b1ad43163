package io.suanpan.history.filters;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.agrona.CloseHelper;

/**
 * Reader of a file of little-endian words. It reads by calls that return their errors. A mapping would not do: compiled code skips a load
 * that fails, continues with a stale value, and throws an error later, anywhere in that thread. Any thread.
 */
public final class WordFile implements AutoCloseable {
    private static final int ATTEMPTS = 3;

    private final Path path;
    private volatile FileChannel channel;
    private boolean isClosed;

    /** Opens a file. It must keep its name until it is closed. */
    public WordFile(final Path path) throws IOException {
        this.path = path;
        channel = FileChannel.open(path);
    }

    /**
     * Copies some words to an array. Allocates nothing unless it fails.
     *
     * @param at  place of the first word in the file
     * @param via little-endian memory of this thread, of any size
     */
    public void read(final long at, final int count, final long[] target, final int targetAt, final ByteBuffer via) throws IOException {
        for (int done = 0; done < count;) {
            final int some = Math.min(count - done, via.capacity() / Long.BYTES);
            fill(via.clear().limit(some * Long.BYTES), (at + done) * Long.BYTES);
            for (int i = 0; i < some; i++) {
                target[targetAt + done + i] = via.getLong(i * Long.BYTES);
            }
            done += some;
        }
    }

    /** Later reads fail. */
    @Override
    public synchronized void close() {
        isClosed = true;
        CloseHelper.quietClose(channel);
    }

    /** An interrupt of any reader closes the channel. So it is kept from the channel if possible, and the file is opened again if not. */
    private void fill(final ByteBuffer buffer, final long position) throws IOException {
        boolean isInterrupted = false;
        try {
            for (int failures = 0; buffer.hasRemaining();) {
                isInterrupted |= Thread.interrupted();
                try {
                    if (open().read(buffer, position + buffer.position()) < 0) {
                        throw new EOFException(path + " ends too early");
                    }
                } catch (final IOException e) {
                    if (++failures == ATTEMPTS) {
                        throw e;
                    }
                }
            }
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private FileChannel open() throws IOException {
        return channel.isOpen() ? channel : openAgain();
    }

    private synchronized FileChannel openAgain() throws IOException {
        if (!isClosed && !channel.isOpen()) {
            channel = FileChannel.open(path);
        }
        return channel;
    }
}
