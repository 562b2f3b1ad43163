package io.suanpan.replication.wire;

import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.wire.OrderFrames;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Answer of a cluster to a client: one message to the session that asked, read and written in place.
 *
 * <pre>
 *  offset size
 *       0    4  magic {@link IngressMessage#MAGIC}
 *       4    2  version {@link IngressMessage#VERSION}
 *       6    2  kind: {@link #RESULTS}, {@link #ROWS}, {@link #LEGS} or {@link #REFUSED}
 *       8    8  correlation id of the message that is answered
 *      16    4  count of result frames or rows; 0 otherwise
 *      20    4  code: the number of the {@link MessageRefusal}; 0 otherwise
 *      24    8  {@link #RESULTS}, {@link #ROWS}: sequence of the last command of the message that is answered, minus the
 *               number of commands before it: the sequence of the first one, unless old records came between them;
 *               for {@link IngressMessage#READS}, the position after that message in the log; 0 otherwise
 *      32    8  {@link #RESULTS}: identity of the ledger, if it has one; 0 otherwise
 *      40       {@link #RESULTS}: result frames, one for each command. The references of an {@link IngressMessage#PACKED}
 *               message have none
 *               {@link #ROWS}: rows of page reads, of {@link io.suanpan.engine.command.RowMemory#ROW_BYTES} each
 * </pre>
 *
 * <p>The rows of a message's page reads come before its results, in as many messages as they need, one page after the
 * other. All these rows are numbered from 0, and a page result contains the number of its first row.
 *
 * <p>A flyweight: wrap it over the next message instead of keeping it. Single thread; does not allocate.
 */
public final class EgressMessage {
    /** Kind of a message that carries one result for each command. It is the last answer to its correlation id. */
    public static final int RESULTS = 1;
    /** Kind of a message that carries rows of page reads. */
    public static final int ROWS = 2;
    /**
     * Kind of a message that reports a refusal and its reason: nothing was applied. It is the only answer to its
     * correlation id.
     */
    public static final int REFUSED = 3;
    /**
     * As {@link #ROWS}, for the legs of payments. They follow the rows of all pages. A client that knows no legs ignores this kind,
     * and so gets exactly the rows that it expects.
     */
    public static final int LEGS = 4;
    /** Aeron stream of the answers to a client. The leader adds old rows to its statements, and its later answers wait for that. */
    public static final int CLIENT_STREAM = 102;
    /** Aeron stream of the answers to a member. It adds old rows from its own history, so no answer waits for them. */
    public static final int MEMBER_STREAM = 112;
    /** As {@link #CLIENT_STREAM}, for a tool that finds the scopes of orders in their records. Other clients get zeros there. */
    public static final int TOOL_STREAM = 122;
    /** Bytes before the frames. */
    public static final int HEADER_BYTES = 40;
    /** Most result frames in one message. */
    public static final int MAX_FRAMES = IngressMessage.MAX_COMMANDS;
    /** Bytes of the longest message. */
    public static final int MAX_BYTES = bytes(MAX_FRAMES);
    /** Most rows in one message. */
    public static final int MAX_ROWS = (MAX_BYTES - HEADER_BYTES) / RowMemory.ROW_BYTES;

    private static final int VERSION_OFFSET = 4;
    private static final int KIND_OFFSET = 6;
    private static final int CORRELATION_ID_OFFSET = 8;
    private static final int COUNT_OFFSET = 16;
    private static final int CODE_OFFSET = 20;
    private static final int FIRST_SEQUENCE_OFFSET = 24;
    private static final int IDENTITY_OFFSET = 32;
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private DirectBuffer buffer;
    private int offset;
    private int length;

    /** Bytes of a message of results, with its header. */
    public static int bytes(final int frames) {
        return HEADER_BYTES + frames * ResultFrame.BYTES;
    }

    /** Bytes of a message of rows, with its header. */
    public static int bytesOfRows(final int rows) {
        return HEADER_BYTES + rows * RowMemory.ROW_BYTES;
    }

    /**
     * Writes the header of a message of results or rows. The caller writes the frames, from {@link #HEADER_BYTES} on.
     *
     * @param target        buffer for the message
     * @param start         start of the message
     * @param kind          {@link #RESULTS}, {@link #ROWS} or {@link #LEGS}
     * @param correlationId see above
     * @param count         result frames or rows
     * @param firstSequence see above
     * @return bytes of the whole message
     */
    public static int putFramesHeader(
        final MutableDirectBuffer target, final int start, final int kind, final long correlationId, final int count,
        final long firstSequence) {
        putHeader(target, start, kind, correlationId, count, 0, firstSequence);
        return kind == RESULTS ? bytes(count) : bytesOfRows(count);
    }

    /** Adds the ledger's identity to a header that is written. */
    public static void putIdentity(final MutableDirectBuffer target, final int start, final long identity) {
        target.putLong(start + IDENTITY_OFFSET, identity, ORDER);
    }

    /**
     * Writes a whole refusal.
     *
     * @param target        buffer for the message
     * @param start         start of the message
     * @param correlationId see above
     * @param refusal       reason
     * @return bytes of the whole message
     */
    public static int putRefused(final MutableDirectBuffer target, final int start, final long correlationId,
        final MessageRefusal refusal) {
        putHeader(target, start, REFUSED, correlationId, 0, refusal.number(), 0);
        return HEADER_BYTES;
    }

    private static void putHeader(
        final MutableDirectBuffer target, final int start, final int kind, final long correlationId, final int count, final int code,
        final long firstSequence) {
        target.putInt(start, IngressMessage.MAGIC, ORDER);
        target.putShort(start + VERSION_OFFSET, (short) IngressMessage.VERSION, ORDER);
        target.putShort(start + KIND_OFFSET, (short) kind, ORDER);
        target.putLong(start + CORRELATION_ID_OFFSET, correlationId, ORDER);
        target.putInt(start + COUNT_OFFSET, count, ORDER);
        target.putInt(start + CODE_OFFSET, code, ORDER);
        target.putLong(start + FIRST_SEQUENCE_OFFSET, firstSequence, ORDER);
        target.putLong(start + IDENTITY_OFFSET, 0, ORDER);
    }

    /** Removes the scopes of orders from the frames or rows of a message. */
    public static void clearScopes(final UnsafeBuffer message, final int start, final int length) {
        final int step = message.getShort(start + KIND_OFFSET, ORDER) == RESULTS ? ResultFrame.BYTES : RowMemory.ROW_BYTES;
        for (int at = HEADER_BYTES; at + step <= length; at += step) {
            OrderFrames.clearScope(message, start + at);
        }
    }

    /**
     * Moves the flyweight over a message. Call {@link #isWellFormed()} before anything else.
     *
     * @param source      buffer with the message
     * @param start       start of the message
     * @param sourceBytes size of the message
     */
    public EgressMessage wrap(final DirectBuffer source, final int start, final int sourceBytes) {
        buffer = source;
        offset = start;
        length = sourceBytes;
        return this;
    }

    /** Whether this version can read the message; false = ignore its other fields. */
    public boolean isWellFormed() {
        if (length < HEADER_BYTES || buffer.getInt(offset, ORDER) != IngressMessage.MAGIC
            || unsignedShort(VERSION_OFFSET) != IngressMessage.VERSION) {
            return false;
        }
        final int count = count();
        return switch (kind()) {
            case RESULTS -> count > 0 && count <= MAX_FRAMES && length == bytes(count);
            case ROWS, LEGS -> count > 0 && count <= MAX_ROWS && length == bytesOfRows(count);
            case REFUSED -> count == 0 && length == HEADER_BYTES && refusal() != null;
            default -> false;
        };
    }

    /** Kind of the message: {@link #RESULTS}, {@link #ROWS} or {@link #REFUSED}. */
    public int kind() {
        return unsignedShort(KIND_OFFSET);
    }

    /** Correlation id of the answered message. */
    public long correlationId() {
        return buffer.getLong(offset + CORRELATION_ID_OFFSET, ORDER);
    }

    /** Number of result frames or rows. */
    public int count() {
        return buffer.getInt(offset + COUNT_OFFSET, ORDER);
    }

    /** Reason of a refusal; null = no refusal, or a reason that this version does not know. */
    public MessageRefusal refusal() {
        return MessageRefusal.ofNumber(buffer.getInt(offset + CODE_OFFSET, ORDER));
    }

    /** Sequence of the first command in the answered message: from 1; 0 = none. */
    public long firstSequence() {
        return buffer.getLong(offset + FIRST_SEQUENCE_OFFSET, ORDER);
    }

    /** Identity of the ledger; 0 = the message does not name it. */
    public long identity() {
        return buffer.getLong(offset + IDENTITY_OFFSET, ORDER);
    }

    /** Byte offset of the result frames or rows in the wrapped buffer. */
    public int framesOffset() {
        return offset + HEADER_BYTES;
    }

    private int unsignedShort(final int field) {
        return buffer.getShort(offset + field, ORDER) & 0xFFFF;
    }
}
