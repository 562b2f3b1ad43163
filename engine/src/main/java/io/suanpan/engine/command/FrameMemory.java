package io.suanpan.engine.command;

import java.nio.ByteOrder;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads the little-endian fields of commands. A field is a constant that must lie inside its frame, and the frame inside its buffer. */
final class FrameMemory {
    private FrameMemory() {}

    /** Reads a byte, unsigned. */
    static int getByte(final UnsafeBuffer buffer, final int frame, final int field) {
        return buffer.getByte(checked(buffer, frame) + field) & 0xFF;
    }

    /** Reads two bytes, unsigned. */
    static int getShort(final UnsafeBuffer buffer, final int frame, final int field) {
        return buffer.getShort(checked(buffer, frame) + field, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }

    static int getInt(final UnsafeBuffer buffer, final int frame, final int field) {
        return buffer.getInt(checked(buffer, frame) + field, ByteOrder.LITTLE_ENDIAN);
    }

    static long getLong(final UnsafeBuffer buffer, final int frame, final int field) {
        return buffer.getLong(checked(buffer, frame) + field, ByteOrder.LITTLE_ENDIAN);
    }

    private static int checked(final UnsafeBuffer buffer, final int frame) {
        return Objects.checkIndex(frame, buffer.capacity() - CommandFrame.BYTES + 1);
    }
}
