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
    /** Whether {@link LoopBuffers} keeps it. */
    private boolean isKept = true;
    private int limit;
    private int used;
    /** Reserved places, and one more until {@link #close}. */
    private int users;

    /** Creates a slab that is not open. The caller keeps its reference to the buffer. */
    AnswerSlab(final ByteBuf buffer) {
        this.buffer = buffer;
        final ByteBuffer view = buffer.internalNioBuffer(0, buffer.capacity());
        memory = new UnsafeBuffer(view, view.position(), buffer.capacity());
    }

    /** Size of a slab for a first answer, and for the answers that probably follow. */
    static int bytes(final int first, final int more) {
        return Math.max(first, Math.min(SHARED_BYTES, first + more));
    }

    /** Allocates an open slab for one use. */
    static AnswerSlab allocate(final ByteBufAllocator allocator, final int bytes) {
        final AnswerSlab slab = new AnswerSlab(allocator.directBuffer(bytes, bytes)).open(bytes);
        slab.isKept = false;
        slab.buffer.release();
        return slab;
    }

    /** Whether no answer is in it, and none is on its way to the socket. */
    boolean isFree() {
        return buffer.refCnt() == 1;
    }

    AnswerSlab open(final int bytes) {
        buffer.retain();
        limit = bytes;
        used = 0;
        users = 1;
        return this;
    }

    boolean hasRoom(final int bytes) {
        return used + bytes <= limit;
    }

    /** Reserves the place of an answer, and returns its offset. The caller must {@link #release} it. */
    int reserve(final int bytes) {
        users++;
        used += bytes;
        return used - bytes;
    }

    /** Finished answers, in a buffer that the caller must write or release. It is no slice if no other write uses the buffer. */
    ByteBuf slice(final int offset, final int bytes) {
        return (isKept && buffer.refCnt() == 2 ? buffer.setIndex(offset, offset + bytes) : buffer.slice(offset, bytes)).retain();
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
        return limit - used;
    }
}
