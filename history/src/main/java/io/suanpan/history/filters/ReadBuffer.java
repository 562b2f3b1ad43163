package io.suanpan.history.filters;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Memory of one thread for its reads of a {@link WordFile}. A decision and its checksum both come from this copy. */
public final class ReadBuffer {
    private static final int SMALL_WORDS = 128;

    public final ByteBuffer via;
    private long[] words = new long[SMALL_WORDS];

    /** Creates one for small pieces. */
    public ReadBuffer() {
        this(ByteBuffer.allocate(SMALL_WORDS * Long.BYTES));
    }

    public ReadBuffer(final ByteBuffer via) {
        this.via = via.order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Array with what was read last. */
    public long[] words() {
        return words;
    }

    /** The same, or a new one if that has no room for a number of words. */
    public long[] reserve(final int count) {
        if (count > words.length) {
            words = new long[count];
        }
        return words;
    }
}
