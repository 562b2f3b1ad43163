package io.suanpan.analytics.parquet;

import java.util.Arrays;

/** Integers in the encoding {@code DELTA_BINARY_PACKED}. Differences may overflow, as the format allows. */
final class Deltas {
    private static final int BLOCK = 256;
    /** Values of a miniblock, which so fills whole words. */
    private static final int MINIBLOCK = Long.SIZE;

    long least = Long.MAX_VALUE;
    long most = Long.MIN_VALUE;
    private final Bytes blocks = new Bytes();
    /** The last value that is encoded, or else the first, and those that wait. It begins small, because most files are. */
    private long[] values = new long[2];
    private int size;
    private long encoded;
    private long first;

    void add(final long value) {
        if (size == values.length) {
            makeRoom();
        }
        values[size++] = value;
    }

    /** Writes all values, of which there is at least one, and forgets them. */
    void moveTo(final Bytes page) {
        encode();
        page.unsigned(BLOCK).unsigned(BLOCK / MINIBLOCK).unsigned(encoded + 1).signed(first).take(blocks);
        encoded = 0;
        size = 0;
    }

    private void makeRoom() {
        if (size > BLOCK) {
            encode();
        } else {
            values = Arrays.copyOf(values, Math.min(BLOCK + 1, 4 * size));
        }
    }

    private void encode() {
        if (encoded == 0) {
            first = values[0];
            least = first;
            most = first;
        }
        final int count = size - 1;
        long leastDelta = Long.MAX_VALUE;
        long mostDelta = Long.MIN_VALUE;
        for (int i = 0; i < count; i++) {
            least = Math.min(least, values[i + 1]);
            most = Math.max(most, values[i + 1]);
            values[i] = values[i + 1] - values[i];
            leastDelta = Math.min(leastDelta, values[i]);
            mostDelta = Math.max(mostDelta, values[i]);
        }
        if (count > 0) {
            pack(count, leastDelta, Long.SIZE - Long.numberOfLeadingZeros(mostDelta - leastDelta));
        }
        values[0] = values[count];
        encoded += count;
        size = 1;
    }

    private void pack(final int count, final long leastDelta, final int width) {
        blocks.signed(leastDelta).fixed(width * 0x0101_0101L, BLOCK / MINIBLOCK);
        final int padded = width == 0 ? 0 : (count + MINIBLOCK - 1) / MINIBLOCK * MINIBLOCK;
        long word = 0;
        int bits = 0;
        for (int i = 0; i < padded; i++) {
            final long value = i < count ? values[i] - leastDelta : 0;
            word |= value << bits;
            bits += width;
            if (bits >= Long.SIZE) {
                blocks.fixed(word, Long.BYTES);
                bits -= Long.SIZE;
                word = bits == 0 ? 0 : value >>> (width - bits);
            }
        }
    }
}
