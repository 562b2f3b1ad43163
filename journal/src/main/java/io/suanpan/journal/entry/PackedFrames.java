package io.suanpan.journal.entry;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Memory that {@linkplain FramePacking packs} and unpacks commands which have no sequence yet. They are packed as an entry whose first
 * timestamp and sequence are 1. One thread; allocates only when it is created.
 */
public final class PackedFrames {
    private static final long FIRST = 1;

    private final byte[] packed;
    private final byte[] unpacked;
    private final UnsafeBuffer frames;

    /** Reserves memory for a number of frames. */
    public PackedFrames(final int capacity) {
        packed = new byte[capacity * FramePacking.MAX_BYTES + FramePacking.SPARE_BYTES];
        unpacked = new byte[(capacity + 1) << CommandFrame.SHIFT];
        frames = new UnsafeBuffer(unpacked, CommandFrame.BYTES, capacity << CommandFrame.SHIFT);
    }

    /** The frames that were unpacked last. The caller may overwrite them. */
    public UnsafeBuffer frames() {
        return frames;
    }

    /** A new view of {@link #frames} that begins one frame earlier. The caller may overwrite that one too. */
    public UnsafeBuffer withSpareFrame() {
        return new UnsafeBuffer(unpacked);
    }

    /**
     * Packs frames. They need no more room in the target than they would unpacked.
     *
     * @return end of the packed frames in the target
     */
    public int pack(final FrameWindow source, final MutableDirectBuffer target, final int start) {
        source.copyTo(frames, 0);
        for (int i = 0; i < source.count(); i++) {
            CommandFrame.stamp(frames, i << CommandFrame.SHIFT, FIRST + i, FIRST + i);
        }
        FramePacking.begin(unpacked, FIRST, FIRST);
        return FramePacking.pack(unpacked, source.count(), target, start);
    }

    /**
     * Unpacks bytes into {@link #frames}.
     *
     * @param length at most the size of the unpacked frames
     * @return false = the bytes are not exactly so many packed frames
     */
    public boolean unpack(final DirectBuffer source, final int offset, final int length, final int count) {
        source.getBytes(offset, packed, 0, length);
        FramePacking.begin(unpacked, FIRST, FIRST);
        return FramePacking.unpack(packed, length, unpacked, count) == length;
    }
}
