package io.suanpan.replication.wire;

import io.suanpan.engine.api.Internal;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.journal.entry.PackedFrames;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Request of a client to a cluster: one message of its session, read and written in place.
 *
 * <pre>
 *  offset size
 *       0    4  magic {@link #MAGIC}
 *       4    2  version {@link #VERSION}
 *       6    2  kind: {@link #COMMANDS}, {@link #PACKED} or {@link #READS}
 *       8    8  correlation id: chosen by the client, never 0, rises by 1 from message to message
 *      16    4  count of command frames
 *      20    4  count of findings; 0, unless the kind is {@link #PACKED}
 *      24    8  zero; older clients write a number here that nobody reads
 *      32       command frames without sequence and timestamp: one or more whole batches. The last frame of each
 *               batch has the mark {@link CommandFrame#END_OF_BATCH}, and no frame has another mark
 * </pre>
 *
 * <p>A member of format 3 can end a packed message with findings, the results of its own search for order numbers: 4 bytes for each
 * frame of the operation {@code reference}, and 16 more. This build skips them, because every member searches its own history.
 *
 * <p>A flyweight: wrap it over the next message instead of keeping it. Single thread; does not allocate.
 */
public final class IngressMessage {
    /** First four bytes of every message: "SPC1". */
    public static final int MAGIC = 0x31435053;
    /** Version of both layouts, ingress and egress. */
    public static final int VERSION = 1;
    /** Kind of a message that carries commands. */
    public static final int COMMANDS = 1;
    /** As {@link #COMMANDS}, with {@link PackedFrames}. Rules without {@code RuleChange.PACKED_MESSAGES} refuse it. */
    public static final int PACKED = 2;
    /** As {@link #PACKED}, with reads that take no sequence. Rules without {@code RuleChange.READS_TAKE_NO_SEQUENCE} refuse it. */
    public static final int READS = 3;
    /** Bytes before the frames. */
    public static final int HEADER_BYTES = 32;
    /** Most command frames in one message. */
    public static final int MAX_COMMANDS = CommandBatch.MAX_COMMANDS;
    /** Bytes of the longest message. */
    public static final int MAX_BYTES = bytes(MAX_COMMANDS);

    private static final int VERSION_OFFSET = 4;
    private static final int KIND_OFFSET = 6;
    private static final int CORRELATION_ID_OFFSET = 8;
    private static final int COUNT_OFFSET = 16;
    private static final int FINDINGS_OFFSET = 20;
    private static final int UNUSED_OFFSET = 24;
    private static final int SEARCH_BYTES = 2 * Long.BYTES;
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private DirectBuffer buffer;
    private int offset;
    private int length;

    /** Bytes of a message with a number of commands, and its header. */
    public static int bytes(final int commands) {
        return HEADER_BYTES + (commands << CommandFrame.SHIFT);
    }

    /**
     * Writes the header of a message with commands. The caller must write the frames from {@link #HEADER_BYTES} on.
     *
     * @param target        buffer for the message
     * @param start         start of the message
     * @param correlationId see above
     * @param count         command frames, 1 to {@link #MAX_COMMANDS}
     * @return size of the whole message in bytes
     */
    public static int putCommandsHeader(final MutableDirectBuffer target, final int start, final long correlationId, final int count) {
        target.putInt(start, MAGIC, ORDER);
        target.putShort(start + VERSION_OFFSET, (short) VERSION, ORDER);
        target.putShort(start + KIND_OFFSET, (short) COMMANDS, ORDER);
        target.putLong(start + CORRELATION_ID_OFFSET, correlationId, ORDER);
        target.putInt(start + COUNT_OFFSET, count, ORDER);
        target.putInt(start + FINDINGS_OFFSET, 0, ORDER);
        target.putLong(start + UNUSED_OFFSET, 0, ORDER);
        return bytes(count);
    }

    /** Writes a whole {@link #PACKED} message at the start of a buffer of {@link #MAX_BYTES}. Returns its size in bytes. */
    public static int putPacked(
        final MutableDirectBuffer target, final long correlationId, final FrameWindow frames, final PackedFrames packer) {
        putCommandsHeader(target, 0, correlationId, frames.count());
        target.putShort(KIND_OFFSET, (short) PACKED, ORDER);
        return packer.pack(frames, target, HEADER_BYTES);
    }

    /** The same for a message of the kind {@link #READS}. */
    public static int putReads(
        final MutableDirectBuffer target, final long correlationId, final FrameWindow frames, final PackedFrames packer) {
        final int bytes = putPacked(target, correlationId, frames, packer);
        target.putShort(KIND_OFFSET, (short) READS, ORDER);
        return bytes;
    }

    /**
     * Moves the flyweight over a message. Call {@link #refusal()} before anything else.
     *
     * @param source      buffer with the message
     * @param start       start of the message
     * @param sourceBytes size of the message
     */
    public IngressMessage wrap(final DirectBuffer source, final int start, final int sourceBytes) {
        buffer = source;
        offset = start;
        length = sourceBytes;
        return this;
    }

    /**
     * Checks whether this version can read the message. Does not check the frames.
     *
     * @return null = valid; otherwise {@link MessageRefusal#MALFORMED} or {@link MessageRefusal#UNKNOWN_VERSION}
     */
    public MessageRefusal refusal() {
        if (length < HEADER_BYTES || buffer.getInt(offset, ORDER) != MAGIC) {
            return MessageRefusal.MALFORMED;
        }
        if (unsignedShort(VERSION_OFFSET) != VERSION) {
            return MessageRefusal.UNKNOWN_VERSION;
        }
        final int count = count();
        final boolean fits = count > 0 && count <= MAX_COMMANDS && (isPacked() ? length <= bytes(count) : length == bytes(count));
        final boolean isKnown = isPacked() ? findings() >= 0 && findings() < count && framesEnd() >= HEADER_BYTES
            : unsignedShort(KIND_OFFSET) == COMMANDS && findings() == 0;
        return fits && isKnown ? null : MessageRefusal.MALFORMED;
    }

    /** Id that the answers to this message carry; 0 = the message is too short. Also available for refused messages. */
    public long correlationId() {
        return length < HEADER_BYTES ? 0 : buffer.getLong(offset + CORRELATION_ID_OFFSET, ORDER);
    }

    /** Number of command frames. */
    public int count() {
        return buffer.getInt(offset + COUNT_OFFSET, ORDER);
    }

    /** True if the frames are packed. */
    public boolean isPacked() {
        return unsignedShort(KIND_OFFSET) == PACKED || hasReads();
    }

    /** True if the kind is {@link #READS}. */
    public boolean hasReads() {
        return unsignedShort(KIND_OFFSET) == READS;
    }

    /** Reads the command frames of either kind into {@link PackedFrames#frames}. Returns false if they cannot be unpacked. */
    public boolean readFrames(final PackedFrames target) {
        if (isPacked()) {
            return target.unpack(buffer, offset + HEADER_BYTES, framesEnd() - HEADER_BYTES, count());
        }
        copyFrames(target.frames());
        return true;
    }

    /** Copies command frames that are not packed to the start of a buffer. */
    public void copyFrames(final MutableDirectBuffer target) {
        target.putBytes(0, buffer, offset + HEADER_BYTES, count() << CommandFrame.SHIFT);
    }

    /** Number of findings. */
    @Internal
    public int findings() {
        return buffer.getInt(offset + FINDINGS_OFFSET, ORDER);
    }

    private int framesEnd() {
        return findings() == 0 ? length : length - SEARCH_BYTES - findings() * Integer.BYTES;
    }

    private int unsignedShort(final int field) {
        return buffer.getShort(offset + field, ORDER) & 0xFFFF;
    }
}
