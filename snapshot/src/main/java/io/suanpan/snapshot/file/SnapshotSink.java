package io.suanpan.snapshot.file;

import io.suanpan.engine.file.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/**
 * Writes a snapshot under a temporary name, and renames it when all of it is on disk.
 *
 * <p>It fsyncs the file in small parts, so that others who fsync files on the same disk do not wait for the whole
 * snapshot.
 */
public final class SnapshotSink implements PageSink, AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int PUSHED_BYTES = 4 << 20;

    private final Path file;
    private final Path aside;
    private final long freeBytes;
    private final Consumer<SnapshotPhase> phases;
    private final FileChannel channel;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private long written;
    private long pushed;
    private boolean finished;

    /**
     * Begins a file.
     *
     * @param file      final path of the file, in an existing directory
     * @param freeBytes disk space that must stay free for the journal
     * @param phases    receives each phase
     * @throws IOException if the file cannot be created
     */
    public SnapshotSink(final Path file, final long freeBytes, final Consumer<SnapshotPhase> phases) throws IOException {
        this.file = file;
        this.freeBytes = freeBytes;
        this.phases = phases;
        aside = file.resolveSibling(file.getFileName() + SnapshotCatalog.ASIDE);
        requireRoom();
        channel = FileChannel.open(
            aside, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        phases.accept(SnapshotPhase.OPENED);
    }

    @Override
    public void write(final ByteBuffer record) throws IOException {
        while (record.hasRemaining()) {
            if (!buffer.hasRemaining()) {
                flush();
            }
            final int count = Math.min(record.remaining(), buffer.remaining());
            buffer.put(buffer.position(), record, record.position(), count);
            buffer.position(buffer.position() + count);
            record.position(record.position() + count);
        }
    }

    private void flush() throws IOException {
        buffer.flip();
        while (buffer.hasRemaining()) {
            written += channel.write(buffer);
        }
        buffer.clear();
        if (written - pushed >= PUSHED_BYTES) {
            requireRoom();
            channel.force(false);
            pushed = written;
            phases.accept(SnapshotPhase.WRITING);
        }
    }

    private void requireRoom() throws IOException {
        final long usable = Files.getFileStore(file.getParent()).getUsableSpace();
        if (usable < freeBytes) {
            throw new IOException("the disk has only " + usable + " free bytes, and " + freeBytes + " must stay free");
        }
    }

    /**
     * Ends the file. It is then complete, on the disk, and has its name.
     *
     * @throws IOException if that cannot be promised
     */
    public void finish() throws IOException {
        flush();
        phases.accept(SnapshotPhase.FORCING);
        channel.force(true);
        channel.close();
        phases.accept(SnapshotPhase.FORCED);
        DurableFiles.rename(aside, file);
        phases.accept(SnapshotPhase.RENAMED);
        finished = true;
    }

    /** Closes the file, and deletes it if it is incomplete. */
    @Override
    public void close() throws IOException {
        channel.close();
        if (!finished) {
            Files.deleteIfExists(aside);
        }
    }
}
