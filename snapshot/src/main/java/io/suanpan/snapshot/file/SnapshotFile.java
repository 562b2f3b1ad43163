package io.suanpan.snapshot.file;

import io.suanpan.snapshot.format.HeaderCodec;
import io.suanpan.snapshot.format.PageDecoder;
import io.suanpan.snapshot.format.PageWalk;
import io.suanpan.snapshot.format.SnapshotException;
import io.suanpan.snapshot.format.SnapshotHeader;
import io.suanpan.snapshot.format.SnapshotLayout;
import io.suanpan.snapshot.format.TableLength;
import io.suanpan.snapshot.format.Trailer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * Snapshot that is open for reading. Its header and its trailer were checked; its pages are checked while they are
 * read.
 */
public final class SnapshotFile implements AutoCloseable {
    /** Bytes that a buffer for {@link #forEachChunk} must have: any page fits. */
    public static final int CHUNK_BYTES = 2 << 20;

    private final Path path;
    private final SnapshotBytes channel;
    private final ByteBuffer first;
    private final SnapshotHeader header;
    private final Trailer trailer;

    private SnapshotFile(final Path path, final SnapshotBytes channel) throws IOException {
        this.path = path;
        this.channel = channel;
        first = readHeader();
        header = HeaderCodec.decode(first.duplicate().order(ByteOrder.LITTLE_ENDIAN), path.toString());
        trailer = readTrailer();
    }

    /**
     * Opens a snapshot.
     *
     * @param path file of the snapshot
     * @return the snapshot, which the caller must close
     * @throws SnapshotException if header or trailer are damaged or newer than this build, or if the file is unreadable
     */
    public static SnapshotFile open(final Path path) {
        return open(path, null);
    }

    /** Opens a snapshot that may be a recording. With null, it is a plain file. */
    static SnapshotFile open(final Path path, final Recordings recordings) {
        SnapshotBytes channel = null;
        SnapshotFile file = null;
        try {
            channel = recordings == null ? SnapshotBytes.of(path) : recordings.open(path);
            file = new SnapshotFile(path, channel);
            return file;
        } catch (final IOException e) {
            throw unreadable(path, e);
        } finally {
            if (file == null && channel != null) {
                closeQuietly(channel);
            }
        }
    }

    private static void closeQuietly(final SnapshotBytes channel) {
        try {
            channel.close();
        } catch (final IOException e) {
            // nothing was written, and the fault of the file is already reported
        }
    }

    private static SnapshotException unreadable(final Path path, final IOException reason) {
        final String text = reason instanceof AccessDeniedException ? "access is denied"
            : reason instanceof NoSuchFileException ? "it does not exist" : String.valueOf(reason.getMessage());
        return SnapshotException.unfit(path.toString(), "it cannot be read: " + text, reason);
    }

    private ByteBuffer readHeader() throws IOException {
        final ByteBuffer fixed = read(0, SnapshotLayout.FIXED_HEADER_BYTES);
        return read(0, HeaderCodec.length(fixed, path.toString()));
    }

    private Trailer readTrailer() throws IOException {
        final long offset = channel.size() - SnapshotLayout.TRAILER_BYTES;
        if (offset < first.limit()) {
            throw SnapshotException.damaged(path.toString(), channel.size(), "it is incomplete: it ends after its header");
        }
        return Trailer.decode(read(offset, SnapshotLayout.TRAILER_BYTES), offset, path.toString());
    }

    private ByteBuffer read(final long offset, final int length) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        if (!read(bytes, offset)) {
            throw SnapshotException.damaged(path.toString(), channel.size(), "it is incomplete: it ends within its header");
        }
        return bytes;
    }

    /** Fills a buffer to its limit, and sets its position to 0. Returns false if the file ends before. */
    private boolean read(final ByteBuffer bytes, final long offset) throws IOException {
        bytes.position(0);
        while (bytes.hasRemaining()) {
            if (channel.read(bytes, offset + bytes.position()) < 0) {
                return false;
            }
        }
        bytes.position(0);
        return true;
    }

    /** The file, as it was opened. */
    public Path path() {
        return path;
    }

    /** Header of the snapshot. */
    public SnapshotHeader header() {
        return header;
    }

    /** Length. */
    public long bytes() {
        return trailer.bytes() + SnapshotLayout.TRAILER_BYTES;
    }

    /**
     * Reads all pages in order, in chunks, and checks that each page exists exactly once. The handler must check their
     * payloads.
     *
     * @param buffers supplies little-endian buffers of {@link #CHUNK_BYTES}, which then belong to the handler
     * @param handler receives the chunks
     * @throws SnapshotException if pages are damaged, missing, misplaced or unreadable
     */
    public void forEachChunk(final Supplier<ByteBuffer> buffers, final ChunkHandler handler) {
        final PageWalk walk = new PageWalk(header, first, path.toString());
        try {
            while (walk.offset() < trailer.bytes()) {
                final ByteBuffer chunk = buffers.get();
                final long offset = walk.offset();
                chunk.clear().limit((int) Math.min(chunk.capacity(), trailer.bytes() - offset));
                if (!read(chunk, offset)) {
                    throw SnapshotException.damaged(path.toString(), channel.size(), "it became shorter while it was read");
                }
                chunk.limit(wholePages(walk, chunk));
                handler.onChunk(chunk, offset);
            }
        } catch (final IOException e) {
            throw unreadable(path, e);
        }
        walk.end(trailer);
    }

    private int wholePages(final PageWalk walk, final ByteBuffer chunk) {
        int end = 0;
        int length = walk.step(chunk, 0);
        while (length > 0) {
            end += length;
            length = walk.step(chunk, end);
        }
        if (end == 0) {
            throw SnapshotException.damaged(path.toString(), walk.offset(), "a page overlaps the trailer");
        }
        return end;
    }

    /**
     * Reads the whole file and compares all checksums. Does not check the meaning of the words.
     *
     * @throws SnapshotException if the file is damaged; names the place
     */
    public void check() {
        final ByteBuffer buffer = ByteBuffer.allocateDirect(CHUNK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        final PageDecoder decoder = new PageDecoder(header, path.toString());
        forEachChunk(() -> buffer, (chunk, offset) -> {
            int at = 0;
            while (at < chunk.limit()) {
                at += decoder.check(chunk, at, offset + at);
            }
        });
    }

    /** Reads one word of a table; 0 = there is no such table. It walks through all pages, and decodes only one. */
    public long word(final String table, final int index) {
        final int number = header.tables().stream().map(TableLength::name).toList().indexOf(table);
        final ByteBuffer buffer = ByteBuffer.allocateDirect(CHUNK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        final PageDecoder page = new PageDecoder(header, path.toString());
        final long[] word = new long[1];
        forEachChunk(() -> buffer, (chunk, offset) -> {
            for (int at = 0; at < chunk.limit(); at += PageDecoder.length(chunk, at)) {
                if (PageDecoder.has(chunk, at, number, index)) {
                    page.decode(chunk, at, offset + at);
                    word[0] = page.words()[index - page.from()];
                }
            }
        });
        return word[0];
    }

    /** Receiver of complete pages. */
    @FunctionalInterface
    public interface ChunkHandler {
        /**
         * Receives some pages.
         *
         * @param chunk  contains them from 0 to its limit
         * @param offset position of its first byte in the file
         */
        void onChunk(ByteBuffer chunk, long offset);
    }

    @Override
    public void close() {
        closeQuietly(channel);
    }
}
