package io.suanpan.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.stream.Stream;

/**
 * Buffers that the plain connections of one event loop use again and again: one for input, and a few for answers. Each new buffer of
 * Netty's allocator would make garbage. Its event loop only.
 */
final class LoopBuffers extends DefaultMaxMessagesRecvByteBufAllocator {
    static final int INPUT_BYTES = 65_536;
    private static final int SLABS = 32;
    private static final int SLAB_BYTES = 4_096;
    /** Reads of one connection before the others have their turn. */
    private static final int READS = 16;

    private final ByteBuf input = memory(INPUT_BYTES);
    private final AnswerSlab[] slabs = Stream.generate(() -> new AnswerSlab(memory(SLAB_BYTES))).limit(SLABS).toArray(AnswerSlab[]::new);

    LoopBuffers() {
        super(READS);
    }

    /** The collector frees it. */
    private static ByteBuf memory(final int bytes) {
        return Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(bytes));
    }

    /** Whether a buffer is the loop's, so that no connection may keep it. */
    @SuppressWarnings("ReferenceEquality") // equal buffers only have the same bytes
    boolean isInput(final ByteBuf buffer) {
        return buffer == input;
    }

    /** Opens a slab that nobody uses; null = there is none of this size. */
    AnswerSlab slab(final int bytes) {
        for (int i = 0; i < SLABS && bytes <= SLAB_BYTES; i++) {
            if (slabs[i].isFree()) {
                return slabs[i].open(bytes);
            }
        }
        return null;
    }

    @Override
    public ExtendedHandle newHandle() {
        return new MaxMessageHandle() {
            @Override
            public ByteBuf allocate(final ByteBufAllocator allocator) {
                return input.refCnt() == 1 ? input.clear().retain() : super.allocate(allocator);
            }

            @Override
            public int guess() {
                return INPUT_BYTES;
            }
        };
    }
}
