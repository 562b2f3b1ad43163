package io.suanpan.engine.command;

import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.TransferCommandEncoder;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Key in the header of a command. Payments have no other room for it, and a further frame would cost each request a sequence. So a node
 * replaces the schema of a header by the number of the key, and its version by the kind of the key. No port takes such a header from a
 * client. Allocates nothing.
 *
 * <p>An <em>author</em> is the number of a key, plus {@link #OPERATOR} if it is an operator's; 0 = none.
 */
public final class KeyFrames {
    /** Bits of an author that are the number of its key. */
    public static final int KEY = 0xFFFF;
    /** Bit of an author whose key has the role {@code operate}. */
    public static final int OPERATOR = KEY + 1;

    private static final int FIELD = MessageHeaderEncoder.schemaIdEncodingOffset();
    private static final int PLAIN = TransferCommandEncoder.SCHEMA_ID | TransferCommandEncoder.SCHEMA_VERSION << Short.SIZE;
    private static final int OF_CLIENT = 0x4B01;
    private static final int OF_OPERATOR = 0x4B02;
    private static final int CONFINED = 0x4B03;
    private static final int REFERENCE = Operation.REFERENCE.number();

    private KeyFrames() {}

    /** Author in the header of a checked frame. */
    public static int author(final UnsafeBuffer buffer, final int offset) {
        final int field = FrameMemory.getInt(buffer, offset, FIELD);
        return !hasKey(field) ? 0 : (field & KEY) | (field >>> Short.SIZE == OF_OPERATOR ? OPERATOR : 0);
    }

    /** Whether the {@link Bounds} of its batch apply to a command. */
    public static boolean isConfined(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getInt(buffer, offset, FIELD) >>> Short.SIZE == CONFINED;
    }

    /** Whether one of some frames has a key or bounds, which only a node may write. */
    public static boolean areIn(final UnsafeBuffer buffer, final int offset, final int count) {
        for (int i = 0; i < count; i++) {
            if (areIn(buffer, offset + (i << CommandFrame.SHIFT))) {
                return true;
            }
        }
        return false;
    }

    /** Whether a frame has a key or bounds. */
    public static boolean areIn(final UnsafeBuffer buffer, final int offset) {
        return hasKey(FrameMemory.getInt(buffer, offset, FIELD)) || Bounds.areIn(buffer, offset);
    }

    /**
     * Writes who has sent a batch, and appends the bounds. Reads get the key only if it has bounds; commands of operators have it in a
     * field of their own.
     *
     * @param batch batch of a client, with room for the {@linkplain Bounds#frames frames} of the bounds
     */
    public static void sign(final CommandBatch batch, final int author, final Bounds bounds) {
        final UnsafeBuffer buffer = batch.buffer();
        for (int offset = 0; offset < batch.count() << CommandFrame.SHIFT; offset += CommandFrame.BYTES) {
            if (bounds.isNone()) {
                sign(buffer, offset, author);
            } else if (CommandFrame.operation(buffer, offset) != REFERENCE) {
                replace(buffer, offset, (author & KEY) | CONFINED << Short.SIZE);
            }
        }
        for (int frame = 0; frame < bounds.frames(); frame++) {
            bounds.write(frame, buffer, batch.attach(batch.count()));
        }
    }

    /** Writes an author without bounds into a frame, if it opens an account or moves money. */
    public static void sign(final UnsafeBuffer buffer, final int offset, final int author) {
        if (author != 0 && (Operation.BOOKINGS >>> CommandFrame.operation(buffer, offset) & 1) != 0) {
            replace(buffer, offset, (author & KEY) | (author > KEY ? OF_OPERATOR : OF_CLIENT) << Short.SIZE);
        }
    }

    /** Lets the commands of an operator's batch count as those of a client, so that confined keys can act on them. They keep their key. */
    public static void signForClients(final CommandBatch batch) {
        for (int offset = 0; offset < batch.count() << CommandFrame.SHIFT; offset += CommandFrame.BYTES) {
            sign(batch.buffer(), offset, author(batch.buffer(), offset) & KEY);
        }
    }

    /** The first word of a frame as its client has sent it. */
    static long withoutKey(final long header) {
        return hasKey((int) (header >>> Integer.SIZE)) ? (header & 0xFFFF_FFFFL) | (long) PLAIN << Integer.SIZE : header;
    }

    /** A malformed header stays as it is, so that the check of frames finds it. */
    private static void replace(final UnsafeBuffer buffer, final int offset, final int field) {
        final int before = FrameMemory.getInt(buffer, offset, FIELD);
        if (before == PLAIN || hasKey(before)) {
            buffer.putInt(offset + FIELD, field, ByteOrder.LITTLE_ENDIAN);
        }
    }

    private static boolean hasKey(final int field) {
        final int version = field >>> Short.SIZE;
        return version >= OF_CLIENT && version <= CONFINED && (field & KEY) != 0;
    }
}
