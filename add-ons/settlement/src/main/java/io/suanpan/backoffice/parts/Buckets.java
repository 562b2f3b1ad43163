package io.suanpan.backoffice.parts;

import io.suanpan.engine.file.OwnerOnly;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;

/**
 * Numbered lists of records, which are written and then read. Each has its last block in memory, and the others in one file. That has no
 * name, so nothing is left of it however the process ends. Thread-safe.
 */
public final class Buckets implements Closeable {
    private static final int MEMORY_BYTES = (int) Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 16);

    private final Path directory;
    private final int blockBytes;
    private final Bucket[] buckets;
    private FileChannel file;
    private long end;

    /** Receiver of records. It can keep their bytes. */
    @FunctionalInterface
    public interface Reader {
        void onRecord(byte[] bytes, int start, int length) throws IOException;
    }

    private static final class Bucket {
        /** Position and length of each block in the file. */
        final LongArrayList blocks = new LongArrayList();
        ByteBuffer last = ByteBuffer.allocate(0);
        long bytes;
    }

    /** Creates empty lists. The directory is made when it is needed. */
    public Buckets(final Path directory, final int count) {
        this.directory = directory;
        blockBytes = Math.min(1 << 18, MEMORY_BYTES / count);
        buckets = Stream.generate(Bucket::new).limit(count).toArray(Bucket[]::new);
    }

    public void add(final int number, final byte[] record) throws IOException {
        final Bucket bucket = buckets[number];
        final int size = Integer.BYTES + record.length;
        synchronized (bucket) {
            bucket.bytes += size;
            if (bucket.last.position() + size > blockBytes) {
                write(bucket, bucket.last);
            }
            if (size > blockBytes) {
                write(bucket, ByteBuffer.allocate(size).putInt(record.length).put(record));
                return;
            }
            if (bucket.last.remaining() < size) {
                bucket.last = ByteBuffer.allocate(Math.min(blockBytes, 4 * (bucket.last.position() + size))).put(bucket.last.flip());
            }
            bucket.last.putInt(record.length).put(record);
        }
    }

    /** Size of a list. */
    public long bytes(final int number) {
        return buckets[number].bytes;
    }

    /** Passes on the records of a list, in their order or backwards. */
    @SuppressWarnings("ByteBufferBackingArray") // each block has an array of its own
    public void read(final int number, final boolean isBackwards, final Reader reader) throws IOException {
        final Bucket bucket = buckets[number];
        final int stored = bucket.blocks.size() / 2;
        final IntArrayList starts = new IntArrayList();
        for (int i = 0; i <= stored; i++) {
            final int index = isBackwards ? stored - i : i;
            final ByteBuffer block = index == stored ? bucket.last
                : load(bucket.blocks.getLong(2 * index), (int) bucket.blocks.getLong(2 * index + 1));
            starts.clear();
            for (int at = 0; at < block.position(); at += Integer.BYTES + block.getInt(at)) {
                starts.addInt(at);
            }
            for (int record = 0; record < starts.size(); record++) {
                final int at = starts.getInt(isBackwards ? starts.size() - 1 - record : record);
                reader.onRecord(block.array(), at + Integer.BYTES, block.getInt(at));
            }
        }
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    private synchronized void write(final Bucket bucket, final ByteBuffer block) throws IOException {
        if (file == null) {
            file = FileChannel.open(Files.createTempFile(OwnerOnly.createDirectories(directory), "suanpan-", null), StandardOpenOption.READ,
                StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        }
        bucket.blocks.addLong(end);
        bucket.blocks.addLong(block.position());
        for (block.flip(); block.hasRemaining();) {
            end += file.write(block, end);
        }
        block.clear();
    }

    private ByteBuffer load(final long position, final int length) throws IOException {
        final ByteBuffer block = ByteBuffer.allocate(length);
        while (block.hasRemaining()) {
            if (file.read(block, position + block.position()) < 0) {
                throw new EOFException("a temporary file in " + directory + " ends too early");
            }
        }
        return block;
    }
}
