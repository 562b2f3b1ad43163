package io.suanpan.history.blocks;

import io.suanpan.engine.ledger.books.RecordKeys;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/** Slow packer that writes the layout of {@link Columns} bit by bit. */
final class PlainColumns {
    private static final int KEY_SHIFT = RecordKeys.SHIFT - Integer.SIZE;

    private final BitSet stream = new BitSet();
    private int end;

    private PlainColumns() {}

    static byte[] pack(final long[] words, final int width, final int keyWord) {
        final PlainColumns plain = new PlainColumns();
        final int rows = words.length / width;
        plain.put(rows, Integer.SIZE);
        for (int column = 0; column < 2 * width; column++) {
            final int word = column / 2;
            final int shift = column % 2 * Integer.SIZE;
            final int[] values = IntStream.range(0, rows).map(row -> (int) (words[row * width + word] >>> shift)).toArray();
            final int differing = Arrays.stream(values).reduce(0, (bits, value) -> bits | (value ^ values[0]));
            if (word == keyWord && shift > 0 && differing != 0 && differing % (1 << KEY_SHIFT) == 0) {
                final int[] keys = Arrays.stream(values).map(value -> (value >>> KEY_SHIFT) - (values[0] >>> KEY_SHIFT)).toArray();
                plain.putColumn(keys, values[0], 0, KEY_SHIFT);
            } else {
                final int step = step(values);
                plain.putColumn(IntStream.range(0, rows).map(row -> values[row] - values[0] - row * step).toArray(), values[0], step, 0);
            }
        }
        return Arrays.copyOf(plain.stream.toByteArray(), plain.end / Byte.SIZE + Long.BYTES);
    }

    private static int step(final int[] values) {
        final int rise = values[values.length - 1] - values[0];
        final int step = rise / Math.max(1, values.length - 1);
        return IntStream.of(1, 2, 3).map(quarter -> values.length * quarter / 4)
            .allMatch(row -> Math.abs((long) (values[row] - values[0] - row * step)) <= Math.abs(rise / 8)) ? step : 0;
    }

    private void putColumn(final int[] distances, final int first, final int step, final int shift) {
        final int least = Arrays.stream(distances).min().orElseThrow();
        final int bits = Integer.SIZE - Integer.numberOfLeadingZeros(Arrays.stream(distances).max().orElseThrow() - least);
        final int base = first + (least << shift);
        put(shift > 0 ? Integer.SIZE + bits : bits, 6);
        put(base == 0 ? 0 : 1, 1);
        put(step == 0 ? 0 : 1, 1);
        put(base, base == 0 ? 0 : Integer.SIZE);
        put(step, step == 0 ? 0 : Integer.SIZE);
        Arrays.stream(distances).forEach(distance -> put(distance - least, bits));
        put(0, -end & 7);
    }

    private void put(final int value, final int bits) {
        for (int bit = 0; bit < bits; bit++) {
            stream.set(end++, ((value >>> bit) & 1) != 0);
        }
    }
}
