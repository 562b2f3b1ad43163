package io.suanpan.engine.wire;

import io.suanpan.engine.command.RowMemory;
import org.agrona.concurrent.UnsafeBuffer;

/** Clears frames and rows with one copy. Allocates nothing. */
public final class Zeros {
    private static final byte[] ROW = new byte[RowMemory.ROW_BYTES];

    private Zeros() {}

    /** Clears at most {@link RowMemory#ROW_BYTES}. */
    public static void put(final UnsafeBuffer buffer, final int offset, final int bytes) {
        buffer.putBytes(offset, ROW, 0, bytes);
    }
}
