package io.suanpan.journal.entry;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads an entry. This is a flyweight: wrap it over the next entry instead of keeping it. It reads the header in place,
 * and unpacks the commands into memory of its own, which it allocates when an entry needs more than all before. Checks
 * nothing; {@link EntryCheck} does.
 */
public final class EntryView {
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private final UnsafeBuffer unpacked = new UnsafeBuffer(0, 0);
    private byte[] packedFrames = new byte[0];
    private byte[] unpackedFrames = new byte[0];
    private final FrameWindow frames = new FrameWindow(CommandFrame.BYTES);
    private DirectBuffer buffer;
    private int offset;

    /**
     * Moves the view.
     *
     * @param source buffer with the entry
     * @param start  start of the entry
     */
    public EntryView wrap(final DirectBuffer source, final int start) {
        buffer = source;
        offset = start;
        return this;
    }

    /** First four bytes; {@link EntryLayout#MAGIC} if this is an entry. */
    public int magic() {
        return buffer.getInt(offset + EntryLayout.MAGIC_OFFSET, ORDER);
    }

    /** Version of the layout; at most {@link EntryLayout#VERSION} if this program can read it. */
    public int version() {
        return buffer.getShort(offset + EntryLayout.VERSION_OFFSET, ORDER) & 0xFFFF;
    }

    /** Kind of the entry: {@link EntryLayout#PREAMBLE} or {@link EntryLayout#COMMANDS}. */
    public int kind() {
        return buffer.getShort(offset + EntryLayout.KIND_OFFSET, ORDER) & 0xFFFF;
    }

    /** Size of the payload in bytes: a multiple of 8. */
    public int payloadBytes() {
        return buffer.getInt(offset + EntryLayout.PAYLOAD_BYTES_OFFSET, ORDER);
    }

    /** Bytes of header and payload: a multiple of 8. */
    public int bytes() {
        return EntryLayout.HEADER_BYTES + payloadBytes();
    }

    /** Commands in the entry; 0 for a preamble. */
    public int count() {
        return buffer.getInt(offset + EntryLayout.COUNT_OFFSET, ORDER);
    }

    /** Sequence of the first command, from 1. */
    public long firstSequence() {
        return buffer.getLong(offset + EntryLayout.FIRST_SEQUENCE_OFFSET, ORDER);
    }

    /** Sequence of the last command; {@link #firstSequence()} - 1 for a preamble. */
    public long lastSequence() {
        return firstSequence() + count() - 1;
    }

    /** Timestamp of the first command: nanoseconds since 1970. */
    public long timestamp() {
        return buffer.getLong(offset + EntryLayout.TIMESTAMP_OFFSET, ORDER);
    }

    /** Timestamp of the last command, or of a preamble's header: nanoseconds since 1970. */
    public long lastTimestamp() {
        // An unpacked command ends with its timestamp and its sequence.
        final int fromEnd = version() == EntryLayout.UNPACKED_VERSION ? 2 * Long.BYTES : EntryLayout.LAST_TIMESTAMP_BYTES;
        return count() == 0 ? timestamp() : buffer.getLong(offset + bytes() - fromEnd, ORDER);
    }

    /** Last sequence that the ledger had applied when the entry was appended, below {@link #firstSequence()}. */
    public long digestSequence() {
        return buffer.getLong(offset + EntryLayout.DIGEST_SEQUENCE_OFFSET, ORDER);
    }

    /** The ledger's digest after {@link #digestSequence()}. */
    public long digest() {
        return buffer.getLong(offset + EntryLayout.DIGEST_OFFSET, ORDER);
    }

    /** Hash of the entry before; see {@link EntryChain}. */
    public long chain() {
        return buffer.getLong(offset + EntryLayout.CHAIN_OFFSET, ORDER);
    }

    /** Position in the log of a cluster, in bytes; 0 = not in a cluster. */
    public long logPosition() {
        return buffer.getLong(offset + EntryLayout.LOG_POSITION_OFFSET, ORDER);
    }

    /** The ledger's book date when the entry was appended: epoch day; 0 = before the first day-cut. */
    public int bookDate() {
        return buffer.getInt(offset + EntryLayout.BOOK_DATE_OFFSET, ORDER);
    }

    /** Version of the command schema that the frames follow, from 1. */
    public int schemaVersion() {
        return buffer.getShort(offset + EntryLayout.SCHEMA_VERSION_OFFSET, ORDER) & 0xFFFF;
    }

    /** Bytes of one frame, not packed. */
    public int frameBytes() {
        return buffer.getShort(offset + EntryLayout.FRAME_BYTES_OFFSET, ORDER) & 0xFFFF;
    }

    /** Checksum of the payload as written: CRC32C. */
    public int payloadCrc() {
        return buffer.getInt(offset + EntryLayout.PAYLOAD_CRC_OFFSET, ORDER);
    }

    /** Checksum of the header as written: CRC32C. */
    public int headerCrc() {
        return buffer.getInt(offset + EntryLayout.HEADER_CRC_OFFSET, ORDER);
    }

    /**
     * The commands, unpacked by this call. Valid until the next one.
     *
     * @return window over memory of this view
     * @throws IllegalStateException if {@link EntryCheck} would refuse the entry
     */
    public FrameWindow frames() {
        final FrameWindow whole = unpack();
        if (whole == null) {
            throw new IllegalStateException("the commands of this entry cannot be unpacked; it was not checked");
        }
        return whole;
    }

    /** Unpacks the commands; null = the payload is damaged. */
    FrameWindow unpack() {
        final int count = count();
        if (version() == EntryLayout.UNPACKED_VERSION) {
            unpacked.wrap(buffer, offset + EntryLayout.HEADER_BYTES, payloadBytes());
            return frames.wrap(unpacked, count);
        }
        final int packedBytes = payloadBytes() - EntryLayout.LAST_TIMESTAMP_BYTES;
        packedFrames = atLeast(packedBytes + FramePacking.SPARE_BYTES, packedFrames);
        unpackedFrames = atLeast((count + 1) << CommandFrame.SHIFT, unpackedFrames);
        buffer.getBytes(offset + EntryLayout.HEADER_BYTES, packedFrames, 0, packedBytes);
        FramePacking.begin(unpackedFrames, timestamp(), firstSequence());
        final int end = FramePacking.unpack(packedFrames, packedBytes, unpackedFrames, count);
        unpacked.wrap(unpackedFrames, CommandFrame.BYTES, count << CommandFrame.SHIFT);
        return end > 0 && EntryLayout.aligned(end) == packedBytes ? frames.wrap(unpacked, count) : null;
    }

    private static byte[] atLeast(final int bytes, final byte[] array) {
        return array.length >= bytes ? array : new byte[Math.max(bytes, 2 * array.length)];
    }
}
