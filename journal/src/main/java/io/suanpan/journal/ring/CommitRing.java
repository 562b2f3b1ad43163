package io.suanpan.journal.ring;

import io.suanpan.journal.entry.Checksums;
import io.suanpan.journal.file.DirectFile;
import io.suanpan.journal.file.Disk;
import io.suanpan.journal.queue.QueueSyncer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Syncs any number of entries to disk with one write and one fsync.
 *
 * <p>The caller puts entries into {@link #memory()}. {@link #commit} writes them as one record and fsyncs it. The
 * entries stay in memory until {@link #clear()}, so that they can be copied to the files behind the ring. A record is
 * overwritten only when all its entries are synced in those files; otherwise {@code commit} waits. Journal stage's
 * thread; allocates nothing after construction.
 */
public final class CommitRing implements AutoCloseable {
    private static final int RECORDS_AT_LEAST = 4;

    private final Path file;
    private final Disk disk;
    private final FileChannel channel;
    private final long nonce;
    private final long ringBytes;
    private final QueueSyncer behind;
    private final ByteBuffer memory;
    private final UnsafeBuffer buffer;
    private final Checksums crc;
    private int used = RingLayout.HEADER_BYTES;
    private long first;
    private long last;
    private boolean committed;
    private long position;

    /**
     * Opens the ring and begins a generation. Call it only when everything so far is synced in the files behind the
     * ring.
     *
     * @param file       file of the ring; created if missing
     * @param disk       fsyncs the file
     * @param ringBytes  size of the ring
     * @param entryBytes size of the largest entry
     * @param base       last sequence so far
     * @param behind     fsyncs the files behind the ring
     */
    public CommitRing(final Path file, final Disk disk, final long ringBytes, final int entryBytes, final long base,
        final QueueSyncer behind) {
        this.file = file;
        this.disk = disk;
        this.ringBytes = ringBytes;
        this.behind = behind;
        try {
            nonce = RingFile.begin(file, ringBytes, base);
            channel = DirectFile.open(file);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot open the commit ring " + file + ": " + e.getMessage(), e);
        }
        memory = DirectFile.memory(recordBytes(entryBytes, ringBytes));
        buffer = new UnsafeBuffer(memory);
        crc = new Checksums(memory);
    }

    /**
     * Bytes of the largest record.
     *
     * @param entryBytes size of the largest entry
     * @param ringBytes  size of the ring
     * @return room for two of the largest entries, if the ring is large enough
     * @throws IllegalArgumentException if fewer than four of the largest entries fit into the ring
     */
    public static int recordBytes(final int entryBytes, final long ringBytes) {
        final int one = RingLayout.aligned(RingLayout.HEADER_BYTES + entryBytes);
        final long least = leastBytes(entryBytes);
        if (ringBytes < least) {
            throw new IllegalArgumentException("ring_bytes: must hold " + RECORDS_AT_LEAST + " records of " + one + " bytes, " + least
                + " bytes, is " + ringBytes);
        }
        return (long) one * 2 * RECORDS_AT_LEAST > ringBytes ? one : one * 2;
    }

    /** Size of the smallest ring for entries of a size. */
    public static long leastBytes(final int entryBytes) {
        return (long) RingLayout.aligned(RingLayout.HEADER_BYTES + entryBytes) * RECORDS_AT_LEAST;
    }

    /** Direct memory for entries. */
    public ByteBuffer memory() {
        return memory;
    }

    /** Buffer over {@link #memory()}. */
    public UnsafeBuffer buffer() {
        return buffer;
    }

    /**
     * Finds room for an entry.
     *
     * @param bytes size of the entry
     * @return offset in the memory; -1 = commit, fill and clear first
     */
    public int claim(final int bytes) {
        return committed || used + bytes > memory.capacity() ? -1 : used;
    }

    /**
     * Confirms an entry at the place that {@link #claim} returned.
     *
     * @param bytes         size of the entry
     * @param firstSequence sequence of its first command
     * @param lastSequence  sequence of its last command
     */
    public void added(final int bytes, final long firstSequence, final long lastSequence) {
        if (used == RingLayout.HEADER_BYTES) {
            first = firstSequence;
        }
        last = lastSequence;
        used += bytes;
    }

    /** Returns when every entry added is on disk. */
    public void commit() {
        if (committed || used == RingLayout.HEADER_BYTES) {
            return;
        }
        final int length = RingLayout.aligned(used);
        final long untilWrap = ringBytes - position % ringBytes;
        final long start = length > untilWrap ? position + untilWrap : position;
        behind.awaitSynced(start + length - ringBytes);
        putHeader(start);
        buffer.setMemory(used, length - used, (byte) 0);
        write(RingLayout.RING_START + start % ringBytes, length);
        position = start + length;
        committed = true;
    }

    private void putHeader(final long start) {
        buffer.putInt(RingLayout.MAGIC_OFFSET, RingLayout.RECORD_MAGIC);
        buffer.putLong(RingLayout.NONCE_OFFSET, nonce);
        buffer.putLong(RingLayout.FIRST_OFFSET, first);
        buffer.putLong(RingLayout.LAST_OFFSET, last);
        buffer.putLong(RingLayout.SYNCED_OFFSET, behind.syncedSequence());
        buffer.putLong(RingLayout.POSITION_OFFSET, start);
        buffer.putLong(RingLayout.LENGTH_OFFSET, used - RingLayout.HEADER_BYTES);
        buffer.putLong(RingLayout.LENGTH_OFFSET + Long.BYTES, 0);
        buffer.putInt(RingLayout.CRC_OFFSET, RingLayout.seal(crc, 0));
    }

    private void write(final long offset, final int length) {
        try {
            memory.limit(length).position(0);
            while (memory.hasRemaining()) {
                channel.write(memory, offset + memory.position());
            }
            disk.fsync(file, channel);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write the commit ring: " + e.getMessage(), e);
        } finally {
            memory.clear();
        }
    }

    /**
     * Whether committed entries wait to be copied to the files behind the ring.
     *
     * @return true from {@link #commit} to {@link #clear()}
     */
    public boolean committed() {
        return committed;
    }

    /** Start of the first entry in the memory. */
    public int start() {
        return RingLayout.HEADER_BYTES;
    }

    /** End of the last entry in the memory. */
    public int end() {
        return used;
    }

    /** Last sequence that was added. */
    public long lastSequence() {
        return last;
    }

    /** Bytes written to the ring since it was opened. */
    public long position() {
        return position;
    }

    /** Removes the entries from memory, after they were copied to the files behind the ring. */
    public void clear() {
        used = RingLayout.HEADER_BYTES;
        committed = false;
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
