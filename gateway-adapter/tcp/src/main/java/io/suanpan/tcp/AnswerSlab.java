package io.suanpan.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Buffer for the answers to requests that arrived together. The answers follow each other in it, so they leave in one piece and
 * nobody copies them again. The event loop owns it; the engine's thread only writes into the places that were reserved.
 */
final class AnswerSlab {
    /** Most bytes for several answers. Small, because one late answer keeps all of them in memory. */
    private static final int SHARED_BYTES = 16_384;

    final UnsafeBuffer memory;
    private final ByteBuf buffer;
    private int used;
    /** Reserved places, and one more until {@link #close}. */
    private int users = 1;

    /**
     * Allocates a slab.
     *
     * @param first size of the first answer
     * @param more  expected size of the answers after it
     */
    AnswerSlab(final ByteBufAllocator allocator, final int first, final int more) {
        final int bytes = Math.max(first, Math.min(SHARED_BYTES, first + more));
        buffer = allocator.directBuffer(bytes, bytes);
        final ByteBuffer view = buffer.internalNioBuffer(0, bytes);
        memory = new UnsafeBuffer(view, view.position(), bytes);
    }

    boolean hasRoom(final int bytes) {
        return used + bytes <= memory.capacity();
    }

    /** Reserves the place of an answer, and returns its offset. The caller must {@link #release} it. */
    int reserve(final int bytes) {
        users++;
        used += bytes;
        return used - bytes;
    }

    /** Finished answers, in a buffer that the caller must write or release. */
    ByteBuf slice(final int offset, final int bytes) {
        return buffer.slice(offset, bytes).retain();
    }

    /** Gives up one place. */
    void release() {
        if (--users == 0) {
            buffer.release();
        }
    }

    /** Reserves no more places. Returns the number of bytes that stay unused. */
    int close() {
        release();
        return memory.capacity() - used;
    }
}
