package io.suanpan.replication.state;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.snapshot.file.SnapshotBytes;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * State in a recorded snapshot, read from the archive's files without Aeron. It consists of the payloads of all frames after the
 * {@link Preamble}, which are the bytes of a snapshot file. A read before the last one begins again at the first frame. One thread.
 */
public final class RecordingBytes implements SnapshotBytes {
    /** End of the name of a recording's first file. */
    public static final String FIRST_FILE = "-0.rec";

    private static final int BUFFER_BYTES = 1 << 18;

    private final Path first;
    private final byte[] frame = new byte[1 << 16];
    private final DataHeaderFlyweight header = new DataHeaderFlyweight(new UnsafeBuffer(frame));

    private InputStream segment;
    private long nextSegment;
    private boolean isAtState;

    /** Offset in the state of the current frame's payload, and the payload's length. */
    private long start;
    private int length;
    private long size = -1;

    /** Opens a recording by its first file. */
    public RecordingBytes(final Path first) throws IOException {
        this.first = first;
        rewind();
    }

    @Override
    public int read(final ByteBuffer target, final long offset) throws IOException {
        if (offset < start) {
            rewind();
        }
        while (offset >= start + length) {
            if (!nextPayload()) {
                return -1;
            }
        }
        final int count = (int) Math.min(target.remaining(), start + length - offset);
        target.put(frame, DataHeaderFlyweight.HEADER_LENGTH + (int) (offset - start), count);
        return count;
    }

    @Override
    public long size() throws IOException {
        while (size < 0) {
            nextPayload();
        }
        return size;
    }

    @Override
    public void close() throws IOException {
        if (segment != null) {
            segment.close();
        }
    }

    private void rewind() throws IOException {
        nextSegment = 0;
        isAtState = false;
        start = 0;
        length = 0;
        openSegment(first);
    }

    private void openSegment(final Path file) throws IOException {
        close();
        segment = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
        nextSegment += Files.size(file);
    }

    private boolean nextPayload() throws IOException {
        start += length;
        length = 0;
        while (start != size && nextFrame()) {
            if (header.headerType() != HeaderFlyweight.HDR_TYPE_DATA) {
                continue;
            }
            if (isAtState) {
                length = header.frameLength() - DataHeaderFlyweight.HEADER_LENGTH;
                return true;
            }
            isAtState = (header.flags() & DataHeaderFlyweight.BEGIN_FLAG) != 0
                && header.getInt(DataHeaderFlyweight.HEADER_LENGTH, ByteOrder.LITTLE_ENDIAN) == Preamble.MAGIC;
        }
        size = start;
        return false;
    }

    /** Reads the next frame. Returns false at the end of the recording, or at a frame that cannot be one. */
    private boolean nextFrame() throws IOException {
        if (segment.readNBytes(frame, 0, DataHeaderFlyweight.HEADER_LENGTH) < DataHeaderFlyweight.HEADER_LENGTH) {
            final Path next = first.resolveSibling(first.getFileName().toString().replace(FIRST_FILE, "-" + nextSegment + ".rec"));
            if (next.equals(first) || !FileLookup.exists(next) || Files.size(next) == 0) {
                return false;
            }
            openSegment(next);
            return nextFrame();
        }
        final int rest = BitUtil.align(header.frameLength(), FrameDescriptor.FRAME_ALIGNMENT) - DataHeaderFlyweight.HEADER_LENGTH;
        if (header.frameLength() < DataHeaderFlyweight.HEADER_LENGTH || rest < 0) {
            return false;
        }
        if (header.headerType() == HeaderFlyweight.HDR_TYPE_PAD) {
            segment.skipNBytes(rest);
            return true;
        }
        return rest <= frame.length - DataHeaderFlyweight.HEADER_LENGTH
            && segment.readNBytes(frame, DataHeaderFlyweight.HEADER_LENGTH, rest) == rest;
    }
}
