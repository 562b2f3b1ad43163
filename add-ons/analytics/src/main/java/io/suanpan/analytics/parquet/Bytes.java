package io.suanpan.analytics.parquet;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Growing array of bytes, with the forms of integers that Parquet has. */
final class Bytes {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    byte[] array = new byte[0];
    int length;

    /** Adds the lowest bytes of a value, in little-endian order. */
    Bytes fixed(final long value, final int bytes) {
        reserve(Long.BYTES);
        LONGS.set(array, length, value);
        length += bytes;
        return this;
    }

    Bytes unsigned(final long value) {
        long rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            fixed(rest | 0x80, 1);
        }
        return fixed(rest, 1);
    }

    Bytes signed(final long value) {
        return unsigned(value << 1 ^ value >> 63);
    }

    Bytes add(final byte[] bytes, final int from, final int to) {
        reserve(to - from);
        System.arraycopy(bytes, from, array, length, to - from);
        length += to - from;
        return this;
    }

    /** Adds other bytes, and empties them. */
    Bytes take(final Bytes other) {
        add(other.array, 0, other.length);
        other.length = 0;
        return this;
    }

    void reserve(final int more) {
        if (array.length - length < more) {
            array = Arrays.copyOf(array, Math.max(2 * array.length, Math.addExact(length, more)));
        }
    }
}
