package io.suanpan.engine.wire;

import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.TransferCommandEncoder;
import java.nio.ByteOrder;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads the little-endian fields of commands. A field is a constant that must lie inside its frame, and the frame inside its buffer. */
public final class FrameMemory {
    public static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    public static final int BYTES = HEADER + TransferCommandEncoder.BLOCK_LENGTH;

    static final int OPERATION = HEADER + TransferCommandEncoder.operationEncodingOffset();
    static final int CONTROL = HEADER + TransferCommandEncoder.controlEncodingOffset();
    static final int FLAGS = HEADER + TransferCommandEncoder.flagsEncodingOffset();
    static final int ID_LO = HEADER + TransferCommandEncoder.idLoEncodingOffset();
    static final int ID_HI = HEADER + TransferCommandEncoder.idHiEncodingOffset();
    static final int BEHIND_ID = ID_HI + Long.BYTES;
    static final int TIMESTAMP = HEADER + TransferCommandEncoder.timestampEncodingOffset();

    private FrameMemory() {}

    /** Reads a byte, unsigned. */
    public static int getByte(final UnsafeBuffer buffer, final int frame, final int field) {
        return buffer.getByte(checked(buffer, frame) + field) & 0xFF;
    }

    /** Reads two bytes, unsigned. */
    public static int getShort(final UnsafeBuffer buffer, final int frame, final int field) {
        return buffer.getShort(ofField(buffer, frame) + field, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }

    public static int getInt(final UnsafeBuffer buffer, final int frame, final int field) {
        return buffer.getInt(ofField(buffer, frame) + field, ByteOrder.LITTLE_ENDIAN);
    }

    public static long getLong(final UnsafeBuffer buffer, final int frame, final int field) {
        return buffer.getLong(ofField(buffer, frame) + field, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns true if all words from a field up to the timestamp are 0. */
    public static boolean isEmptyFrom(final UnsafeBuffer buffer, final int frame, final int field) {
        long bits = 0;
        for (int at = field; at < TIMESTAMP; at += Long.BYTES) {
            bits |= getLong(buffer, frame, at);
        }
        return bits == 0;
    }

    /** Each read is checked once: by the buffer, or here if its checks are turned off. */
    private static int ofField(final UnsafeBuffer buffer, final int frame) {
        return UnsafeBuffer.SHOULD_BOUNDS_CHECK ? frame : checked(buffer, frame);
    }

    private static int checked(final UnsafeBuffer buffer, final int frame) {
        return Objects.checkIndex(frame, buffer.capacity() - BYTES + 1);
    }
}
