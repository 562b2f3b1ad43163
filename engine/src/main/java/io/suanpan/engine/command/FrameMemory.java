package io.suanpan.engine.command;

import java.nio.ByteOrder;
import java.util.Objects;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Fast reads of the little-endian fields of commands. A field is a constant that must lie inside its frame.
 *
 * <p>Each access checks the bounds of the <em>whole frame</em>, so the compiler needs only one check for all fields. It also tells
 * heap from native memory. The buffer's own methods do not, and the compiler must then assume that each of them changes every object.
 */
final class FrameMemory {
    private static final boolean IS_LITTLE = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN;

    private FrameMemory() {}

    /** Reads a byte, unsigned. */
    static int getByte(final UnsafeBuffer buffer, final int frame, final int field) {
        final byte[] heap = buffer.byteArray();
        final long at = address(buffer, frame) + field;
        return (heap == null ? UnsafeApi.getByte(at) : UnsafeApi.getByte(heap, at)) & 0xFF;
    }

    /** Reads two bytes, unsigned. */
    static int getShort(final UnsafeBuffer buffer, final int frame, final int field) {
        final byte[] heap = buffer.byteArray();
        final long at = address(buffer, frame) + field;
        final short value = heap == null ? UnsafeApi.getShort(at) : UnsafeApi.getShort(heap, at);
        return (IS_LITTLE ? value : Short.reverseBytes(value)) & 0xFFFF;
    }

    static int getInt(final UnsafeBuffer buffer, final int frame, final int field) {
        final byte[] heap = buffer.byteArray();
        final long at = address(buffer, frame) + field;
        final int value = heap == null ? UnsafeApi.getInt(at) : UnsafeApi.getInt(heap, at);
        return IS_LITTLE ? value : Integer.reverseBytes(value);
    }

    static long getLong(final UnsafeBuffer buffer, final int frame, final int field) {
        final byte[] heap = buffer.byteArray();
        final long at = address(buffer, frame) + field;
        final long value = heap == null ? UnsafeApi.getLong(at) : UnsafeApi.getLong(heap, at);
        return IS_LITTLE ? value : Long.reverseBytes(value);
    }

    private static long address(final UnsafeBuffer buffer, final int frame) {
        return buffer.addressOffset() + Objects.checkIndex(frame, buffer.capacity() - CommandFrame.BYTES + 1);
    }
}
